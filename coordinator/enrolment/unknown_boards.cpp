#include "coordinator/enrolment/unknown_boards.hpp"

#include "core/base/name.hpp"
#include "core/base/text.hpp"

namespace signet {

std::string UnknownBoards::Board::text() const {
  return (name.empty() ? "a board" : quoted_text(name)) + (address.empty() ? "" : " at " + address);
}

std::string UnknownBoards::add(Instant now, const std::string& key, const std::string& address,
                               const std::string& name) {
  std::erase_if(boards_,
                [now](const auto& entry) { return now - entry.second.heard >= kListedFor; });
  const bool is_new = !boards_.contains(key);
  if (is_new && boards_.size() >= kListedMax) return "";
  Board& board = boards_[key];
  board.heard = now;
  if (!address.empty())
    board.address = printable(address.starts_with("::ffff:") ? address.substr(7) : address);
  const bool is_named = board.name.empty() && is_name(name);
  if (is_named) board.name = name;
  if (!is_new && !is_named) return "";
  return board.text() +
         " is refused, because the fleet does not know its key; a board that joined after a "
         "restored backup was made needs a new token";
}

void UnknownBoards::remove(const std::string& key, const std::string& name) {
  std::erase_if(boards_,
                [&](const auto& entry) { return entry.first == key || entry.second.name == name; });
}

std::vector<std::string> UnknownBoards::list(Instant now) const {
  std::vector<std::string> texts;
  for (const auto& [key, board] : boards_)
    if (now - board.heard < kListedFor) texts.push_back(board.text());
  return texts;
}

}  // namespace signet
