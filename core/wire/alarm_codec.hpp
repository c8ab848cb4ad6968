#pragma once

// Internal to core/wire: the alarms and marks in the messages of schemas/models.fbs. Empty lists
// are left out, so that a board without them pays nothing.

#include <vector>

#include "core/base/result.hpp"
#include "core/wire/model_messages.hpp"
#include "schemas/models_generated.h"

namespace signet::alarm_codec {

template <typename Table>
using List = flatbuffers::Vector<flatbuffers::Offset<Table>>;
using Builder = flatbuffers::FlatBufferBuilder;

flatbuffers::Offset<fb::BoardAlarms> store(Builder& b, const BoardAlarms& alarms);
flatbuffers::Offset<List<fb::SavedAlarms>> store(Builder& b, const SavedAlarmNumbers& numbers);
flatbuffers::Offset<List<fb::Mark>> store(Builder& b, const std::vector<Mark>& marks);
flatbuffers::Offset<fb::MarkReport> store(Builder& b, const MarkReport& report);
flatbuffers::Offset<fb::BoardMarks> store(Builder& b, const BoardMarks& part);

// These fail with Malformed. Their pointers may be null.
Result<BoardAlarms> read(const fb::BoardAlarms& table);
Result<SavedAlarmNumbers> read(const List<fb::SavedAlarms>* list);
Result<std::vector<Mark>> read(const List<fb::Mark>* list);
Result<MarkReport> read(const fb::MarkReport* table);
Result<BoardMarks> read(const fb::BoardMarks& table);

AlarmWatch watch_of(std::uint8_t number);

}  // namespace signet::alarm_codec
