package hearsay.simulations.clients.driver;

import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.input.Resources;
import hearsay.simulations.clients.input.Section;
import hearsay.simulations.clients.situation.Topology;
import hearsay.simulations.clients.verdict.Finding;
import hearsay.simulations.text.InputException;
import hearsay.simulations.text.TextFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Reads the manifests of the built-in drivers and of the user's. Every method throws
/// [InputException] if a manifest is missing or invalid.
public final class Manifests {

    private static final String DIRECTORY = "drivers";
    private static final String FILE_NAME = "driver.conf";

    private enum Kind {
        CLIENT,
        QUEUE
    }

    private Manifests() {}

    /// @param withExtras whether to include the drivers that are not in the table
    public static List<String> builtInNames(boolean withExtras) {
        return Resources.index(DIRECTORY, withExtras);
    }

    public static Manifest builtIn(String name) {
        if (!builtInNames(true).contains(name))
            throw new InputException(
                    name,
                    "is not a known client; expected one of %s, or --driver COMMAND"
                            .formatted(String.join(", ", builtInNames(true))));
        String directory = DIRECTORY + "/" + name + "/";
        var manifest = Section.parse(Resources.read(directory + FILE_NAME), directory + FILE_NAME);
        return read(name, List.of(name), manifest, file -> Resources.read(directory + file));
    }

    /// Reads a user's manifest. The driver is named after the file, or after the directory of a
    /// `driver.conf`.
    public static Manifest ofFile(Path file) {
        var manifest = Section.parse(TextFileReader.readHocon(file), file.toString());
        Path absolute = file.toAbsolutePath().normalize();
        Path named =
                absolute.endsWith(FILE_NAME)
                        ? Objects.requireNonNull(absolute.getParent())
                        : absolute;
        String name =
                String.valueOf(named.getFileName())
                        .replaceFirst("\\.conf$", "")
                        .replaceAll("[^\\w.-]", "_");
        return read(
                name,
                List.of("--driver", file.toString()),
                manifest,
                each -> readFile(file.resolveSibling(each)));
    }

    private static String readFile(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new InputException(
                    file.toString(), "is listed in the manifest, but is not a readable UTF-8 file");
        }
    }

    private static Manifest read(
            String name, List<String> arguments, Section file, UnaryOperator<String> reader) {
        var files = new TreeMap<String, String>();
        for (String path : file.texts("files"))
            files.put(path.substring(path.lastIndexOf('/') + 1), reader.apply(path));
        var settings = new EnumMap<Topology, String>(Topology.class);
        Section blocks = file.section("settings");
        for (Topology topology : Topology.values())
            if (blocks.has(Keywords.of(topology)))
                settings.put(
                        topology,
                        blocks.text(Keywords.of(topology)).stripTrailing().stripIndent().strip());
        blocks.rejectUnknown();
        var manifest =
                new Manifest(
                        name,
                        arguments,
                        file.text("title", name),
                        file.has("kind") && file.choice("kind", Kind.class) == Kind.QUEUE,
                        file.has("version") ? readVersion(file, "version") : "",
                        file.section("packages").remaining(),
                        files,
                        file.has("topologies")
                                ? Set.copyOf(file.choices("topologies", Topology.class))
                                : Set.of(Topology.values()),
                        file.flag("shared", false),
                        file.flag("blocking", false),
                        file.flag("shuffles-seeds", false),
                        file.sections("needs").stream().map(Manifests::readNeed).toList(),
                        file.text("install", ""),
                        file.text("run"),
                        settings,
                        file.sections("trade-offs").stream().map(Manifests::readTradeOff).toList(),
                        file.sections("causes").stream()
                                .map(each -> readNote(each, "cause"))
                                .toList(),
                        file.sections("bugs").stream().map(Manifests::readBug).toList());
        file.rejectUnknown();
        return manifest;
    }

    private static String readVersion(Section section, String key) {
        return section.validate(() -> Manifest.checkVersion(section.text(key)));
    }

    private static Manifest.Need readNeed(Section section) {
        var need = new Manifest.Need(section.texts("any-of"), section.text("install"));
        section.rejectUnknown();
        return need;
    }

    private static Manifest.Note readTradeOff(Section section) {
        var note = readNote(section, "price");
        if (note.finding().tolerance() != Finding.Tolerance.NEVER) return note;
        throw section.error(
                Keywords.of(note.finding()) + " is wrong by any standard; list it under causes");
    }

    private static Manifest.Note readNote(Section section, String textKey) {
        var note =
                new Manifest.Note(
                        section.choice("finding", Finding.class),
                        section.has("situations") ? section.texts("situations") : List.of("*"),
                        section.has("settings")
                                ? Set.of(section.choice("settings", Settings.class))
                                : Set.of(Settings.values()),
                        section.text(textKey),
                        section.text("source"));
        section.rejectUnknown();
        return note;
    }

    private static Manifest.KnownBug readBug(Section section) {
        var bug =
                new Manifest.KnownBug(
                        section.text("title"),
                        section.text("link"),
                        section.text("situation"),
                        section.choice("finding", Finding.class),
                        readVersion(section, "affected"),
                        readVersion(section, "fixed"),
                        section.has("settings")
                                ? section.choice("settings", Settings.class)
                                : Settings.DEFAULTS);
        section.rejectUnknown();
        return bug;
    }
}
