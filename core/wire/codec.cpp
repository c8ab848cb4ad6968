#include "core/wire/codec.hpp"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <utility>

#include "core/base/text.hpp"
#include "core/data/whitening.hpp"
#include "core/signs/rotation.hpp"
#include "core/signs/sign_vector.hpp"
#include "core/wire/aligned_header.hpp"
#include "core/wire/tensors_codec.hpp"
#include "schemas/catch_up_generated.h"
#include "schemas/join_generated.h"
#include "schemas/presence_generated.h"
#include "schemas/round_generated.h"

namespace signet {

namespace {

using Builder = flatbuffers::FlatBufferBuilder;

template <typename T>
flatbuffers::Optional<T> optional_of(const std::optional<T>& value) {
  return value ? flatbuffers::Optional<T>(*value) : flatbuffers::nullopt;
}

// Puts `body`, a finished table, into the root table of its family and returns the header frame.
template <typename Root, typename Body>
Bytes wrap(Builder& builder, Body type, flatbuffers::Offset<void> body, const char* identifier) {
  typename Root::Builder root(builder);
  root.add_body_type(type);
  root.add_body(body);
  builder.Finish(root.Finish(), identifier);
  return finish_frame(builder);
}

// Fields of later versions are omitted if they are empty.
template <typename T>
flatbuffers::Offset<flatbuffers::Vector<T>> vector_if_any(Builder& b, const std::vector<T>& all) {
  return all.empty() ? 0 : b.CreateVector(all);
}
flatbuffers::Offset<flatbuffers::Vector<flatbuffers::Offset<flatbuffers::String>>> texts_if_any(
    Builder& b, const std::vector<std::string>& all) {
  return all.empty() ? 0 : b.CreateVectorOfStrings(all);
}

flatbuffers::Offset<fb::Sizes> table_of(Builder& b, const DataSizes& sizes) {
  std::vector<flatbuffers::Offset<fb::ColumnWords>> columns;
  for (const auto& [column, words] : sizes.words) {
    const auto name = b.CreateString(column);
    columns.push_back(fb::CreateColumnWords(b, name, texts_if_any(b, words)));
  }
  std::vector<std::uint32_t> extents;
  for (const std::size_t extent : sizes.shape)
    extents.push_back(static_cast<std::uint32_t>(extent));
  const auto shape = b.CreateVector(extents);
  const auto classes = texts_if_any(b, sizes.classes);
  return fb::CreateSizes(b, shape, classes, sizes.labels, b.CreateVector(columns),
                         sizes.has_unused_marks, sizes.marks_digest);
}

Bytes header_of(const Hello& m) {
  Builder b;
  const auto name = b.CreateString(m.name);
  const auto software = b.CreateString(m.software);
  const auto mean = b.CreateVector(m.data.mean);
  const auto variance = b.CreateVector(m.data.variance);
  const auto target_mean = vector_if_any(b, m.data.target_mean);
  const auto target_variance = vector_if_any(b, m.data.target_variance);
  const auto columns = texts_if_any(b, m.data.columns);
  const auto classes = texts_if_any(b, m.data.classes);
  const auto magnitude = vector_if_any(b, m.data.magnitude);
  const auto target_magnitude = vector_if_any(b, m.data.target_magnitude);
  const auto sizes = m.sizes ? table_of(b, *m.sizes) : 0;
  const auto directions = vector_if_any(b, m.data.directions.entries);
  const auto direction_units = vector_if_any(b, m.data.directions.units);
  const auto empty_tenths = vector_if_any(b, m.data.empty_tenths);
  const auto job_digests = vector_if_any(b, m.job_digests);
  const auto often_empty = texts_if_any(b, m.data.often_empty);
  const auto body = fb::CreateHello(
      b, m.protocol_min, m.protocol_max, name, software, m.run.value, m.next_round.value, m.digest,
      m.ready, m.data.samples, mean, variance, target_mean, target_variance, columns, classes,
      m.data.lines_left_out, optional_of(m.data.held_out), magnitude, target_magnitude, m.late,
      m.job_version, sizes, m.data.row_interval_ms, m.takes_models, directions, direction_units,
      empty_tenths, m.data.only_recall, m.data.slow_rows,
      static_cast<std::uint8_t>(m.data.left_out_percent), m.far, job_digests, m.has_offers,
      m.data.has_unreadable_times, often_empty);
  return wrap<fb::Join>(b, fb::JoinBody::Hello, body.Union(), fb::JoinIdentifier());
}

Bytes header_of(const Welcome& m) {
  Builder b;
  const auto job = b.CreateString(m.job);
  const auto mean = b.CreateVector(m.normalisation.mean);
  const auto deviation = b.CreateVector(m.normalisation.deviation);
  const auto name = m.name.empty() ? 0 : b.CreateString(m.name);
  const auto target_mean = vector_if_any(b, m.normalisation.target_mean);
  const auto target_deviation = vector_if_any(b, m.normalisation.target_deviation);
  const auto columns = texts_if_any(b, m.normalisation.columns);
  const auto classes = texts_if_any(b, m.normalisation.classes);
  const Bytes packed = m.tensors ? encode_tensors({{}, {}, 0, *m.tensors}) : Bytes();
  const auto tensors =
      packed.empty()
          ? 0
          : b.CreateVector(reinterpret_cast<const std::uint8_t*>(packed.data()), packed.size());
  const auto units = vector_if_any(b, m.terms.units);
  const auto directions = vector_if_any(b, m.normalisation.whitening.entries);
  const auto direction_units = vector_if_any(b, m.normalisation.whitening.units);
  const auto often_empty = texts_if_any(b, m.normalisation.often_empty);
  const auto body = fb::CreateWelcome(
      b, m.protocol, m.agent.value, m.run.value, job, m.begun, m.round.value, mean, deviation, name,
      target_mean, target_deviation, columns, classes, m.digest, m.holdout, tensors, m.omit_moments,
      m.terms.compare, m.terms.carry, m.terms.weight_decay, m.terms.samples_full, units, m.adapt,
      m.serving, directions, direction_units, m.normalisation.gain, m.terms.secant, m.terms.step,
      m.terms.reset.value, m.terms.by_tensor, m.job_digest, m.job_version, often_empty);
  return wrap<fb::Join>(b, fb::JoinBody::Welcome, body.Union(), fb::JoinIdentifier());
}

Bytes header_of(const Refuse& m) {
  Builder b;
  const auto text = b.CreateString(m.text);
  const auto body =
      fb::CreateRefuse(b, std::to_underlying(m.reason), text, m.round.value, m.protocol_min,
                       m.protocol_max, m.serving, m.quiet_max_s, m.job_version);
  return wrap<fb::Join>(b, fb::JoinBody::Refuse, body.Union(), fb::JoinIdentifier());
}

Bytes header_of(const Vote& m) {
  Builder b;
  const auto reason = m.reason.empty() ? 0 : b.CreateString(m.reason);
  const auto overflows = vector_if_any(b, m.overflows);
  const auto body =
      fb::CreateVote(b, m.run.value, m.round.value, m.digest, m.local, m.cross, m.loss, m.samples,
                     static_cast<std::uint8_t>(m.abstention), reason, optional_of(m.curvature),
                     optional_of(m.agreement), overflows, m.pattern, optional_of(m.epsilon),
                     optional_of(m.trainer_curvature), m.history.reset.value, m.history.votes,
                     std::to_underlying(m.hindrance));
  return wrap<fb::Round>(b, fb::RoundBody::Vote, body.Union(), fb::RoundIdentifier());
}

Bytes header_of(const Update& m) {
  Builder b;
  const auto units = vector_if_any(b, m.terms.units);
  const VoteReceipt& receipt = m.terms.receipt;
  const auto counted = vector_if_any(b, receipt.counted.code);
  const auto body = fb::CreateUpdate(
      b, m.run.value, m.round.value, m.rate, m.digest, m.deadline_ms, m.voters, m.measure, m.merge,
      m.terms.compare, m.terms.carry, m.terms.weight_decay, m.terms.samples_full, units,
      m.best.value, m.terms.secant, m.terms.step, m.terms.reset.value, m.terms.by_tensor, counted,
      receipt.unit, receipt.worth);
  return wrap<fb::Round>(b, fb::RoundBody::Update, body.Union(), fb::RoundIdentifier());
}

Bytes header_of(const Holdout& m) {
  Builder b;
  const auto samples = vector_if_any(b, m.sums.class_samples);
  const auto correct = vector_if_any(b, m.sums.class_correct);
  const auto confusion = vector_if_any(b, m.sums.confusion);
  const auto errors = vector_if_any(b, m.sums.error_counts);
  const auto recall_samples = vector_if_any(b, m.sums.recall_samples);
  const auto recall_correct = vector_if_any(b, m.sums.recall_correct);
  const auto body = fb::CreateHoldout(
      b, m.run.value, m.round.value, m.digest, m.sums.samples, m.sums.correct, m.sums.loss_sum,
      samples, correct, confusion, optional_of(m.sums.trivial.loss), errors,
      optional_of(m.sums.error_sum), optional_of(m.sums.trivial.mean_error), m.adapted,
      recall_samples, recall_correct, m.sums.lead_is_unclear);
  return wrap<fb::Round>(b, fb::RoundBody::Holdout, body.Union(), fb::RoundIdentifier());
}

Bytes header_of(const Tensors& m) {
  return encode_tensors(m);
}

Bytes header_of(const CatchUpRequest& m) {
  Builder b;
  const auto body = fb::CreateCatchUpRequest(
      b, m.run.value, m.has_replica, m.next_round.value, m.digest, m.snapshot_round.value, m.chunk,
      m.end_round.value, m.skip, m.bytes_max, m.snapshot_digest);
  return wrap<fb::CatchUp>(b, fb::CatchUpBody::CatchUpRequest, body.Union(),
                           fb::CatchUpIdentifier());
}

Bytes header_of(const SnapshotChunk& m) {
  Builder b;
  const auto body = fb::CreateSnapshotChunk(b, m.run.value, m.next_round.value, m.digest, m.chunk,
                                            m.chunks, m.skip);
  return wrap<fb::CatchUp>(b, fb::CatchUpBody::SnapshotChunk, body.Union(),
                           fb::CatchUpIdentifier());
}

Bytes header_of(const FileRequest& m) {
  Builder b;
  const auto body =
      fb::CreateFileRequest(b, b.CreateString(m.digest), m.chunk, m.skip, m.bytes_max);
  return wrap<fb::CatchUp>(b, fb::CatchUpBody::FileRequest, body.Union(), fb::CatchUpIdentifier());
}

Bytes header_of(const FileChunk& m) {
  Builder b;
  const auto body =
      fb::CreateFileChunk(b, b.CreateString(m.digest), m.chunk, m.chunks, m.skip, m.rest);
  return wrap<fb::CatchUp>(b, fb::CatchUpBody::FileChunk, body.Union(), fb::CatchUpIdentifier());
}

Bytes header_of(const Heartbeat& m) {
  if (m.is_empty) return {};
  Builder b;
  const auto body =
      fb::CreateHeartbeat(b, m.run.value, m.round.value, static_cast<std::uint8_t>(m.activity),
                          m.vote_received, optional_of(m.heat_c), optional_of(m.load), m.quiet_s);
  return wrap<fb::Presence>(b, fb::PresenceBody::Heartbeat, body.Union(), fb::PresenceIdentifier());
}

Bytes header_of(const Goodbye& m) {
  Builder b;
  const auto text = b.CreateString(m.text);
  const auto body = fb::CreateGoodbye(b, m.run.value, std::to_underlying(m.reason), text,
                                      m.round.value, m.digest, m.bytes_sent, m.bytes_received,
                                      m.best.value, std::to_underlying(m.hindrance));
  return wrap<fb::Presence>(b, fb::PresenceBody::Goodbye, body.Union(), fb::PresenceIdentifier());
}

std::string text_of(const flatbuffers::String* text) {
  return text != nullptr ? text->str() : "";
}

/// Like text_of(), but at most kTextMax bytes: readers keep and log these texts. Cuts between UTF-8
/// characters.
std::string short_text_of(const flatbuffers::String* text) {
  return text == nullptr ? "" : std::string(first_characters(text->string_view(), kTextMax));
}

template <typename T>
std::vector<T> numbers_of(const flatbuffers::Vector<T>* vector) {
  if (vector == nullptr) return {};
  // Copies bytes, because the verifier accepts 8-byte numbers at any multiple of 4.
  std::vector<T> numbers(vector->size());
  if (!numbers.empty()) std::memcpy(numbers.data(), vector->Data(), numbers.size() * sizeof(T));
  return numbers;
}

Error malformed(std::string what) {
  return {ErrorKind::Malformed, std::move(what)};
}

/// Names of columns or classes. Many entries of a frame may refer to one text, so the total length
/// is limited to that of a frame.
Result<std::vector<std::string>> texts_of(
    const flatbuffers::Vector<flatbuffers::Offset<flatbuffers::String>>* vector) {
  std::vector<std::string> texts;
  if (vector == nullptr) return texts;
  std::size_t bytes = 0;
  for (const auto* text : *vector) {
    texts.push_back(short_text_of(text));
    bytes += texts.back().size() + sizeof(std::string);
    if (bytes > 4 * kHeaderMax) return malformed("the names of columns or classes are too long");
  }
  return texts;
}

// `value` as an enumerator of E, whose range is `low` to `high`; nullopt if it is outside.
template <typename E>
std::optional<E> meaning(std::uint8_t value, E low, E high) {
  if (value < static_cast<std::uint8_t>(low) || value > static_cast<std::uint8_t>(high))
    return std::nullopt;
  return static_cast<E>(value);
}

Hindrance hindrance_of(std::uint8_t number) {
  return meaning(number, Hindrance::None, kLastHindrance).value_or(Hindrance::Other);
}

Status check_moments(const std::vector<double>& means, const std::vector<double>& variances,
                     const std::vector<std::uint8_t>& magnitudes) {
  if (!magnitudes.empty() && magnitudes.size() != means.size())
    return malformed("an agent's data statistics have different numbers of means and magnitudes");
  if (means.size() != variances.size())
    return malformed("an agent's data statistics have different numbers of means and variances");
  for (std::size_t i = 0; i < means.size(); ++i) {
    // Both are NaN if the board has no value for this input.
    if (std::isnan(means[i]) && std::isnan(variances[i])) continue;
    if (!std::isfinite(means[i]) || !std::isfinite(variances[i]) || variances[i] < 0)
      return malformed("an agent's data statistics contain an invalid mean or variance");
  }
  return {};
}

Result<DataSizes> sizes_of(const fb::Sizes& t) {
  const std::vector<std::uint32_t> shape = numbers_of(t.shape());
  auto classes = texts_of(t.classes());
  if (!classes) return classes.error();
  DataSizes sizes{{shape.begin(), shape.end()}, *std::move(classes), t.labels()};
  sizes.has_unused_marks = t.has_unused_marks();
  sizes.marks_digest = t.marks_digest();
  if (t.columns() == nullptr) return sizes;
  // Many columns may refer to one list, so that the limit applies to all of them together.
  std::size_t bytes = 0;
  for (const auto* column : *t.columns()) {
    auto words = texts_of(column->words());
    if (!words) return words.error();
    bytes += column->column()->size() + sizeof(std::string);
    for (const std::string& word : *words) bytes += word.size() + sizeof(std::string);
    if (bytes > 4 * kHeaderMax)
      return malformed("an agent's lists of category values are too long");
    sizes.words[short_text_of(column->column())] = *std::move(words);
  }
  return sizes;
}

template <typename Table>
Status read_directions(const Table& t, std::size_t inputs, Directions& directions) {
  directions = {numbers_of(t.directions()), numbers_of(t.direction_units())};
  const std::size_t count = directions.units.size();
  if (count <= std::min(kDirectionsMax, inputs) && directions.entries.size() == count * inputs &&
      std::ranges::all_of(directions.units, [](float unit) { return std::isfinite(unit); }))
    return {};
  return malformed("the directions for the whitening do not fit the inputs");
}

Result<Message> read(const fb::Hello& t) {
  Hello m;
  m.protocol_min = t.protocol_min();
  m.protocol_max = t.protocol_max();
  m.name = short_text_of(t.name());
  m.software = short_text_of(t.software());
  m.run = {t.run()};
  m.next_round = {t.next_round()};
  m.digest = t.digest();
  m.ready = t.ready();
  m.data = {t.samples(),
            numbers_of(t.mean()),
            numbers_of(t.variance()),
            numbers_of(t.target_mean()),
            numbers_of(t.target_variance()),
            {},
            {},
            t.lines_left_out()};
  if (const auto held_out = t.held_out()) m.data.held_out = *held_out;
  auto columns = texts_of(t.columns()), classes = texts_of(t.classes());
  if (!columns || !classes) return (columns ? classes : columns).error();
  m.job_version = t.job_version();
  m.takes_models = t.takes_models();
  m.data.row_interval_ms = std::max<std::int64_t>(0, t.row_interval_ms());
  m.data.columns = *std::move(columns);
  m.data.classes = *std::move(classes);
  auto often_empty = texts_of(t.often_empty());
  if (!often_empty) return often_empty.error();
  m.data.often_empty = *std::move(often_empty);
  m.data.magnitude = numbers_of(t.magnitude());
  m.data.target_magnitude = numbers_of(t.target_magnitude());
  m.data.empty_tenths = numbers_of(t.empty_tenths());
  m.data.only_recall = t.only_recall();
  m.data.slow_rows = t.slow_rows();
  m.data.has_unreadable_times = t.unreadable_times();
  m.data.left_out_percent = std::min<std::uint32_t>(t.left_out_percent(), 100);
  if (auto sound = read_directions(t, m.data.mean.size(), m.data.directions); !sound)
    return sound.error();
  m.late = t.late();
  m.far = t.far();
  m.job_digests = numbers_of(t.job_digests());
  m.job_digests.resize(std::min(m.job_digests.size(), kJobDigestsMax));
  m.has_offers = t.has_offers();
  if (t.sizes() != nullptr) {
    auto sizes = sizes_of(*t.sizes());
    if (!sizes) return sizes.error();
    m.sizes = *std::move(sizes);
  }
  if (auto sound = check_moments(m.data.mean, m.data.variance, m.data.magnitude); !sound)
    return sound.error();
  if (auto sound =
          check_moments(m.data.target_mean, m.data.target_variance, m.data.target_magnitude);
      !sound)
    return sound.error();
  return Message{std::move(m)};
}

bool is_size(float value) {
  return std::isfinite(value) && value >= 0;
}

template <typename Table>
Result<VoteTerms> terms_of(const Table& t) {
  VoteTerms terms{t.compare(),           t.carry(), t.weight_decay(), t.samples_full(),
                  numbers_of(t.units()), t.secant()};
  terms.step = t.step();
  terms.reset = {t.reset()};
  terms.by_tensor = t.by_tensor();
  for (const float value : {terms.weight_decay, terms.step})
    if (!is_size(value))
      return malformed("the weight decay or the planned rate is negative or not finite");
  return terms;
}

Result<Message> read(const fb::Welcome& t) {
  Welcome m;
  m.protocol = t.protocol();
  m.agent = {t.agent()};
  m.run = {t.run()};
  m.job = text_of(t.job());
  m.begun = t.begun();
  m.round = {t.round()};
  m.normalisation = {numbers_of(t.normalisation_mean()), numbers_of(t.normalisation_deviation()),
                     numbers_of(t.target_mean()), numbers_of(t.target_deviation())};
  auto columns = texts_of(t.columns()), classes = texts_of(t.classes());
  if (!columns || !classes) return (columns ? classes : columns).error();
  m.normalisation.columns = *std::move(columns);
  m.normalisation.classes = *std::move(classes);
  auto often_empty = texts_of(t.often_empty());
  if (!often_empty) return often_empty.error();
  m.normalisation.often_empty = *std::move(often_empty);
  if (m.normalisation.mean.size() != m.normalisation.deviation.size() ||
      m.normalisation.target_mean.size() != m.normalisation.target_deviation.size())
    return malformed(
        "the normalisation statistics have different numbers of means and standard deviations");
  m.name = short_text_of(t.name());
  m.digest = t.digest();
  if (!(t.holdout() >= 0 && t.holdout() < 1))
    return malformed("the fraction of held-out samples must be at least 0 and less than 1");
  m.holdout = t.holdout();
  const auto terms = terms_of(t);
  if (!terms) return terms.error();
  m.terms = *terms;
  if (const auto* packed = t.tensors()) {
    auto inner = decode_tensors(std::as_bytes(std::span(packed->data(), packed->size())));
    if (!inner) return inner.error();
    m.tensors = std::move(inner->tensors);
  }
  if (auto sound = read_directions(t, m.normalisation.mean.size(), m.normalisation.whitening);
      !sound)
    return sound.error();
  if (!std::isfinite(t.gain())) return malformed("the gain of the whitening is not finite");
  m.normalisation.gain = t.gain();
  m.omit_moments = t.omit_moments();
  m.adapt = t.adapt();
  m.serving = t.serving();
  m.job_digest = t.job_digest();
  m.job_version = t.job_version();
  return Message{std::move(m)};
}

Result<Message> read(const fb::Refuse& t) {
  const auto reason = meaning(t.reason(), RefusalReason::Protocol, RefusalReason::NameMismatch);
  if (!reason) return malformed("refuse: unknown reason " + std::to_string(t.reason()));
  return Message{Refuse{*reason,
                        short_text_of(t.text()),
                        {t.round()},
                        t.protocol_min(),
                        t.protocol_max(),
                        t.serving(),
                        t.quiet_max_s(),
                        t.job_version()}};
}

Result<Message> read(const fb::Vote& t) {
  const auto abstention = meaning(t.abstention(), Abstention::None, Abstention::BudgetSpent);
  if (!abstention) return malformed("vote: unknown abstention " + std::to_string(t.abstention()));
  Vote m;
  m.run = {t.run()};
  m.round = {t.round()};
  m.digest = t.digest();
  m.local = t.local();
  m.cross = t.cross();
  m.loss = t.loss();
  m.samples = t.samples();
  m.abstention = *abstention;
  m.reason = short_text_of(t.reason());
  m.hindrance = hindrance_of(t.hindrance());
  if (const auto curvature = t.curvature()) m.curvature = *curvature;
  if (const auto curvature = t.trainer_curvature()) m.trainer_curvature = *curvature;
  if (const auto agreement = t.agreement()) m.agreement = *agreement;
  m.overflows = numbers_of(t.overflows());
  m.pattern = t.pattern();
  m.history = {{t.reset()}, t.carried()};
  if (const auto epsilon = t.epsilon()) m.epsilon = *epsilon;
  if (m.epsilon && !(*m.epsilon >= 0 && std::isfinite(*m.epsilon)))
    return malformed("a vote reports a privacy epsilon that is negative or not finite");
  if (!(std::abs(m.agreement.value_or(0)) <= 1))
    return malformed("vote: the agreement must be from -1 to 1");
  // A number that is not finite would spoil the mean over all agents.
  if (m.abstention == Abstention::None &&
      !(std::isfinite(m.local) && std::isfinite(m.cross) && std::isfinite(m.loss) &&
        std::isfinite(m.curvature.value_or(0)) && std::isfinite(m.trainer_curvature.value_or(0))))
    return malformed("vote: loss and statistics must be finite");
  return Message{std::move(m)};
}

Result<Message> read(const fb::Update& t) {
  auto terms = terms_of(t);
  if (!terms) return terms.error();
  if (!is_size(t.rate()))
    return malformed("the learning rate of a model update is negative or not finite");
  if (!is_size(t.unit()) || !is_size(t.worth()))
    return malformed("the unit or worth of the votes is negative or not finite");
  terms->receipt = {{numbers_of(t.counted())}, t.unit(), t.worth()};
  return Message{Update{{t.run()},
                        {t.round()},
                        t.rate(),
                        t.digest(),
                        t.deadline_ms(),
                        t.voters(),
                        {},
                        {},
                        t.measure(),
                        *terms,
                        t.merge(),
                        {t.best()}}};
}

Result<Message> read(const fb::Holdout& t) {
  Holdout m{
      {t.run()}, {t.round()}, t.digest(), {t.samples(), t.correct(), t.loss_sum(), {}, {}, {}}};
  m.sums.class_samples = numbers_of(t.class_samples());
  m.sums.class_correct = numbers_of(t.class_correct());
  m.sums.confusion = numbers_of(t.confusion());
  m.sums.error_counts = numbers_of(t.error_counts());
  if (const auto loss = t.trivial_loss()) m.sums.trivial.loss = *loss;
  if (const auto error = t.trivial_error()) m.sums.trivial.mean_error = *error;
  if (const auto sum = t.error_sum()) m.sums.error_sum = *sum;
  m.sums.recall_samples = numbers_of(t.recall_samples());
  m.sums.recall_correct = numbers_of(t.recall_correct());
  m.sums.lead_is_unclear = t.lead_is_unclear();
  m.adapted = t.adapted();
  if (auto sound = check_sums(m.sums); !sound) return sound.error();
  return Message{std::move(m)};
}

Result<Message> read(const fb::CatchUpRequest& t) {
  return Message{CatchUpRequest{{t.run()},
                                t.has_replica(),
                                {t.next_round()},
                                t.digest(),
                                {t.snapshot_round()},
                                t.chunk(),
                                {t.end_round()},
                                t.skip(),
                                t.bytes_max(),
                                t.snapshot_digest()}};
}

Result<Message> read(const fb::SnapshotChunk& t) {
  if (t.chunk() >= t.chunks()) return malformed("snapshot chunk: number outside the snapshot");
  return Message{
      SnapshotChunk{{t.run()}, {t.next_round()}, t.digest(), t.chunk(), t.chunks(), {}, t.skip()}};
}

Result<Message> read(const fb::FileRequest& t) {
  return Message{FileRequest{short_text_of(t.digest()), t.chunk(), t.skip(), t.bytes_max()}};
}

Result<Message> read(const fb::FileChunk& t) {
  if (t.chunk() >= t.chunks()) return malformed("file chunk: number outside the file");
  return Message{
      FileChunk{short_text_of(t.digest()), t.chunk(), t.chunks(), {}, t.skip(), t.rest()}};
}

Result<Message> read(const fb::Heartbeat& t) {
  const auto activity = meaning(t.activity(), Activity::Idle, Activity::Finished);
  if (!activity) return malformed("heartbeat: unknown activity " + std::to_string(t.activity()));
  Heartbeat m{{t.run()}, {t.round()}, *activity, t.vote_received()};
  if (const auto heat = t.heat_c(); heat && std::isfinite(*heat)) m.heat_c = *heat;
  if (const auto load = t.load(); load && std::isfinite(*load)) m.load = *load;
  m.quiet_s = t.quiet_s();
  return Message{m};
}

Result<Message> read(const fb::Goodbye& t) {
  const auto reason = meaning(t.reason(), GoodbyeReason::Finished, GoodbyeReason::Declined);
  if (!reason) return malformed("goodbye: unknown reason " + std::to_string(t.reason()));
  Goodbye m{.run = {t.run()},
            .reason = *reason,
            .text = short_text_of(t.text()),
            .round = {t.round()},
            .digest = t.digest(),
            .bytes_sent = t.bytes_sent(),
            .bytes_received = t.bytes_received(),
            .best = {t.best()}};
  const bool is_hindered = m.reason == GoodbyeReason::Failed || m.reason == GoodbyeReason::Declined;
  if (is_hindered) m.hindrance = hindrance_of(t.hindrance());
  return Message{std::move(m)};
}

/// False if the columns of a hello have more words than fit into its `bytes`. They then share their
/// lists, and the verifier would need minutes to check each list again for each column.
bool has_own_words(const AlignedHeader& header, std::size_t bytes) {
  using flatbuffers::Table;
  flatbuffers::Verifier verifier = header.verifier();
  const auto is_table = [&](const Table* table) {
    return table != nullptr && table->VerifyTableStart(verifier) && verifier.EndTable();
  };
  const auto field = [&](const void* of, flatbuffers::voffset_t place) -> const void* {
    const auto* table = static_cast<const Table*>(of);
    return is_table(table) && table->VerifyOffset(verifier, place)
               ? table->GetPointer<const void*>(place)
               : nullptr;
  };
  const auto list = [&](const void* of, flatbuffers::voffset_t place) {
    const auto* found =
        static_cast<const flatbuffers::Vector<flatbuffers::Offset<Table>>*>(field(of, place));
    return verifier.VerifyVector(found) ? found : nullptr;
  };
  const Table* root = verifier.VerifyOffset(0) != 0 ? header.root() : nullptr;
  if (!is_table(root) || !root->VerifyField<std::uint8_t>(verifier, fb::Join::VT_BODY_TYPE, 1))
    return false;
  if (fb::JoinBody{root->GetField<std::uint8_t>(fb::Join::VT_BODY_TYPE, 0)} != fb::JoinBody::Hello)
    return true;
  const auto* columns =
      list(field(field(root, fb::Join::VT_BODY), fb::Hello::VT_SIZES), fb::Sizes::VT_COLUMNS);
  std::uint64_t words = 0;
  for (flatbuffers::uoffset_t i = 0; columns != nullptr && i < columns->size(); ++i)
    if (const auto* own = list(columns->Get(i), fb::ColumnWords::VT_WORDS)) words += own->size();
  return words <= bytes;
}

Result<Message> read_header(ByteView frame) {
  if (frame.empty()) return Message{empty_heartbeat()};
  if (is_tensors_frame(frame)) {
    auto tensors = decode_tensors(frame);
    if (!tensors) return tensors.error();
    return Message{*std::move(tensors)};
  }
  const AlignedHeader header(frame);
  if (header.is(fb::JoinIdentifier())) {
    const auto* root =
        has_own_words(header, frame.size()) ? header.open<fb::Join>(fb::JoinIdentifier()) : nullptr;
    if (root == nullptr) return malformed("join message: invalid FlatBuffers data");
    if (const auto* t = root->body_as_Hello()) return read(*t);
    if (const auto* t = root->body_as_Welcome()) return read(*t);
    if (const auto* t = root->body_as_Refuse()) return read(*t);
  } else if (header.is(fb::RoundIdentifier())) {
    const auto* root = header.open<fb::Round>(fb::RoundIdentifier());
    if (root == nullptr) return malformed("round message: invalid FlatBuffers data");
    if (const auto* t = root->body_as_Vote()) return read(*t);
    if (const auto* t = root->body_as_Update()) return read(*t);
    if (const auto* t = root->body_as_Holdout()) return read(*t);
  } else if (header.is(fb::CatchUpIdentifier())) {
    const auto* root = header.open<fb::CatchUp>(fb::CatchUpIdentifier());
    if (root == nullptr) return malformed("catch-up message: invalid FlatBuffers data");
    if (const auto* t = root->body_as_CatchUpRequest()) return read(*t);
    if (const auto* t = root->body_as_SnapshotChunk()) return read(*t);
    if (const auto* t = root->body_as_FileRequest()) return read(*t);
    if (const auto* t = root->body_as_FileChunk()) return read(*t);
  } else if (header.is(fb::PresenceIdentifier())) {
    const auto* root = header.open<fb::Presence>(fb::PresenceIdentifier());
    if (root == nullptr) return malformed("presence message: invalid FlatBuffers data");
    if (const auto* t = root->body_as_Heartbeat()) return read(*t);
    if (const auto* t = root->body_as_Goodbye()) return read(*t);
  }
  return malformed("header of unknown kind");
}

// Attaches the raw frames to the message; false if their number does not suit its kind.
bool attach(Message& message, std::span<const ByteView> raw) {
  const auto pair = [&raw](ByteView& first, ByteView& second) {
    if (raw.empty()) return false;
    first = raw[0];
    if (raw.size() > 1) second = raw[1];
    return raw.size() == 1 || second.size() == first.size();
  };
  if (auto* vote = std::get_if<Vote>(&message))
    return vote->abstention == Abstention::None ? pair(vote->signs, vote->abstained) : raw.empty();
  if (auto* update = std::get_if<Update>(&message)) return pair(update->signs, update->ties);
  const auto one = [&raw](ByteView& data) {
    if (raw.size() != 1 || raw[0].size() > kChunkBytes) return false;
    data = raw[0];
    return true;
  };
  if (auto* chunk = std::get_if<SnapshotChunk>(&message)) return one(chunk->data);
  if (auto* chunk = std::get_if<FileChunk>(&message)) return one(chunk->data);
  return raw.empty();
}

void append_raw(std::vector<Bytes>& frames, ByteView first, ByteView second) {
  frames.push_back(to_bytes(first));
  if (!second.empty()) frames.push_back(to_bytes(second));
}

}  // namespace

std::size_t frame_max(std::size_t dimension) {
  return std::max({kHeaderMax, kChunkBytes, sign_bytes(rotated_count(dimension))});
}

std::vector<Bytes> encode(const Message& message) {
  std::vector<Bytes> frames;
  frames.push_back(std::visit([](const auto& m) { return header_of(m); }, message));
  if (const auto* vote = std::get_if<Vote>(&message); vote && vote->abstention == Abstention::None)
    append_raw(frames, vote->signs, vote->abstained);
  if (const auto* update = std::get_if<Update>(&message))
    append_raw(frames, update->signs, update->ties);
  if (const auto* chunk = std::get_if<SnapshotChunk>(&message)) append_raw(frames, chunk->data, {});
  if (const auto* chunk = std::get_if<FileChunk>(&message)) append_raw(frames, chunk->data, {});
  return frames;
}

Result<Message> decode(std::span<const ByteView> frames) {
  if (frames.empty() || frames.size() > kFramesMax)
    return malformed(std::to_string(frames.size()) + " frames; a message has 1 to " +
                     std::to_string(kFramesMax));
  if (frames[0].size() > kHeaderMax)
    return malformed("header of " + std::to_string(frames[0].size()) + " bytes is too large");
  auto message = read_header(frames[0]);
  if (!message) return message;
  if (!attach(*message, frames.subspan(1)))
    return malformed(std::string(kind_of(*message)) + ": raw frames do not fit");
  return message;
}

}  // namespace signet
