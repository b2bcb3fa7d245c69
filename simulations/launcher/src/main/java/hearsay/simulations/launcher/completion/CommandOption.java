package hearsay.simulations.launcher.completion;

import java.util.List;

/// An option of a command.
///
/// @param names the option's names, including dashes
/// @param description a one-line description
/// @param value the completions for the option's value; null if it takes none
public record CommandOption(
        List<String> names,
        String description,
        @org.jspecify.annotations.Nullable ValueCompletion value) {

    /// Returns the option for a redis.conf directive.
    public static CommandOption forDirective(String name) {
        return new CommandOption(List.of("--" + name), "redis.conf: " + name, ValueCompletion.ANY);
    }
}
