#include "simulation/trace.hpp"

#include <algorithm>
#include <cmath>

#include "core/base/median.hpp"

namespace signet {
namespace trace_detail {

/// How far the loss of one round can be from that of another by chance, because their batches
/// differ: four times the median change between rounds, but at most the first loss.
double loss_noise(const std::vector<TraceRow>& rows) {
  std::vector<double> changes;
  for (std::size_t i = 1; i < rows.size(); ++i)
    if (const double change = std::abs(rows[i].train_loss - rows[i - 1].train_loss);
        std::isfinite(change))
      changes.push_back(change);
  if (changes.empty()) return 0;
  return std::min(4 * median_of(std::move(changes), Middle::Upper),
                  std::abs(rows.front().train_loss));
}

}  // namespace trace_detail

FinalModel Trace::offered() const {
  if (!best || !quality.is_earlier) return model;
  return {
      {best->parameters.begin(), best->parameters.end()}, model.normalisation, {}, best->tensors};
}

void finish(Trace& trace) {
  trace.rounds = trace.rows.size();
  if (trace.rows.empty()) return;
  const std::size_t tail = std::max<std::size_t>(1, trace.rows.size() / 20);
  double sum = 0;
  for (std::size_t i = trace.rows.size() - tail; i < trace.rows.size(); ++i)
    sum += trace.rows[i].train_loss;
  trace.train_loss = sum / static_cast<double>(tail);
  const double highest = trace.rows.front().train_loss + trace_detail::loss_noise(trace.rows);
  if (!(trace.train_loss <= highest) || !std::isfinite(trace.train_loss)) trace.diverged = true;
}

}  // namespace signet
