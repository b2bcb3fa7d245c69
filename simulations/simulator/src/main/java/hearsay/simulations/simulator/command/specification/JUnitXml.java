package hearsay.simulations.simulator.command.specification;

import hearsay.simulations.console.FileException;
import hearsay.simulations.simulator.command.specification.RuleResult.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/// Writes results for CI servers: one suite for each server. A known bug or difference counts as
/// skipped, with its reason. With a baseline, so does any failure that is no regression.
final class JUnitXml {
    private JUnitXml() {}

    static void write(RuleTable table, Path file) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
        try (var out = Files.newBufferedWriter(file)) {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(out);
            xml.writeStartDocument("UTF-8", "1.0");
            start(xml, "testsuites");
            for (int server = 0; server < table.servers().size(); server++)
                writeSuite(xml, table, server);
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException e) {
            throw FileException.ofWrite(file, new IOException(e));
        } catch (IOException e) {
            throw FileException.ofWrite(file, e);
        }
    }

    private static void writeSuite(XMLStreamWriter xml, RuleTable table, int server)
            throws XMLStreamException {
        String label = table.servers().get(server).label();
        start(
                xml,
                "testsuite",
                "name",
                label,
                "tests",
                table.rows().size(),
                "failures",
                count(table, server, "failure"),
                "errors",
                count(table, server, "error"),
                "skipped",
                count(table, server, "skipped"));
        for (var row : table.rows()) {
            RuleTable.Cell cell = row.cells().get(server);
            String element = elementOf(cell);
            start(
                    xml,
                    "testcase",
                    "classname",
                    table.servers().get(server).junitName() + "." + row.test().section(),
                    "name",
                    row.test().scenario().name());
            if (cell.failure().isPresent()) writeLocation(xml, cell.failure().get());
            if (element.equals("system-out")) start(xml, element);
            else
                start(
                        xml,
                        element,
                        "message",
                        cell.word() + ": " + cell.explanation().lines().findFirst().orElse(""));
            xml.writeCharacters(printable(describe(row, cell)));
            xml.writeEndElement();
            xml.writeEndElement();
        }
        xml.writeEndElement();
    }

    private static void writeLocation(XMLStreamWriter xml, FailureReport failure)
            throws XMLStreamException {
        xml.writeAttribute("file", printable(failure.file()));
        if (failure.line().isPresent()) xml.writeAttribute("line", failure.line().get().toString());
    }

    private static String describe(RuleTable.Row row, RuleTable.Cell cell) {
        List<String> lines =
                new ArrayList<>(List.of(row.test().scenario().description(), cell.explanation()));
        cell.failure().map(FailureReport::toText).ifPresent(lines::add);
        cell.doubts().forEach(doubt -> lines.add(doubt.describe()));
        lines.add(cell.command());
        return String.join("\n", lines);
    }

    private static long count(RuleTable table, int server, String element) {
        return table.cellsOf(server).map(JUnitXml::elementOf).filter(element::equals).count();
    }

    private static String elementOf(RuleTable.Cell cell) {
        return switch (cell.outcome()) {
            case VIOLATED -> "failure";
            case UNDECIDED -> "error";
            case PASSED ->
                    cell.result().status().compareTo(Status.PASSED_DESPITE_MARK) <= 0
                            ? "system-out"
                            : "skipped";
        };
    }

    /// @param attributes names and values in turn
    private static void start(XMLStreamWriter xml, String element, Object... attributes)
            throws XMLStreamException {
        xml.writeCharacters("\n");
        xml.writeStartElement(element);
        for (int i = 0; i < attributes.length; i += 2)
            xml.writeAttribute(attributes[i].toString(), printable(attributes[i + 1].toString()));
    }

    /// XML cannot represent most control characters.
    private static String printable(String text) {
        return text.replaceAll("[\\p{Cntrl}\\x{FFFE}\\x{FFFF}&&[^\n\t]]", "?");
    }
}
