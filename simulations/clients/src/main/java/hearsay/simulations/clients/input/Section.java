package hearsay.simulations.clients.input;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import hearsay.simulations.fault.Quantities;
import hearsay.simulations.text.InputException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/// An object in a HOCON file. A reader takes the keys that it knows and then calls
/// [#rejectUnknown], so that a misspelt key is an error.
///
/// Every method throws [InputException] with the file, the line and what was expected.
public final class Section {

    private final Config config;
    private final String source;
    private final Set<String> knownKeys = new LinkedHashSet<>();

    private Section(Config config, String source) {
        this.config = config;
        this.source = source;
    }

    /// @param source the name of the text in error messages
    public static Section parse(String text, String source) {
        try {
            var options = ConfigParseOptions.defaults().setOriginDescription(source);
            return new Section(
                    ConfigFactory.parseString(text, options)
                            .resolve(ConfigResolveOptions.noSystem()),
                    source);
        } catch (ConfigException e) {
            throw toInputException(e, source);
        }
    }

    public boolean has(String key) {
        knownKeys.add(key);
        return config.hasPath(key);
    }

    public String text(String key) {
        if (!has(key)) throw error("'" + key + "' is missing");
        return read(() -> config.getString(key));
    }

    public String text(String key, String defaultValue) {
        return has(key) ? text(key) : defaultValue;
    }

    public List<String> texts(String key) {
        return has(key) ? read(() -> config.getStringList(key)) : List.of();
    }

    public boolean flag(String key, boolean defaultValue) {
        return has(key) ? read(() -> config.getBoolean(key)) : defaultValue;
    }

    public int integer(String key, int defaultValue, int min, int max) {
        int value = has(key) ? read(() -> config.getInt(key)) : defaultValue;
        if (value >= min && value <= max) return value;
        throw error("%s must be from %s to %s, but was %s".formatted(key, min, max, value));
    }

    public Optional<Duration> duration(String key, Duration max) {
        if (!has(key)) return Optional.empty();
        Duration value = validate(() -> Quantities.parseDuration(text(key)));
        if (!value.isNegative() && value.compareTo(max) <= 0) return Optional.of(value);
        throw error(
                "%s must be from 0s to %s, but was %s"
                        .formatted(key, Quantities.of(max), text(key)));
    }

    public <E extends Enum<E>> E choice(String key, Class<E> type) {
        return validate(() -> Keywords.parse(key, text(key), type));
    }

    public <E extends Enum<E>> List<E> choices(String key, Class<E> type) {
        return validate(
                () -> texts(key).stream().map(word -> Keywords.parse(key, word, type)).toList());
    }

    /// Returns a nested object, which is empty if it is absent.
    public Section section(String key) {
        return new Section(
                has(key) ? read(() -> config.getConfig(key)) : ConfigFactory.empty(), source);
    }

    public List<Section> sections(String key) {
        if (!has(key)) return List.of();
        return read(() -> config.getConfigList(key)).stream()
                .map(each -> new Section(each, source))
                .toList();
    }

    /// Reads all keys that have not been read yet, as text and in alphabetical order.
    public Map<String, String> remaining() {
        var values = new TreeMap<String, String>();
        for (String key : config.root().keySet())
            if (!knownKeys.contains(key)) values.put(key, read(() -> config.getString(key)));
        return values;
    }

    public void rejectUnknown() {
        for (String key : new TreeSet<>(config.root().keySet()))
            if (!knownKeys.contains(key))
                throw error(
                        "unknown key '%s'; expected one of %s"
                                .formatted(key, String.join(", ", knownKeys)));
    }

    /// Returns a parser's result, and reports its [IllegalArgumentException] at this object.
    public <T> T validate(Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw error(String.valueOf(e.getMessage()));
        }
    }

    public InputException error(String reason) {
        return new InputException(source, Math.max(0, config.origin().lineNumber()), reason);
    }

    private <T> T read(Supplier<T> getter) {
        try {
            return getter.get();
        } catch (ConfigException e) {
            throw toInputException(e, source);
        }
    }

    private static InputException toInputException(ConfigException error, String source) {
        String message = String.valueOf(error.getMessage());
        var origin = error.origin();
        if (origin == null) return new InputException(source, message);
        return new InputException(
                source,
                Math.max(0, origin.lineNumber()),
                message.replace(origin.description() + ": ", ""));
    }
}
