package hearsay.simulations.explain.read;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Recognizes the harmless messages, by the templates in `routine.txt`.
final class RoutineMessages {
    /// @param start the text before the first placeholder, which is compared first
    private record Template(String start, Pattern rest) {}

    private static final Map<Integer, List<Template>> TEMPLATES =
            MessageParser.linesOf("routine.txt").stream()
                    .flatMap(line -> Stream.of(line.split(" \\| ", -1)))
                    .map(RoutineMessages::compile)
                    .collect(
                            Collectors.groupingBy(template -> MessageParser.keyOf(template.start)));

    private RoutineMessages() {}

    static boolean contains(String text) {
        for (Template template : TEMPLATES.getOrDefault(MessageParser.keyOf(text), List.of()))
            if (text.startsWith(template.start)
                    && template.rest
                            .matcher(text)
                            .region(template.start.length(), text.length())
                            .matches()) return true;
        return false;
    }

    private static Template compile(String template) {
        String[] parts = template.split("%", -1);
        var regex = new StringBuilder();
        for (String part : List.of(parts).subList(1, parts.length))
            regex.append(
                            switch (part.charAt(0)) {
                                case 'd' -> "-?\\d++";
                                case 's' -> "\\S+";
                                case 'n' -> "\\w{40}(?: \\(\\S*\\))?";
                                default -> ".*";
                            })
                    .append(Pattern.quote(part.substring(1)));
        return new Template(parts[0], Pattern.compile(regex + "\\.*"));
    }
}
