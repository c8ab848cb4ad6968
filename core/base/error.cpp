#include "core/base/error.hpp"

#include <utility>

#include "core/base/text.hpp"

namespace signet {

namespace {

constexpr std::string_view kBeforeRemedy = "; ";

}  // namespace

std::string place_text(const FilePlace& place) {
  return place.line == 0 ? place.file : place.file + ":" + std::to_string(place.line);
}

Error make_error(ErrorKind kind, std::string problem, std::string_view remedy, Cause cause) {
  return with_remedy({kind, std::move(problem), cause}, remedy);
}

Error error_in(FilePlace place, ErrorKind kind, std::string problem, std::string_view remedy,
               Cause cause) {
  return with_place(std::move(place), make_error(kind, std::move(problem), remedy, cause));
}

Error with_place(FilePlace place, Error error) {
  if (!error.place.file.empty()) return error;
  error.message = place_text(place) + ": " + error.message;
  error.place = std::move(place);
  return error;
}

Error naming_file(std::string file, Error error) {
  error.place = {std::move(file)};
  return error;
}

Error lacking_column(std::string column, Error error) {
  error.column = std::move(column);
  return error;
}

Error with_prefix(std::string_view prefix, Error error) {
  error.message.insert(0, prefix);
  return error;
}

Error with_remedy(Error error, std::string_view remedy) {
  if (remedy.empty()) return error;
  error.message.append(kBeforeRemedy).append(remedy);
  error.remedy.append(error.remedy.empty() ? "" : kBeforeRemedy).append(remedy);
  return error;
}

Error without_remedy(Error error) {
  if (error.remedy.empty()) return error;
  error.message.resize(error.message.size() - error.remedy.size() - kBeforeRemedy.size());
  error.remedy.clear();
  return error;
}

Error moved_to(const FilePlace& place, Error error) {
  if (error.place.file.empty()) return error;
  replace_all(error.message, place_text(error.place) + ": ", place_text(place) + ": ");
  error.place.file = place.file;
  error.place.line = place.line;
  return error;
}

Error with_path_replaced(Error error, const std::string& from, const std::string& to) {
  for (std::string* text : {&error.message, &error.remedy, &error.place.file})
    replace_all(*text, from, to);
  return error;
}

}  // namespace signet
