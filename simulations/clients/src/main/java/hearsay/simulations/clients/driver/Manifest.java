package hearsay.simulations.clients.driver;

import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.verdict.Finding;
import hearsay.simulations.faults.fault.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The description of a driver and its library.
///
/// @param name the name in tables and file names, with `@VERSION` if that is overridden
/// @param arguments the command-line arguments that select this driver
/// @param latest the library's newest release; empty if unknown
/// @param packages the versions of further packages
/// @param files the contents of the driver's files, by name
/// @param isShared whether one process serves many sessions
/// @param isBlocking whether it reads no order while a call runs
/// @param shufflesSeeds whether the library asks its seeds in random order
/// @param resolvesNames whether the driver can resolve a managed primary's name from a file
/// @param install the shell script that installs the library; empty for none
/// @param run the shell command that starts the driver
/// @param settings the code of the tuned configuration
public record Manifest(
        String name,
        List<String> arguments,
        String title,
        boolean isQueue,
        String version,
        String latest,
        Map<String, String> packages,
        Map<String, String> files,
        Set<Topology.Kind> topologies,
        boolean isShared,
        boolean isBlocking,
        boolean shufflesSeeds,
        boolean resolvesNames,
        List<Need> needs,
        String install,
        String run,
        Map<Topology.Kind, String> settings,
        List<Fix> fixes,
        List<Note> tradeOffs,
        List<Note> causes,
        List<KnownBug> bugs) {

    private static final Pattern VERSION = Pattern.compile("[0-9A-Za-z][0-9A-Za-z._+-]{0,63}");
    private static final Pattern MAJOR = Pattern.compile("[0-9]{1,9}");

    /// The programs of which one must be on the PATH, and what to install otherwise.
    public record Need(List<String> anyOf, String advice) {}

    /// The setting that a library needs in some situations.
    ///
    /// @param situations glob patterns
    /// @param variant if not empty, the setting is not among the tuned ones, and the driver adds it
    ///   to them when the order to connect has this name
    /// @param remark further advice; may be empty
    public record Fix(List<String> situations, String setting, String variant, String remark) {}

    /// The documented price or the traced cause of a finding.
    ///
    /// @param situations glob patterns
    /// @param documentation for a cause, what the library's documentation offers; may be empty
    public record Note(
            Finding finding,
            List<String> situations,
            Set<Settings> settings,
            String text,
            String source,
            String documentation) {

        boolean appliesTo(Finding found, String situation, Settings used) {
            return finding == found
                    && settings.contains(used)
                    && Keywords.matchesAny(situations, situation);
        }
    }

    /// A public bug, which a situation shows in one version and not in another.
    public record KnownBug(
            String title,
            String link,
            String situation,
            Finding finding,
            String affected,
            String fixed,
            Settings settings) {}

    /// Describes a driver of which only the command is known.
    public static Manifest ofCommand(String name, String command) {
        return new Manifest(
                name,
                List.of("--driver", command),
                name,
                false,
                "",
                "",
                Map.of(),
                Map.of(),
                Set.copyOf(Situation.KINDS),
                false,
                false,
                false,
                false,
                List.of(),
                "",
                command,
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    /// Returns this driver with another version of its library. The traced causes are dropped,
    /// because they describe the source of the pinned version.
    ///
    /// @throws IllegalArgumentException if the text is no version
    public Manifest withVersion(String other) {
        if (other.equals(version)) return this;
        var selecting = new ArrayList<>(arguments);
        int index = selecting.getFirst().equals("--driver") ? 1 : 0;
        selecting.set(index, selecting.get(index) + "@" + checkVersion(other));
        return with(name + "@" + other, selecting, other, packages);
    }

    /// Returns this driver with another version of one of its further packages.
    ///
    /// @throws IllegalArgumentException if the text is no version
    public Manifest withPackage(String packageName, String other) {
        if (!packages.containsKey(packageName)) return this;
        var versions = new TreeMap<>(packages);
        versions.put(packageName, checkVersion(other));
        var selecting = new ArrayList<>(arguments);
        selecting.addAll(List.of("--package", packageName + "=" + other));
        return with(name, selecting, version, versions);
    }

    private Manifest with(
            String newName,
            List<String> newArguments,
            String newVersion,
            Map<String, String> newPackages) {
        return new Manifest(
                newName,
                newArguments,
                title,
                isQueue,
                newVersion,
                latest,
                newPackages,
                files,
                topologies,
                isShared,
                isBlocking,
                shufflesSeeds,
                resolvesNames,
                needs,
                install,
                run,
                settings,
                fixes,
                tradeOffs,
                List.of(),
                bugs);
    }

    /// Versions become part of paths and of shell commands.
    static String checkVersion(String text) {
        if (VERSION.matcher(text).matches()) return text;
        throw new IllegalArgumentException(
                "expected a version such as 5.3.2, but was '" + text + "'");
    }

    /// Returns whether the manifest lists tuned settings, but none for this topology.
    public boolean keepsDefaults(Topology.Kind topology) {
        return !settings.isEmpty() && !settings.containsKey(topology);
    }

    /// Returns whether the library has a release with a higher major version than this one.
    public boolean isOutdated() {
        Matcher used = MAJOR.matcher(version);
        Matcher newest = MAJOR.matcher(latest);
        return used.lookingAt()
                && newest.lookingAt()
                && Integer.parseInt(used.group()) < Integer.parseInt(newest.group());
    }

    /// Returns the text, which names this library, with a warning if the version is outdated.
    public String markIfOutdated(String text) {
        return isOutdated() ? text + " (outdated)" : text;
    }

    public Optional<Fix> fix(String situation) {
        return fixes.stream()
                .filter(fix -> Keywords.matchesAny(fix.situations(), situation))
                .findFirst();
    }

    public Optional<Note> tradeOff(Finding finding, String situation, Settings used) {
        return tradeOffs.stream()
                .filter(note -> note.appliesTo(finding, situation, used))
                .findFirst();
    }

    public Optional<Note> cause(Finding finding, String situation, Settings used) {
        return causes.stream().filter(note -> note.appliesTo(finding, situation, used)).findFirst();
    }
}
