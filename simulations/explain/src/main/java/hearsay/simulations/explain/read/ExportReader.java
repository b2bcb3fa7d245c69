package hearsay.simulations.explain.read;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.observer.serverlog.LoggedLine;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reads the CSV and JSON exports of log services such as Loki, CloudWatch, Datadog, Kibana and
/// journald. An export may have the newest record first, so it is read whole.
final class ExportReader {
    private static final long MAX_CHARS = 64L << 20;
    private static final int SNIFFED_LINES = 20;

    /// Matches the start of JSON, except Docker's and Valkey's own formats, which are read line by
    /// line.
    private static final Pattern JSON =
            Pattern.compile(
                    "[\\s\\uFEFF]*+(?!\\{\"pid\": ?\\d+, ?\"role\"|\\{\"log\":.*\"time\": ?\"[^\"]*\"}$)(?=(\\[\\s*)*\\{\\s*\"|(\\[\\s*)+\")",
                    Pattern.MULTILINE);

    private final String file;
    private final List<ExportedLine> lines = new ArrayList<>();
    private final ObjectMapper json =
            new ObjectMapper(
                    JsonFactory.builder()
                            .streamReadConstraints(
                                    StreamReadConstraints.builder()
                                            .maxDocumentLength(MAX_CHARS)
                                            .build())
                            .build());
    private long charCount;

    private ExportReader(String file) {
        this.file = file;
    }

    /// Returns the lines with the oldest first; empty if the file is not an export.
    ///
    /// @throws InputException if it is damaged, too large, or in no order of time
    static Optional<List<ExportedLine>> read(String file, LineReader input) throws IOException {
        String start = input.peekText();
        try {
            Matcher jsonStart = JSON.matcher(start);
            if (jsonStart.lookingAt())
                return Optional.of(new ExportReader(file).readJson(skip(input, jsonStart.end())));
            int offset = start.startsWith("\uFEFF") ? 1 : 0;
            List<String> head = start.substring(offset).lines().limit(SNIFFED_LINES).toList();
            for (char separator : new char[] {',', ';', '\t'})
                if (isTable(head, separator))
                    return Optional.of(
                            new ExportReader(file).readTable(skip(input, offset), separator));
            return Optional.empty();
        } catch (StreamConstraintsException _) {
            throw tooLarge(file);
        } catch (JsonProcessingException e) {
            throw new InputException(
                    file,
                    "is a damaged CSV or JSON export%s. Export it again, or as plain text."
                            .formatted(
                                    e.getLocation() == null
                                            ? ""
                                            : " (line " + e.getLocation().getLineNr() + ")"));
        }
    }

    private static Reader skip(LineReader input, int length) throws IOException {
        Reader text = input.text();
        for (int i = 0; i < length; i++) {
            var _ = text.read();
        }
        return text;
    }

    /// A table has a header with a message column, or a server's line that begins a cell after the
    /// first, or is quoted.
    private static boolean isTable(List<String> head, char separator) {
        Pattern cell =
                Pattern.compile(
                        "(^\"|"
                                + separator
                                + (separator == '\t' ? "\"" : "\"?")
                                + ")\\d+:[MSCX] \\d");
        return head.stream()
                .anyMatch(line ->
                        isHeader(List.of(line.split(String.valueOf(separator), -1)))
                                || (cell.matcher(line).find()
                                        && (!line.startsWith("\"")
                                                || line.contains("\"" + separator)
                                                || separator == '\t')));
    }

    private static boolean isHeader(List<String> cells) {
        return cells.size() > 1
                && cells.stream().anyMatch(ExportedLine::isMessageKey)
                && cells.stream().noneMatch(cell -> cell.contains(":"));
    }

    private List<ExportedLine> readTable(Reader text, char separator) throws IOException {
        List<String> header = List.of();
        try (CsvParser parser = new CsvFactory().createParser(text)) {
            parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator));
            while (parser.nextToken() == JsonToken.START_ARRAY) {
                List<String> cells = new ArrayList<>();
                long number = parser.currentLocation().getLineNr();
                while (parser.nextToken() == JsonToken.VALUE_STRING) cells.add(parser.getText());
                if (isHeader(cells)) {
                    header = cells.stream().map(ExportedLine::normalize).toList();
                    continue;
                }
                joinUnquotedMessage(cells, header, separator);
                Map<String, String> fields = new LinkedHashMap<>();
                for (int i = 0; i < cells.size(); i++)
                    putText(
                            fields,
                            i < header.size() ? header.get(i) : Integer.toString(i),
                            cells.get(i));
                add(number, fields);
            }
        }
        return inOrder();
    }

    /// Messages contain commas, which not every tool quotes.
    private static void joinUnquotedMessage(
            List<String> cells, List<String> header, char separator) {
        int index =
                IntStream.range(0, cells.size())
                        .filter(i -> LoggedLine.parse(cells.get(i)).isPresent())
                        .findFirst()
                        .orElse(cells.size());
        while (index + 1 < cells.size()
                && (header.isEmpty()
                        ? cells.get(index + 1).startsWith(" ")
                        : cells.size() > header.size()))
            cells.set(index, cells.get(index) + separator + cells.remove(index + 1));
    }

    private List<ExportedLine> readJson(Reader text) throws IOException {
        try (JsonParser parser = json.createParser(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                // The elements of an outer array are read one by one, which gives each its line
                // number.
                if (token == JsonToken.END_ARRAY
                        || (token == JsonToken.START_ARRAY
                                && parser.getParsingContext().getParent().inRoot())) continue;
                long number = parser.currentTokenLocation().getLineNr();
                visit(json.readTree(parser), Map.of(), number);
            }
        }
        return inOrder();
    }

    /// Finds the records in a value. They inherit the fields around them, such as the labels of a
    /// Loki stream.
    private void visit(JsonNode value, Map<String, String> inherited, long number) {
        Map<String, String> fields = new LinkedHashMap<>();
        List<JsonNode> children = new ArrayList<>();
        flatten("", value, fields, children);
        boolean hasMessage =
                fields.values().stream().anyMatch(text -> LoggedLine.parse(text).isPresent());
        inherited.forEach(fields::putIfAbsent);
        if (hasMessage || children.isEmpty()) add(number, fields);
        else for (JsonNode child : children) visit(child, fields, number);
    }

    private void flatten(
            String key, JsonNode value, Map<String, String> fields, List<JsonNode> children) {
        if (value.isValueNode()) {
            if (!value.isNull()) putText(fields, key, value.asText());
            return;
        }
        for (var field : value.properties())
            flatten(
                    key + "." + ExportedLine.normalize(field.getKey()),
                    field.getValue(),
                    fields,
                    children);
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            JsonNode item = value.get(i);
            // CloudWatch's query results list names and values.
            if (item.has("field") && item.has("value"))
                flatten(
                        ExportedLine.normalize(item.get("field").asText()),
                        item.get("value"),
                        fields,
                        children);
            else if (item.isContainerNode() || (value.size() > 1 && !key.isEmpty()))
                children.add(item);
            else flatten(key.isEmpty() ? Integer.toString(i) : key, item, fields, children);
        }
    }

    /// A field may hold a JSON record itself, as one that Fluent Bit has sent to CloudWatch.
    private void putText(Map<String, String> fields, String key, String text) {
        try {
            if (text.startsWith("{\"") && !text.startsWith("{\"pid\"")) {
                flatten(key, json.readTree(text), fields, new ArrayList<>());
                return;
            }
        } catch (JsonProcessingException _) {
            // It is only text.
        }
        fields.put(key, text.strip());
    }

    private void add(long number, Map<String, String> fields) {
        for (ExportedLine line : ExportedLine.of(number, fields)) {
            charCount += line.text().length() + line.source().length() + 20;
            lines.add(line);
        }
        if (charCount > MAX_CHARS) throw tooLarge(file);
    }

    private static InputException tooLarge(String file) {
        return new InputException(
                file,
                "is an export of more than 64 MB. Export a shorter period, or plain text, which may have any size.");
    }

    private List<ExportedLine> inOrder() {
        // Beside a server's own lines, a message without a header is another program's.
        if (lines.stream().anyMatch(line -> line.bareText().isEmpty())
                || lines.stream().allMatch(line -> MessageParser.parse(line.bareText()) == null))
            lines.replaceAll(line ->
                    line.bareText().isEmpty()
                            ? line
                            : new ExportedLine(
                                    line.number(),
                                    line.source(),
                                    ExportedLine.NO_TIME,
                                    line.bareText(),
                                    line.bareText()));
        long forward = 0;
        long backward = 0;
        Map<String, Long> previous = new HashMap<>(); // never iterated
        for (ExportedLine line : lines) {
            Long before =
                    line.millis() == ExportedLine.NO_TIME
                            ? null
                            : previous.put(line.source(), line.millis());
            if (before != null && before < line.millis()) forward++;
            if (before != null && before > line.millis()) backward++;
        }
        if (Math.min(forward, backward) > 2 + Math.max(forward, backward) / 4)
            throw new InputException(
                    file,
                    "is not in the order of time. Sort the export by time, and include the pod or host of each line.");
        return backward > forward ? lines.reversed() : lines;
    }
}
