package hearsay.simulations.specification;

import hearsay.simulations.specification.RuleResult.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/// Writes results for CI servers: one suite for each server. A known bug or difference counts as
/// skipped, with its reason.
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
            throw new IOException("cannot write " + file, e);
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
                table.count(server, Status.FAILED),
                "errors",
                table.count(server, Status.CANNOT_TELL),
                "skipped",
                table.count(server, Status.NOT_APPLICABLE)
                        + table.count(server, Status.KNOWN_BUG)
                        + table.count(server, Status.KNOWN_DIFFERENCE));
        for (var row : table.rows()) {
            RuleTable.Cell cell = row.cells().get(server);
            Status status = cell.result().status();
            start(
                    xml,
                    "testcase",
                    "classname",
                    label.replace('.', '_') + "." + row.test().section(),
                    "name",
                    row.test().scenario().name());
            if (status.compareTo(Status.PASSED_DESPITE_MARK) <= 0) start(xml, "system-out");
            else
                start(
                        xml,
                        switch (status) {
                            case FAILED -> "failure";
                            case CANNOT_TELL -> "error";
                            default -> "skipped";
                        },
                        "message",
                        status.label()
                                + ": "
                                + cell.result().detail().lines().findFirst().orElse(""));
            xml.writeCharacters(
                    printable(
                            String.join(
                                    "\n",
                                    row.test().scenario().description(),
                                    cell.result().detail(),
                                    cell.command())));
            xml.writeEndElement();
            xml.writeEndElement();
        }
        xml.writeEndElement();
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
