package hearsay.simulations.launcher.deployment.input;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the `name:value` lines of INFO and CLUSTER INFO.
final class InfoParser {

    /// Matches a field. Nearly all names contain an underscore, which distinguishes them from
    /// `host:port`.
    private static final Pattern FIELD =
            Pattern.compile(
                    "(role|os|hz|loading|executable|module|(?:slave|master|db|listener)\\d{1,4}"
                            + "|max(?:memory|clients)(?=:\\d+$)|[a-z][a-z0-9.]{0,40}_[\\w|.-]{1,80}): ?(.*)");

    private static final Pattern NODE_ENTRY_TOKENS =
            Pattern.compile("@\\d| (?:master|slave|connected)\\b");

    private InfoParser() {}

    static void parse(List<Line> lines, ParsedInput input) {
        for (Line line : lines) {
            String text = line.rest().replace("\"", "");
            if (text.startsWith("NOQUORUM") || text.startsWith("(error) NOQUORUM")) {
                input.notices.doubt(
                        "SENTINEL CKQUORUM reports that too few Sentinels are usable for a failover.");
                line.consume();
            } else if (text.startsWith("OK ") && text.contains(" usable Sentinels")) {
                line.consume();
            }
            Matcher field = FIELD.matcher(text);
            if (!field.matches() || NODE_ENTRY_TOKENS.matcher(field.group(2)).find()) continue;
            boolean isNewReply =
                    input.infos.isEmpty()
                            || !input.infos.getLast().prompt().equals(line.prompt())
                            || (input.infos.getLast().fields().containsKey(field.group(1))
                                    && !field.group(1).equals("module"));
            if (isNewReply) {
                input.countEntry();
                input.infos.add(
                        new ParsedInput.Info(line.prompt(), line.number(), new LinkedHashMap<>()));
            }
            // Only `module` can occur twice in one reply.
            input.infos
                    .getLast()
                    .fields()
                    .merge(
                            field.group(1),
                            field.group(2).strip(),
                            (first, next) -> first + "\n" + next);
            line.consume();
        }
    }
}
