// The printer of `status`, `runs`, `models` and `agents`. Scripts and --full get all of a table, on
// lines of any length. A terminal gets a brief form that fits its width.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace signet {

struct TextLayout {
  std::size_t width = 0;  ///< of the terminal; 0: the full form

  bool is_full() const { return width == 0; }
};

/// When the brief form has a row or column.
enum class Shown {
  Always,
  IfRoom,  ///< only for columns; the last ones go first
  Detail,  ///< only the full form has it
  Never,   ///< neither form has it
};

inline Shown shown_if(bool condition, Shown otherwise = Shown::Never) {
  return condition ? Shown::Always : otherwise;
}

struct TextColumn {
  std::string title;
  Shown shown = Shown::Always;
};
using TableRow = std::vector<std::string>;

class TextTable {
 public:
  /// An indented list of labels and values.
  TextTable() : columns_(2), is_list_(true) {}
  /// The titles are its first row.
  explicit TextTable(std::vector<TextColumn> columns);

  /// `cells` has one entry for each column.
  void add(TableRow cells, Shown shown = Shown::Always);
  /// Whole lines between the rows, each with its line break.
  void add_lines(std::string lines, Shown shown = Shown::Always);

  std::string text(const TextLayout& layout) const;

 private:
  struct Entry {
    TableRow cells = {};
    std::string lines = {};
    Shown shown = Shown::Always;
  };

  std::vector<TextColumn> columns_;
  std::vector<Entry> entries_;
  bool is_list_ = false;
};

}  // namespace signet
