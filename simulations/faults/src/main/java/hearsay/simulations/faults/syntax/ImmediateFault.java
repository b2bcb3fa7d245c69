package hearsay.simulations.faults.syntax;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigValueFactory;
import hearsay.simulations.faults.fault.Fault;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Parses a fault that is injected at once, so that it has no trigger. Its keyword and options are
/// those of a scenario.
public final class ImmediateFault {

    /// The name under which errors in the keyword or in the fault as a whole are reported.
    public static final String KEYWORD_FIELD = "fault";

    private ImmediateFault() {}

    /// Returns the keywords, without aliases.
    public static List<String> keywords() {
        return List.copyOf(FaultKeywords.PARSERS.keySet());
    }

    /// Returns the keyword for which a word such as `kill` is an alias, or else the word itself.
    public static String currentName(String keyword) {
        return KeywordAliases.keywordOf(keyword);
    }

    /// @throws InvalidScenarioException if the fault is invalid; each error's `where` is the name
    ///   of the option, or [#KEYWORD_FIELD]
    public static Fault parse(String keyword, Map<String, String> options) {
        var errors = new ScenarioErrors();
        var origin = ConfigOriginFactory.newSimple(KEYWORD_FIELD);
        var parser = FaultKeywords.PARSERS.get(currentName(keyword));
        if (parser == null) errors.addUnknown(origin, "fault", keyword, keywords());
        errors.throwIfAny();

        ConfigObject object = ConfigFactory.empty().root();
        for (var option : options.entrySet()) {
            var value = ConfigValueFactory.fromAnyRef(option.getValue(), option.getKey());
            object = object.withValue(option.getKey(), value);
        }
        var section = new ScenarioSection(object.withOrigin(origin), errors);
        Optional<Fault> fault = section.build(() -> Objects.requireNonNull(parser).apply(section));
        section.allowKeys(List.of("target", "for"));
        section.close();
        errors.throwIfAny();
        return fault.orElseThrow();
    }
}
