package hearsay.simulations.clients.driver;

import hearsay.simulations.clients.input.InputFiles;
import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.input.Resources;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.verdict.Finding;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.faults.text.TextFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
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
            throw CommandFailedException.usage(
                    "%s is not a known client; expected one of %s, or --driver COMMAND"
                            .formatted(name, String.join(", ", builtInNames(true))));
        String directory = DIRECTORY + "/" + name + "/";
        return InputFiles.read(
                Resources.read(directory + FILE_NAME),
                directory + FILE_NAME,
                manifest ->
                        read(
                                name,
                                List.of(name),
                                manifest,
                                file -> Resources.read(directory + file)));
    }

    /// Reads a user's manifest. The driver is named after the file, or after the directory of a
    /// `driver.conf`.
    public static Manifest ofFile(Path file) {
        String text = TextFileReader.read(file);
        Path absolute = file.toAbsolutePath().normalize();
        Path named =
                absolute.endsWith(FILE_NAME)
                        ? Objects.requireNonNull(absolute.getParent())
                        : absolute;
        String name =
                String.valueOf(named.getFileName())
                        .replaceFirst("\\.conf$", "")
                        .replaceAll("[^\\w.-]", "_");
        return InputFiles.read(
                text,
                file.toString(),
                manifest ->
                        read(
                                name,
                                List.of("--driver", file.toString()),
                                manifest,
                                each -> readFile(file.resolveSibling(each))));
    }

    private static String readFile(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException _) {
            throw new InputException(
                    file.toString(), "is listed in the manifest, but is not a readable UTF-8 file");
        }
    }

    private static Manifest read(
            String name,
            List<String> arguments,
            ScenarioSection file,
            UnaryOperator<String> reader) {
        var files = new TreeMap<String, String>();
        for (String path : file.lines("files"))
            files.put(path.substring(path.lastIndexOf('/') + 1), reader.apply(path));
        var packages = new TreeMap<String, String>();
        ScenarioSection versions = file.section("packages");
        for (String key : versions.keys()) packages.put(key, versions.verbatim(key));
        String version = file.has("version") ? readVersion(file, "version") : "";
        return new Manifest(
                name,
                arguments,
                file.text("title", name),
                file.enumValue("kind", Kind.CLIENT) == Kind.QUEUE,
                version,
                file.has("latest") ? readVersion(file, "latest") : version,
                packages,
                files,
                file.has("topologies")
                        ? Keywords.parseAll("topologies", file.lines("topologies"), Situation.KINDS)
                        : Set.copyOf(Situation.KINDS),
                file.flag("shared", false),
                file.flag("blocking", false),
                file.flag("shuffles-seeds", false),
                file.flag("resolves-names", false),
                InputFiles.readEach(
                        file,
                        "needs",
                        need -> new Manifest.Need(need.lines("any-of"), readText(need, "install"))),
                file.text("install", ""),
                readText(file, "run"),
                InputFiles.readAll(file.section("settings"), Manifests::readSettings),
                InputFiles.readEach(file, "fixes", Manifests::readFix),
                InputFiles.readEach(file, "trade-offs", Manifests::readTradeOff),
                InputFiles.readEach(file, "causes", each -> readNote(each, "cause")),
                InputFiles.readEach(file, "bugs", Manifests::readBug));
    }

    private static Map<Topology.Kind, String> readSettings(ScenarioSection blocks) {
        var settings = new EnumMap<Topology.Kind, String>(Topology.Kind.class);
        for (Topology.Kind kind : Situation.KINDS)
            if (blocks.has(Keywords.of(kind)))
                settings.put(
                        kind,
                        readText(blocks, Keywords.of(kind)).stripTrailing().stripIndent().strip());
        return settings;
    }

    private static String readText(ScenarioSection section, String key) {
        return section.required(key, "", Function.identity());
    }

    private static String readVersion(ScenarioSection section, String key) {
        return Manifest.checkVersion(section.verbatim(key));
    }

    private static Finding readFinding(ScenarioSection section) {
        return Keywords.parse("finding", readText(section, "finding"), List.of(Finding.values()));
    }

    private static Manifest.Fix readFix(ScenarioSection section) {
        return new Manifest.Fix(
                readSituations(section),
                readText(section, "setting"),
                section.text("variant", ""),
                section.text("remark", ""));
    }

    private static List<String> readSituations(ScenarioSection section) {
        return section.has("situations") ? section.lines("situations") : List.of("*");
    }

    private static Manifest.Note readTradeOff(ScenarioSection section) {
        var note = readNote(section, "price");
        if (note.finding().tolerance() != Finding.Tolerance.NEVER) return note;
        throw new IllegalArgumentException(
                Keywords.of(note.finding()) + " is wrong by any standard; list it under causes");
    }

    private static Manifest.Note readNote(ScenarioSection section, String textKey) {
        return new Manifest.Note(
                readFinding(section),
                readSituations(section),
                section.has("settings")
                        ? Set.of(section.enumValue("settings", Settings.DEFAULTS))
                        : Set.of(Settings.values()),
                readText(section, textKey),
                readText(section, "source"),
                section.text("documentation", ""));
    }

    private static Manifest.KnownBug readBug(ScenarioSection section) {
        return new Manifest.KnownBug(
                readText(section, "title"),
                readText(section, "link"),
                readText(section, "situation"),
                readFinding(section),
                readVersion(section, "affected"),
                readVersion(section, "fixed"),
                section.enumValue("settings", Settings.DEFAULTS));
    }
}
