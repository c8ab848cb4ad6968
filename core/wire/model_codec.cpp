#include <algorithm>
#include <cmath>

#include "core/base/from_text.hpp"
#include "core/base/name.hpp"
#include "core/base/text.hpp"
#include "core/wire/alarm_codec.hpp"
#include "core/wire/aligned_header.hpp"
#include "core/wire/codec.hpp"
#include "core/wire/model_messages.hpp"
#include "schemas/models_generated.h"

namespace signet {
namespace model_codec_detail {

using Builder = flatbuffers::FlatBufferBuilder;
using Body = std::pair<fb::ModelsBody, flatbuffers::Offset<void>>;

constexpr std::size_t kLineMax = 400;

template <typename T>
flatbuffers::Optional<T> stored(const std::optional<T>& value) {
  return value ? flatbuffers::Optional<T>(*value) : flatbuffers::nullopt;
}

Body body_of(Builder& b, const ModelOffers& m) {
  std::vector<flatbuffers::Offset<fb::ModelOffer>> offers;
  for (const ModelOffer& one : m.offers)
    offers.push_back(fb::CreateModelOfferDirect(
        b, one.id, one.job.c_str(), one.run.value, one.run_name.c_str(), one.digest, one.bytes,
        one.backbone_bytes, one.forced, one.new_normal, static_cast<std::uint8_t>(one.review),
        stored(one.first_loss)));
  std::vector<flatbuffers::Offset<flatbuffers::String>> retired;
  retired.reserve(m.retired_jobs.size());
  for (const std::string& job : m.retired_jobs) retired.push_back(b.CreateString(job));
  const auto name = b.CreateString(m.name);
  const auto offer_list = b.CreateVector(offers);
  const auto retired_list = retired.empty() ? 0 : b.CreateVector(retired);
  const auto saved_alarms = alarm_codec::store(b, m.saved_alarms);
  const auto marks = alarm_codec::store(b, m.marks);
  return {fb::ModelsBody::ModelOffers,
          fb::CreateModelOffers(b, name, m.open_run.value, m.report_digest, offer_list,
                                retired_list, true, saved_alarms, m.marks_after, marks, m.last_mark,
                                m.wanted_marks_after)
              .Union()};
}

Body body_of(Builder& b, const BoardAlarms& m) {
  return {fb::ModelsBody::BoardAlarms, alarm_codec::store(b, m).Union()};
}

Body body_of(Builder& b, const BoardMarks& m) {
  return {fb::ModelsBody::BoardMarks, alarm_codec::store(b, m).Union()};
}

Body body_of(Builder& b, const ModelRequest& m) {
  return {fb::ModelsBody::ModelRequest,
          fb::CreateModelRequest(b, m.offer, m.offset, m.bytes_max, m.job_digest).Union()};
}

Body body_of(Builder& b, const ModelChunk& m) {
  const auto data =
      b.CreateVector(reinterpret_cast<const std::uint8_t*>(m.data.data()), m.data.size());
  const auto job_text = b.CreateString(m.job_text);
  return {fb::ModelsBody::ModelChunk,
          fb::CreateModelChunk(b, m.offer, m.offset, data, job_text).Union()};
}

flatbuffers::Offset<fb::AlarmReport> stored(Builder& b, const std::optional<AlarmReport>& report) {
  if (!report) return {};
  flatbuffers::Optional<std::uint16_t> unanswered;
  if (const auto share = report->unanswered_in_1000)
    unanswered = static_cast<std::uint16_t>(*share);
  const auto left_out = static_cast<std::uint8_t>(report->left_out_percent);
  const std::optional<Drift>& drift = report->drift;
  if (!drift) return fb::CreateAlarmReport(b, left_out, unanswered);
  return fb::CreateAlarmReport(b, left_out, unanswered, b.CreateString(drift->column),
                               drift->from.utc_ms(), drift->to.utc_ms(),
                               drift->from.offset_min.has_value());
}

flatbuffers::Offset<fb::BoardModel> stored(Builder& b, const BoardModel& m) {
  const auto alarms = stored(b, m.alarms);
  const auto job = b.CreateString(m.job), reason = b.CreateString(m.reason);
  const auto run_name = b.CreateString(m.run_name);
  const auto dead_columns =
      m.newest_rows.dead_columns.empty() ? 0 : b.CreateVectorOfStrings(m.newest_rows.dead_columns);
  fb::BoardModelBuilder t(b);
  t.add_job(job);
  t.add_offer(m.offer);
  t.add_outcome(static_cast<std::uint8_t>(m.outcome));
  t.add_reason(reason);
  t.add_run(m.run.value);
  t.add_run_name(run_name);
  t.add_since(m.since);
  if (m.score.accuracy) t.add_accuracy(*m.score.accuracy);
  if (m.score.loss) t.add_loss(*m.score.loss);
  if (m.score.mean_error) t.add_mean_error(*m.score.mean_error);
  if (m.score.balanced_accuracy) t.add_balanced_accuracy(*m.score.balanced_accuracy);
  if (m.live_error) t.add_live_error(*m.live_error);
  if (m.live_trivial_error) t.add_live_trivial_error(*m.live_trivial_error);
  t.add_live_forecasts(m.live_forecasts);
  t.add_unfit(m.unfit);
  t.add_data_age_days(m.data_age_days);
  t.add_left_out_percent(m.left_out_percent);
  t.add_stays_unusual(m.stays_unusual);
  if (m.loses_to_trivial) t.add_loses_to_trivial(*m.loses_to_trivial);
  t.add_alarms(alarms);
  t.add_check(static_cast<std::uint8_t>(m.check));
  t.add_uncompared(m.uncompared);
  t.add_watch(static_cast<std::uint8_t>(m.watch));
  t.add_log(m.log);
  t.add_dead_columns(dead_columns);
  t.add_mispredicts(m.newest_rows.are_mispredicted);
  return t.Finish();
}

Body body_of(Builder& b, const ModelReport& m) {
  std::vector<flatbuffers::Offset<fb::BoardModel>> models;
  models.reserve(m.models.size());
  for (const BoardModel& one : m.models) models.push_back(stored(b, one));
  const auto marks = alarm_codec::store(b, m.marks);
  return {fb::ModelsBody::ModelReport,
          fb::CreateModelReportDirect(b, static_cast<std::uint8_t>(m.stage), m.digest, &models,
                                      stored(m.budget.limit), stored(m.budget.spent),
                                      stored(m.budget.left), marks)
              .Union()};
}

Error invalid(const std::string& what) {
  return {ErrorKind::Malformed, "message about models: " + what};
}

std::string line_of(const flatbuffers::String* text) {
  if (text == nullptr) return "";
  std::string line(first_characters({text->c_str(), text->size()}, kLineMax));
  std::ranges::replace_if(line, is_control, '?');
  return line;
}

std::optional<double> finite(flatbuffers::Optional<double> number) {
  return number && std::isfinite(*number) ? std::optional(*number) : std::nullopt;
}

std::optional<AlarmReport> alarms_of(const fb::AlarmReport* t) {
  if (t == nullptr) return std::nullopt;
  AlarmReport report{std::min<std::uint32_t>(t->left_out_percent(), 100)};
  if (const auto share = t->unanswered_in_1000())
    report.unanswered_in_1000 = std::min<std::uint32_t>(*share, 1000);
  const auto offset = t->drift_is_utc() ? std::optional<std::int16_t>(0) : std::nullopt;
  const Drift drift{
      line_of(t->drift_column()), {t->drift_from_ms(), offset}, {t->drift_to_ms(), offset}};
  if (!drift.column.empty() && drift.from.is_valid() && drift.to.is_valid()) report.drift = drift;
  return report;
}

NewestRows newest_rows_of(const fb::BoardModel& t) {
  NewestRows rows{.are_mispredicted = t.mispredicts()};
  if (const auto* columns = t.dead_columns())
    for (const flatbuffers::String* column : *columns)
      if (rows.dead_columns.size() < NewestRows::kNamedMax)
        rows.dead_columns.push_back(line_of(column));
  return rows;
}

OfferCheck check_of(std::uint8_t number) {
  const auto check = static_cast<OfferCheck>(number);
  return check <= OfferCheck::WorseNight ? check : OfferCheck::Usual;
}

OfferReview review_of(std::uint8_t number) {
  const auto review = static_cast<OfferReview>(number);
  return review <= OfferReview::Declined ? review : OfferReview::None;
}

BoardModel model_of(const fb::BoardModel& t) {
  return {.job = line_of(t.job()),
          .offer = t.offer(),
          .outcome = static_cast<OfferOutcome>(t.outcome()),
          .reason = line_of(t.reason()),
          .run = {t.run()},
          .run_name = line_of(t.run_name()),
          .since = t.since(),
          .score = {.accuracy = finite(t.accuracy()),
                    .loss = finite(t.loss()),
                    .mean_error = finite(t.mean_error()),
                    .balanced_accuracy = finite(t.balanced_accuracy())},
          .live_error = finite(t.live_error()),
          .live_trivial_error = finite(t.live_trivial_error()),
          .live_forecasts = t.live_forecasts(),
          .unfit = t.unfit(),
          .data_age_days = t.data_age_days(),
          .left_out_percent = std::min(t.left_out_percent(), 100U),
          .stays_unusual = t.stays_unusual(),
          .loses_to_trivial = t.loses_to_trivial(),
          .alarms = alarms_of(t.alarms()),
          .check = check_of(t.check()),
          .uncompared = t.uncompared(),
          .watch = alarm_codec::watch_of(t.watch()),
          .log = t.log(),
          .newest_rows = newest_rows_of(t)};
}

Result<ModelMessage> read(const fb::ModelOffers& t) {
  ModelOffers m{line_of(t.name()), {t.open_run()}, t.report_digest()};
  auto saved_alarms = alarm_codec::read(t.saved_alarms());
  auto marks = saved_alarms ? alarm_codec::read(t.marks()) : saved_alarms.error();
  if (!marks) return marks.error();
  m.last_mark = t.last_mark();
  m.wanted_marks_after = t.wanted_marks_after();
  m.saved_alarms = *std::move(saved_alarms);
  m.marks_after = t.marks_after();
  m.marks = *std::move(marks);
  if (const auto* retired = t.retired_jobs()) {
    if (retired->size() > kOfferedJobsMax) return invalid("too many retired jobs");
    for (const flatbuffers::String* job : *retired) m.retired_jobs.push_back(line_of(job));
    if (!std::ranges::all_of(m.retired_jobs, is_name))
      return invalid("a retired job has an invalid name");
  }
  if (t.offers() == nullptr) return ModelMessage{m};
  if (t.offers()->size() > 2 * kOfferedJobsMax) return invalid("too many offers");
  for (const fb::ModelOffer* one : *t.offers()) {
    m.offers.push_back({one->id(), line_of(one->job()), RunId{one->run()}, line_of(one->run_name()),
                        one->digest(), one->bytes(), one->backbone_bytes(), one->forced(),
                        one->new_normal(), review_of(one->review()), finite(one->first_loss())});
    const ModelOffer& offer = m.offers.back();
    if (offer.id == 0 || !is_name(offer.job) || offer.bytes > kOfferedBytesMax ||
        offer.backbone_bytes >= offer.bytes)
      return invalid("an offered model has an invalid ID, job name or size");
  }
  return ModelMessage{std::move(m)};
}

Result<ModelMessage> read(const fb::ModelChunk& t) {
  if (t.data()->size() > kChunkBytes) return invalid("a chunk is too large");
  return ModelMessage{ModelChunk{
      t.offer(), t.offset(), to_bytes(std::as_bytes(std::span(t.data()->data(), t.data()->size()))),
      t.job_text() != nullptr ? t.job_text()->str() : ""}};
}

Result<ModelMessage> read(const fb::ModelReport& t) {
  if (t.stage() > static_cast<std::uint8_t>(AgentStage::Gone)) return invalid("unknown stage");
  ModelReport m{static_cast<AgentStage>(t.stage()), t.digest()};
  m.budget = {finite(t.epsilon_max()), finite(t.epsilon_total()), finite(t.epsilon_left())};
  auto marks = alarm_codec::read(t.marks());
  if (!marks) return marks.error();
  m.marks = *std::move(marks);
  if (t.models() == nullptr) return ModelMessage{m};
  if (t.models()->size() > kOfferedJobsMax) return invalid("too many models");
  for (const fb::BoardModel* one : *t.models()) {
    if (!is_name(line_of(one->job())) ||
        one->outcome() > static_cast<std::uint8_t>(OfferOutcome::Waiting))
      return invalid("a model has an invalid job or outcome");
    m.models.push_back(model_of(*one));
  }
  return ModelMessage{std::move(m)};
}

Result<ModelMessage> read(const fb::BoardMarks& t) {
  auto marks = alarm_codec::read(t);
  if (!marks) return marks.error();
  return ModelMessage{*std::move(marks)};
}

Result<ModelMessage> read(const fb::BoardAlarms& t) {
  auto alarms = alarm_codec::read(t);
  if (!alarms) return alarms.error();
  return ModelMessage{*std::move(alarms)};
}

}  // namespace model_codec_detail

RunId parse_run_id(std::string_view text) {
  return {take_from_text<std::uint64_t>(text, 16).value_or(0)};
}

Bytes encode_model_message(const ModelMessage& message) {
  flatbuffers::FlatBufferBuilder builder;
  const auto [type, body] = std::visit(
      [&builder](const auto& one) { return model_codec_detail::body_of(builder, one); }, message);
  builder.Finish(fb::CreateModels(builder, type, body), fb::ModelsIdentifier());
  return finish_frame(builder);
}

bool is_model_frame(ByteView frame) {
  return frame.size() >= 8 && to_text(frame.subspan(4, 4)) == fb::ModelsIdentifier();
}

Result<ModelMessage> decode_model_message(ByteView frame) {
  using model_codec_detail::invalid;
  if (frame.size() > kHeaderMax) return invalid("it is too large");
  const AlignedHeader header(frame);
  const auto* root =
      is_model_frame(frame) ? header.open<fb::Models>(fb::ModelsIdentifier()) : nullptr;
  if (root == nullptr) return invalid("invalid FlatBuffers data");
  if (const auto* t = root->body_as_ModelOffers()) return model_codec_detail::read(*t);
  if (const auto* t = root->body_as_ModelRequest())
    return ModelMessage{ModelRequest{t->offer(), t->offset(), t->bytes_max(), t->job_digest()}};
  if (const auto* t = root->body_as_ModelChunk()) return model_codec_detail::read(*t);
  if (const auto* t = root->body_as_ModelReport()) return model_codec_detail::read(*t);
  if (const auto* t = root->body_as_BoardAlarms()) return model_codec_detail::read(*t);
  if (const auto* t = root->body_as_BoardMarks()) return model_codec_detail::read(*t);
  return invalid("unknown kind");
}

}  // namespace signet
