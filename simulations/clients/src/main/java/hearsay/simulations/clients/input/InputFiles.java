package hearsay.simulations.clients.input;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigResolveOptions;
import hearsay.simulations.faults.syntax.HoconLimits;
import hearsay.simulations.faults.syntax.HoconReader;
import hearsay.simulations.faults.syntax.ScenarioErrors;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Reads situations and manifests with the parser of scenario files.
public final class InputFiles {

    private InputFiles() {}

    /// @param source the name of the text in error messages
    /// @throws InputException with the first error in the text
    public static <T> T read(String text, String source, Function<ScenarioSection, T> reader) {
        var errors = new ScenarioErrors();
        try {
            var parsed = new HoconReader().parse(text, source);
            HoconLimits.requireSmallExpansion(parsed, parsed, source);
            var config = parsed.resolve(ConfigResolveOptions.noSystem());

            T result = readAll(new ScenarioSection(config.root(), errors), reader);
            errors.throwIfAny();
            return result;
        } catch (InvalidScenarioException e) {
            throw new InputException(
                    source, e.problems().getFirst().line(), e.problems().getFirst().text());
        } catch (ConfigException e) {
            var origin = e.origin();
            String message = String.valueOf(e.getMessage());
            if (origin == null) throw new InputException(source, message);
            throw new InputException(
                    source,
                    Math.max(0, origin.lineNumber()),
                    message.replace(origin.description() + ": ", ""));
        }
    }

    /// Reads each object in a list.
    public static <T> List<T> readEach(
            ScenarioSection parent, String key, Function<ScenarioSection, T> reader) {
        return parent.sections(key).stream().map(section -> readAll(section, reader)).toList();
    }

    /// Reads an object, and reports its unknown keys. The reader reports an error by throwing
    /// [IllegalArgumentException], and no later object is read then.
    public static <T> T readAll(ScenarioSection section, Function<ScenarioSection, T> reader) {
        Optional<T> result = section.build(() -> reader.apply(section));
        if (result.isPresent()) section.close();
        section.errors().throwIfAny();
        return result.orElseThrow();
    }
}
