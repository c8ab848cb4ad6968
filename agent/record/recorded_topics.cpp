#include "agent/record/recorded_topics.hpp"

#include "core/base/error.hpp"
#include "core/base/name.hpp"
#include "core/base/text.hpp"
#include "core/mqtt/mqtt_client.hpp"

namespace signet {

Result<RecordedTopics> parse_topics(const std::vector<std::string>& words) {
  RecordedTopics topics;
  for (const std::string& word : words) {
    const std::string name = word.substr(0, word.find('='));
    const bool named = name != word && is_name(name);
    const std::string topic = named ? word.substr(name.size() + 1) : word;
    if (!is_topic_filter(topic))
      return make_error(
          ErrorKind::Malformed, quoted_text(topic) + " is not an MQTT topic",
          topic.empty() ? "give a topic such as sensors/attic"
                        : "a wildcard (+ or #) must stand alone between slashes, and # must come "
                          "last, as in a/+/b/#");
    topics.filters.push_back(topic);
    if (!named) continue;
    if (topic.find_first_of("+#") != std::string::npos)
      return make_error(ErrorKind::Malformed,
                        quoted_text(word) + " would mix the messages of several topics",
                        "only a topic without wildcards (+, #) can have a name");
    if (!topics.names.emplace(topic, name).second)
      return make_error(ErrorKind::Malformed, "the topic " + quoted_text(topic) + " has two names",
                        "remove one");
  }
  return topics;
}

}  // namespace signet
