package hearsay.simulations.timeline;

import java.util.List;

/// A line of a printed [Timeline].
///
/// @param nanos the time since the scenario's start
/// @param subjects such as `7001-7003`; "" for the whole world
/// @param reply the lines of a command's reply that follow it
/// @param changeCount the number of changes that it reports
/// @param weight lighter lines are left out first, and those of weight 0 are shown only on request
/// @param isNotable whether it has a new role, a long disruption of a master, or one that does not
///   end
public record Line(
        long nanos,
        String subjects,
        String text,
        List<String> reply,
        int changeCount,
        int weight,
        boolean isNotable) {

    public String sentence() {
        return subjects.isEmpty() ? text : subjects + " " + text;
    }
}
