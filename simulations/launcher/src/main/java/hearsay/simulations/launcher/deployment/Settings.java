package hearsay.simulations.launcher.deployment;

import hearsay.simulations.launcher.deployment.config.Configuration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The settings that the input shows. The others have Redis' defaults.
///
/// @param known the values of the settings that the failover rules read
/// @param configuration all modelled directives
public record Settings(SortedMap<Setting, String> known, Configuration configuration) {

    public static final Settings DEFAULTS = new Settings(new TreeMap<>(), Configuration.UNKNOWN);

    public Settings {
        known = Collections.unmodifiableSortedMap(new TreeMap<>(known));
    }

    public String get(Setting setting) {
        return known.getOrDefault(setting, setting.defaultValue());
    }

    public int getInt(Setting setting) {
        return Integer.parseInt(get(setting));
    }

    public boolean isEnabled(Setting setting) {
        return get(setting).equals("yes");
    }

    public boolean isKnown(Setting setting) {
        return known.containsKey(setting);
    }

    public Settings with(Setting setting, String value) {
        var changed = new TreeMap<>(known);
        changed.put(setting, value);
        return new Settings(changed, configuration);
    }

    public Settings with(Configuration other) {
        return new Settings(known, other);
    }

    /// Returns these settings with missing values taken from `fallback`.
    public Settings withFallback(Settings fallback) {
        var merged = new TreeMap<>(fallback.known);
        merged.putAll(known);
        return new Settings(merged, configuration.withFallback(fallback.configuration));
    }
}
