// To *export* a model is to write it to disk, with what belongs to it: its best round and its ONNX
// file. A new model never destroys that of another run, which is *kept* under a name with a date.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/export/model_labels.hpp"
#include "core/model/file/trained_model.hpp"

namespace signet {

inline constexpr std::string_view kModelSuffix = ".safetensors";

/// "run.best.safetensors" for "run.safetensors" and "best".
std::string marked_path(const std::string& path, std::string_view mark);

/// The model file NAME.safetensors and the files that belong to it. Coordinator and agent write all
/// models through this class, which decides what may be replaced:
///
/// - A model only replaces one of the same run and no later round. Any other file is kept as
///   NAME.DATE.safetensors, and its best model as NAME.DATE.best.safetensors.
/// - The best evaluated model of the run is NAME.safetensors, or else NAME.best.safetensors.
/// - A diverged model replaces neither: it becomes NAME.diverged.safetensors.
///
/// It has no state besides the files, so that a crash between any two steps loses no model.
class ModelFiles {
 public:
  struct Options {
    bool onnx = false;       ///< also write NAME.onnx, unless the model is external
    bool is_public = false;  ///< all users may read the files, regardless of the umask
  };
  /// What is known about a model besides its card.
  struct About {
    ModelScore score = {};
    bool diverged = false;  ///< the training has shown it; has_diverged() is asked, too
    Metadata more = {};     ///< further keys for the file
  };

  /// `path` must end with kModelSuffix. If it is a symbolic link to such a file, all files are
  /// written beside that one.
  ModelFiles(const std::string& path, Options options);

  const std::string& path() const { return path_; }
  std::string best_path() const { return marked_path(path_, "best"); }
  std::string onnx_path() const;
  /// The file with the best evaluated model of a run; none if no file of it has a result.
  std::optional<ModelLabels> best(const std::string& run) const;

  /// Fails with Cause::Diverged if the model has diverged, or like write_file_atomically().
  Status write(const ModelView& model, const About& about) const;
  /// Like write(), for a file that repeats the newest of several others. Its earlier model is only
  /// kept if `original` lacks it.
  Status write_copy(const ModelView& model, const About& about,
                    const std::optional<ModelLabels>& original) const;

 private:
  Status put(const std::string& path, const ModelParts& content) const;
  Status write_diverged(const ModelView& model, const About& about) const;
  Status begin_run(const std::string& run, const ModelParts& content) const;
  Status continue_run(const ModelLabels& there, const ModelCard& card, const ModelScore& score,
                      const ModelParts& content) const;
  Status write_onnx(const ModelView& model) const;

  std::string path_;
  Options options_;
};

}  // namespace signet
