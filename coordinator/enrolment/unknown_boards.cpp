#include "coordinator/enrolment/unknown_boards.hpp"

#include "core/base/text.hpp"

namespace signet {

std::string UnknownBoards::Board::text() const {
  return address.empty() ? "a board" : "a board at " + address;
}

std::string UnknownBoards::add(Instant now, const std::string& key, const std::string& address) {
  std::erase_if(boards_,
                [now](const auto& entry) { return now - entry.second.heard >= kListedFor; });
  const bool is_new = !boards_.contains(key);
  if (is_new && boards_.size() >= kListedMax) return "";
  Board& board = boards_[key];
  board.heard = now;
  if (!address.empty())
    board.address = printable(address.starts_with("::ffff:") ? address.substr(7) : address);
  if (!is_new) return "";
  return board.text() +
         " is refused, because the fleet does not know its key; a board that joined after a "
         "restored backup was made needs a new token";
}

std::vector<std::string> UnknownBoards::list(Instant now) const {
  std::vector<std::string> texts;
  for (const auto& [key, board] : boards_)
    if (now - board.heard < kListedFor) texts.push_back(board.text());
  return texts;
}

}  // namespace signet
