package hearsay.simulations.launcher.deployment.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The modelled directives of one server or Sentinel, as its parser has read them.
///
/// @param values the values that differ from the default, in the form of CONFIG GET
/// @param renames the new name of each renamed command, in lower case; empty if it is disabled
/// @param users the arguments of each "user" line
/// @param sentinel the arguments of each `sentinel` line
/// @param isComplete true if a directive that the input does not show has its default
public record Configuration(
        SortedMap<String, String> values,
        SortedMap<String, String> renames,
        List<List<String>> users,
        List<List<String>> sentinel,
        boolean isComplete) {

    public static final Configuration UNKNOWN =
            new Configuration(new TreeMap<>(), new TreeMap<>(), List.of(), List.of(), false);

    private static final Pattern PATH_OR_ADDRESS =
            Pattern.compile(
                    "dir|logfile|unixsocket|bind|replicaof|dbfilename|appenddirname|availability-zone"
                            + "|cluster-(port|config-file)|.*-announce-(ip|.*port)|tls-.*-file");

    public Configuration {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        renames = Collections.unmodifiableSortedMap(new TreeMap<>(renames));
        users = List.copyOf(users);
        sentinel = List.copyOf(sentinel);
    }

    public String get(String name, String defaultValue) {
        return values.getOrDefault(name, defaultValue);
    }

    /// Returns the default also for a value that is hidden or is not a plain number.
    public long getLong(String name, long defaultValue) {
        String value = get(name, "");
        return value.matches("\\d{1,18}") ? Long.parseLong(value) : defaultValue;
    }

    /// Returns the remaining arguments of each line `sentinel OPTION ...`.
    public List<List<String>> sentinelLines(String option) {
        return sentinel.stream()
                .filter(line -> line.size() > 1 && line.getFirst().equalsIgnoreCase(option))
                .map(line -> line.subList(1, line.size()))
                .toList();
    }

    /// Returns the value in the last line `sentinel OPTION [MASTER] VALUE`.
    ///
    /// @param master empty for any master, and for an option of the Sentinel itself
    public Optional<String> sentinelOption(String option, Optional<String> master) {
        return sentinelLines(option).stream()
                .filter(line -> master.map(line.getFirst()::equals).orElse(true))
                .map(List::getLast)
                .reduce((_, later) -> later);
    }

    /// Returns this configuration, completed by another. CONFIG GET shows neither renamed commands
    /// nor users, so those are added even to a complete one.
    public Configuration withFallback(Configuration fallback) {
        if (equals(UNKNOWN)) return fallback;
        if (fallback.equals(UNKNOWN)) return this;
        var allValues = new TreeMap<String, String>();
        if (!isComplete) allValues.putAll(fallback.values);
        allValues.putAll(values);
        var allRenames = new TreeMap<>(fallback.renames);
        allRenames.putAll(renames);
        return new Configuration(
                allValues,
                allRenames,
                users.isEmpty() ? fallback.users : users,
                sentinel.isEmpty() ? fallback.sentinel : sentinel,
                isComplete || fallback.isComplete);
    }

    /// Returns this configuration with the users of its `aclfile` in place of that directive.
    public Configuration withAclFile(List<List<String>> declared) {
        var remaining = new TreeMap<>(values);
        remaining.remove("aclfile");
        List<List<String>> all = new ArrayList<>(users);
        all.addAll(declared);
        // Loading the file resets a default user that it does not declare, and so its password.
        remaining.remove("requirepass");
        return new Configuration(remaining, renames, all, sentinel, isComplete);
    }

    /// Returns this configuration without the addresses and paths in which members always differ.
    /// Only the fact that they are set remains.
    public Configuration withoutIdentity() {
        if (values.isEmpty()) return this;
        var shared = new TreeMap<>(values);
        shared.keySet().removeIf(name -> PATH_OR_ADDRESS.matcher(name).matches());
        shared.replaceAll((name, value) ->
                name.matches("(tls-)?port|cluster-announce-hostname") && !value.equals("0")
                        ? "set"
                        : value);
        return new Configuration(shared, renames, users, sentinel, isComplete);
    }

    /// Leaves out the values, among which are passwords.
    @Override
    public String toString() {
        return "Configuration" + values.keySet();
    }
}
