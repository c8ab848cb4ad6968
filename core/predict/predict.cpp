#include "core/predict/predict.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "core/input/bytes/gunzip.hpp"
#include "core/input/features/windows.hpp"
#include "core/input/formats/idx.hpp"
#include "core/input/formats/npy.hpp"
#include "core/job/job_card.hpp"
#include "core/pictures/picture.hpp"
#include "core/predict/csv_stream.hpp"
#include "core/predict/normal_errors.hpp"
#include "core/predict/pictures.hpp"
#include "core/predict/prediction_text.hpp"

namespace signet {
namespace predict_detail {

bool is_npy(ByteView bytes) {
  return to_text(bytes.first(std::min<std::size_t>(6, bytes.size()))) == "\x93NUMPY";
}
bool is_idx(ByteView bytes) {
  return bytes.size() > 3 && bytes[0] == std::byte{0} && bytes[1] == std::byte{0};
}

Result<Dataset> from_array(const ModelCard& card, Result<FeatureArray> array,
                           const std::string& file) {
  if (!array) return array.error();
  auto shape = sample_shape_for(file, array->shape, row_shape(card.data));
  if (!shape) return shape.error();
  if (const auto* floats = std::get_if<std::vector<float>>(&array->values))
    if (const auto finite = check_finite(file, *floats, floats->size() / array->shape[0], true);
        !finite)
      return finite.error();
  return into_windows(card.data, Dataset(*std::move(shape), std::move(array->values), {}, {}), {},
                      file);
}

Result<Dataset> from_table(const ModelCard& card, ByteView bytes, const std::string& file) {
  CsvStream stream(card, file);
  stream.feed(bytes);
  stream.finish();
  std::vector<float> features;
  while (true) {
    auto piece = stream.next();
    if (!piece) return piece.error();
    if (!*piece) break;
    if (!(*piece)->problem.empty()) return Error{ErrorKind::Malformed, (*piece)->problem};
    const auto& part = std::get<std::vector<float>>((*piece)->data->features());
    features.insert(features.end(), part.begin(), part.end());
  }
  if (features.empty()) return Error{ErrorKind::Mismatch, file + ": has no samples"};
  return Dataset({card.inputs_count()}, std::move(features), {}, {});
}

Result<Dataset> parse_expanded(const ModelCard& card, ByteView bytes, const std::string& file) {
  if (is_npy(bytes)) return from_array(card, parse_npy(bytes, file), file);
  if (is_idx(bytes)) return from_array(card, parse_idx(bytes, file), file);
  if (is_picture(bytes)) return parse_picture(card, bytes, file);
  return from_table(card, bytes, file);
}

/// One execution of the command.
class Run {
 public:
  Run(const PredictOptions& options, const PredictIo& io, Predictor predictor)
      : options_(options), io_(io), predictor_(std::move(predictor)) {
    format_.json = options.json;
    format_.all_probabilities = options.all_probabilities;
    file_ = options.data == "-" ? "standard input" : options.data;
  }

  ExitCode go() {
    if (const auto set = set_threshold(); !set) return fail(ExitCode::Data, set.error());
    std::vector<std::string> named{options_.data};
    named.insert(named.end(), options_.others.begin(), options_.others.end());
    const auto pictures = named_pictures(named, io_.list);
    if (!pictures) return fail(ExitCode::Data, pictures.error());
    if (!pictures->empty()) return each_picture(*pictures);
    auto bytes = io_.read_data();
    if (!bytes) return fail(ExitCode::Data, bytes.error());
    const ExitCode code = is_gzip(*bytes) || is_npy(*bytes) || is_idx(*bytes) || is_picture(*bytes)
                              ? whole_file(std::move(*bytes))
                              : table(std::move(*bytes));
    if (code == ExitCode::Done) write("");
    remark();
    return code;
  }

 private:
  const ModelCard& card() const { return predictor_.card(); }

  ExitCode fail(ExitCode code, const Error& error) {
    io_.fail(error.message);
    return code;
  }

  Status set_threshold() {
    if (card().model.loss != LossKind::Reconstruction) return {};
    std::vector<ErrorQuantile> quantiles = card().normal_errors;
    if (options_.normal) {
      auto bytes = io_.read_file(*options_.normal);
      if (!bytes) return bytes.error();
      const auto data = parse_features(card(), *bytes, *options_.normal);
      if (!data) return data.error();
      quantiles = quantiles_of(errors_on(predictor_, *data));
    }
    if (quantiles.empty() && options_.false_alarms)
      return Error{ErrorKind::Missing,
                   options_.model +
                       ": does not say how large its errors are on normal data, from which a "
                       "threshold for --false-alarms would follow; name a file of normal data: "
                       "--normal FILE"};
    if (quantiles.empty()) return {};
    const double share = options_.false_alarms.value_or(0.01);
    format_.threshold = threshold_for(quantiles, share);
    if (share < quantiles.back().share_above)
      io_.warn("the normal data are too few for so rare false alarms: about " +
               std::to_string(static_cast<std::uint64_t>(1 / quantiles.back().share_above)) +
               " samples; the largest of their errors is the threshold");
    return {};
  }

  /// For formats that must be read completely before the first prediction.
  ExitCode whole_file(Bytes bytes) {
    while (true) {
      auto more = io_.read_data();
      if (!more) return fail(ExitCode::Data, more.error());
      if (more->empty()) break;
      bytes.insert(bytes.end(), more->begin(), more->end());
    }
    if (card().data.series.windows() && is_gzip(bytes)) {
      auto expanded = gunzip(bytes, file_);
      if (!expanded) return fail(ExitCode::Data, expanded.error());
      if (!is_npy(*expanded) && !is_idx(*expanded)) return table(std::move(*expanded));
      bytes = std::move(*expanded);
    }
    const auto data = parse_features(card(), bytes, file_);
    if (!data) return fail(ExitCode::Data, data.error());
    std::vector<WindowEnd> ends;
    for (std::size_t i = 0; data->window_rows() != nullptr && i < data->size(); ++i)
      ends.push_back({data->last_row(i) + 1, ""});
    write_predictions(*data, ends);
    return code_;
  }

  /// Prints a line for each picture, with the name of its file.
  ExitCode each_picture(const std::vector<std::string>& files) {
    write_text(file_header(prediction_header(card(), format_)));
    for (const std::string& file : files) {
      if (reader_gone_) break;
      const auto bytes = io_.read_file(file);
      const auto picture = bytes ? parse_picture(card(), *bytes, file) : bytes.error();
      if (!picture) {
        io_.warn(picture.error().message);
        code_ = ExitCode::Data;
        write_text(with_file(file, unreadable_line(card(), format_, picture.error().message),
                             format_.json));
        continue;
      }
      const auto& found = predictor_.predict(*picture, 0, 1);
      write_text(with_file(file, prediction_lines(card(), format_, found), format_.json));
    }
    return code_;
  }

  ExitCode table(Bytes bytes) {
    CsvStream stream(card(), file_);
    while (!reader_gone_) {
      if (bytes.empty())
        stream.finish();
      else
        stream.feed(bytes);
      while (!reader_gone_) {
        auto piece = stream.next();
        if (!piece) return fail(ExitCode::Data, piece.error());
        if (!*piece) break;
        take(**piece);
      }
      if (bytes.empty() || reader_gone_) break;
      auto more = io_.read_data();
      if (!more) return fail(ExitCode::Data, more.error());
      bytes = std::move(*more);
    }
    return code_;
  }

  void take(const CsvPiece& piece) {
    if (!piece.problem.empty()) take_problem(piece);
    if (piece.data) write_predictions(*piece.data, piece.ends);
  }

  void take_problem(const CsvPiece& piece) {
    ++unreadable_;
    // Warns at powers of two only, because a broken sensor affects all lines.
    if ((unreadable_ & (unreadable_ - 1)) == 0) io_.warn(piece.problem);
    code_ = ExitCode::Data;
    // Rows of a window have no output lines of their own.
    if (!card().data.series.windows()) write(unreadable_line(card(), format_, piece.problem));
  }

  /// `ends` has an entry per sample if samples are windows.
  void write_predictions(const Dataset& data, std::span<const WindowEnd> ends) {
    const std::size_t most = predictor_.samples_at_once();
    for (std::size_t first = 0; first < data.size() && !reader_gone_; first += most) {
      const std::size_t count = std::min(most, data.size() - first);
      const auto& found = predictor_.predict(data, first, count);
      missing_ += predictor_.missing();
      outside_ += predictor_.outside();
      write(prediction_lines(card(), format_, found,
                             ends.empty() ? ends : ends.subspan(first, count)));
    }
  }

  /// Writes the header before the first line, when the data are known to suit the model.
  void write(const std::string& lines) {
    write_text(std::exchange(begun_, true) ? lines : prediction_header(card(), format_) + lines);
  }

  void write_text(const std::string& text) {
    if (reader_gone_ || text.empty()) return;
    const auto written = io_.write(text);
    reader_gone_ = !written || !*written;
    if (written) return;
    io_.fail(written.error().message);
    code_ = ExitCode::Other;
  }

  void remark() {
    if (unreadable_ > 1)
      io_.warn(std::to_string(unreadable_) + " lines of " + file_ + " could not be read");
    if (missing_ > 0)
      io_.warn(std::to_string(missing_) + " missing values were taken as in the training");
    if (outside_ > 0)
      io_.warn(std::to_string(outside_) +
               " values lie outside the range that the model knows: what it makes of them is a "
               "guess");
  }

  const PredictOptions& options_;
  const PredictIo& io_;
  Predictor predictor_;
  PredictionFormat format_;
  std::string file_;
  std::uint64_t unreadable_ = 0, missing_ = 0, outside_ = 0;
  bool begun_ = false, reader_gone_ = false;
  ExitCode code_ = ExitCode::Done;
};

}  // namespace predict_detail

Result<TrainedModel> load_model(const std::string& path, const std::optional<std::string>& job,
                                const ReadFile& read_file) {
  std::optional<ModelCard> known;
  if (job) {
    const auto loaded = load_job(*job, {}, read_file);
    if (!loaded) return loaded.error();
    known = model_card(*loaded);
  }
  const auto bytes = read_file(path);
  if (!bytes) return bytes.error();
  auto model = read_model_file(*bytes, known ? &*known : nullptr);
  if (!model) return Error{model.error().kind, path + ": " + model.error().message};
  return model;
}

Result<Dataset> parse_features(const ModelCard& card, ByteView bytes, const std::string& file) {
  if (!is_gzip(bytes)) return predict_detail::parse_expanded(card, bytes, file);
  const auto expanded = gunzip(bytes, file);
  if (!expanded) return expanded.error();
  return predict_detail::parse_expanded(card, *expanded, file);
}

ExitCode predict(const PredictOptions& options, const PredictIo& io) {
  auto model = load_model(options.model, options.job, io.read_file);
  if (!model) {
    io.fail(model.error().message);
    return ExitCode::Configuration;
  }
  return predict_detail::Run(options, io, Predictor(std::move(*model))).go();
}

}  // namespace signet
