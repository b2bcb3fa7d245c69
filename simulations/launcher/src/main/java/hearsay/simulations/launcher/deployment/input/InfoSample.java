package hearsay.simulations.launcher.deployment.input;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The INFO of one server at one moment. A field that is absent gives an empty result, and one that
/// is malformed throws [IllegalArgumentException].
record InfoSample(Map<String, String> fields) {

    private static final Pattern HUMAN_SIZE =
            Pattern.compile("(\\d{1,9}(?:\\.\\d{1,2})?)([BKMGT])");

    /// Joins the sections that were requested from a server one after the other.
    static List<InfoSample> parse(String text, String source) {
        var input = new ParsedInput(source);
        InfoParser.parse(Transcript.lines(text, false), input);
        List<InfoSample> samples = new ArrayList<>();
        Prompt previous = Prompt.NONE;
        for (ParsedInput.Info info : input.infos) {
            if (samples.isEmpty()
                    || !previous.server().equals(info.prompt().server())
                    || !Collections.disjoint(
                            samples.getLast().fields.keySet(), info.fields().keySet()))
                samples.add(new InfoSample(new LinkedHashMap<>()));
            samples.getLast().fields.putAll(info.fields());
            previous = info.prompt();
        }
        return samples;
    }

    boolean hasSize() {
        return (fields.containsKey("used_memory") || fields.containsKey("used_memory_human"))
                && !fields.containsKey("sentinel_masters");
    }

    String text(String field) {
        return fields.getOrDefault(field, "");
    }

    /// INFO has at most two decimals, so `1.234` was regrouped by some program, and is refused.
    Optional<Double> number(String field) {
        if (!fields.containsKey(field)) return Optional.empty();
        if (!text(field).matches("-?\\d{1,20}(\\.\\d{1,2})?")) throw malformed(field);
        return Optional.of(Double.valueOf(text(field)));
    }

    /// Servers report 0 or -1 for what they have not measured.
    Optional<Double> positive(String field) {
        return number(field).filter(value -> value > 0);
    }

    /// Reads a size, or else its rounded form such as `used_memory_human:1.50G`.
    Optional<Double> bytes(String field) {
        String rounded = field + "_human";
        if (fields.containsKey(field) || !fields.containsKey(rounded)) return positive(field);
        var size = HUMAN_SIZE.matcher(text(rounded));
        if (!size.matches()) throw malformed(rounded);
        double bytes =
                Double.parseDouble(size.group(1)) * (1L << (10 * "BKMGT".indexOf(size.group(2))));
        return Optional.of(bytes).filter(value -> value > 0);
    }

    /// Adds up the first count of fields such as `db0:keys=5,expires=0`.
    Optional<Double> sum(Predicate<String> isIncluded, String count) {
        Pattern pattern = Pattern.compile(count + "=(\\d{1,20})(, ?[a-z].*)?");
        double sum = 0;
        for (String field : fields.keySet()) {
            if (!isIncluded.test(field)) continue;
            var value = pattern.matcher(text(field));
            if (!value.matches()) throw malformed(field);
            sum += Double.parseDouble(value.group(1));
        }
        return Optional.of(sum).filter(value -> value > 0);
    }

    IllegalArgumentException malformed(String field) {
        return new IllegalArgumentException(
                "%s is '%.40s' in INFO, which no server prints; provide the unchanged output of INFO ALL"
                        .formatted(field, text(field).replaceAll("\\p{Cc}", "?")));
    }
}
