package hearsay.simulations.generated;

import org.json.JSONObject;

/// A line of the saved event log.
///
/// @param time in seconds
record Event(double time, String node, String word, String text) {

    static Event parse(String line) {
        var json = new JSONObject(line);
        return new Event(
                json.getLong("nanos") / 1e9,
                json.getString("node"),
                json.getString("word"),
                json.getString("text"));
    }
}
