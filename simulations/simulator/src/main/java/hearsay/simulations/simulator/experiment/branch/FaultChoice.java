package hearsay.simulations.simulator.experiment.branch;

import java.util.List;
import java.util.Map;

/// A fault that the user can choose from a menu.
///
/// @param id unique among the options
/// @param title a few words, suitable for a button
/// @param description describes what happens
/// @param keyword the fault's keyword in the scenario language
/// @param defaultTarget the default target; empty if the user must choose one
/// @param hasDuration whether the fault can have a duration
public record FaultChoice(
        String id,
        String title,
        String description,
        String keyword,
        String defaultTarget,
        boolean hasDuration,
        List<Parameter> parameters) {

    /// A parameter of a fault.
    ///
    /// @param defaultValue the default value
    /// @param choices the allowed values; if empty, `description` explains what to enter
    public record Parameter(
            String name, String description, String defaultValue, List<String> choices) {
        public Parameter {
            choices = List.copyOf(choices);
        }
    }

    public FaultChoice {
        parameters = List.copyOf(parameters);
    }

    /// Formats the fault in scenario syntax, as [Branch#of] accepts it: `pause = 7003, for = 5s`.
    ///
    /// @param target `7003`, `master of slot 0`, …; empty for the default
    /// @param values non-default parameter values, by name
    /// @param duration a duration such as `5s`; empty for the rest of the scenario
    public String format(String target, Map<String, String> values, String duration) {
        var text = new StringBuilder(keyword).append(" = ");
        text.append(quote(target.isBlank() ? defaultTarget : target));
        for (Parameter parameter : parameters) {
            String value = values.getOrDefault(parameter.name(), parameter.defaultValue());
            text.append(", ").append(parameter.name()).append(" = ").append(quote(value));
        }
        if (hasDuration && !duration.isBlank()) text.append(", for = ").append(quote(duration));
        return text.toString();
    }

    /// Quotes anything other than plain words and numbers, so that any user input is safe.
    private static String quote(String value) {
        if (value.matches("[A-Za-z0-9%.-]+( [A-Za-z0-9%.-]+)*")) return value;
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replaceAll("\\R", " ") + '"';
    }
}
