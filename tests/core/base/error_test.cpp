#include "core/base/error.hpp"

#include "tests/support/catch.hpp"

namespace signet {
namespace error_test {

Error bad_cell() {
  return error_in({"a; b.csv", 7, 2}, ErrorKind::Mismatch, "'x; y' is no number", "correct it",
                  Cause::NotANumber);
}

TEST_CASE("an error has its place and remedy in the message and as fields", "[core][base]") {
  const Error error = bad_cell();
  CHECK(error.message == "a; b.csv:7: 'x; y' is no number; correct it");
  CHECK(error.kind == ErrorKind::Mismatch);
  CHECK(error.cause == Cause::NotANumber);
  CHECK(error.place.file == "a; b.csv");
  CHECK(error.place.line == 7);
  CHECK(error.place.column == 2);
  CHECK(error.remedy == "correct it");
  CHECK(without_remedy(error).message == "a; b.csv:7: 'x; y' is no number");

  const Error plain = error_in({"a.csv"}, ErrorKind::Missing, "is not there");
  CHECK(plain.message == "a.csv: is not there");
  CHECK(without_remedy(plain).message == plain.message);
}

TEST_CASE("a wrapped error keeps its fields", "[core][base]") {
  const Error error = with_remedy(with_prefix("test data: ", bad_cell()), "or remove it");
  CHECK(error.message == "test data: a; b.csv:7: 'x; y' is no number; correct it; or remove it");
  CHECK(error.cause == Cause::NotANumber);
  CHECK(error.place.line == 7);
  CHECK(error.remedy == "correct it; or remove it");
  CHECK(without_remedy(error).message == "test data: a; b.csv:7: 'x; y' is no number");
}

TEST_CASE("only an error without a place gets one, whatever its text", "[core][base]") {
  CHECK(with_place({"other"}, bad_cell()).message == bad_cell().message);
  CHECK(with_place({"is"}, {ErrorKind::Malformed, "is empty"}).message == "is: is empty");
  const Error locked = naming_file("state", {ErrorKind::Unavailable, "state is locked"});
  CHECK(with_place({"state"}, locked).message == "state is locked");
}

TEST_CASE("an error moves to another place or path", "[core][base]") {
  const Error moved = moved_to({"c.csv", 3}, with_prefix("first error: ", bad_cell()));
  CHECK(moved.message == "first error: c.csv:3: 'x; y' is no number; correct it");
  CHECK(moved.place.file == "c.csv");
  CHECK(moved.place.line == 3);
  CHECK(moved.place.column == 2);
  CHECK(moved_to({"c.csv", 3}, {ErrorKind::Full, "a: b"}).message == "a: b");

  const Error copied = error_in({"copy/a"}, ErrorKind::Missing, "is empty", "use copy/b");
  const Error original = with_path_replaced(copied, "copy", "my/copy");
  CHECK(original.message == "my/copy/a: is empty; use my/copy/b");
  CHECK(original.place.file == "my/copy/a");
  CHECK(without_remedy(original).message == "my/copy/a: is empty");
}

}  // namespace error_test
}  // namespace signet
