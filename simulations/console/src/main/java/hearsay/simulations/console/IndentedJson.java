package hearsay.simulations.console;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.core.util.Separators.Spacing;
import hearsay.simulations.faults.text.Durations;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/// Formats maps, lists, strings, numbers and booleans as JSON (RFC 8259), indented by two spaces.
public final class IndentedJson {

    private static final DefaultIndenter INDENTER = new DefaultIndenter("  ", "\n");

    private IndentedJson() {}

    public static String of(@Nullable Object value) {
        var text = new StringWriter();
        var separators =
                Separators.createDefaultInstance()
                        .withObjectFieldValueSpacing(Spacing.AFTER)
                        .withObjectEmptySeparator("")
                        .withArrayEmptySeparator("");
        var printer =
                new DefaultPrettyPrinter(separators)
                        .withObjectIndenter(INDENTER)
                        .withArrayIndenter(INDENTER);
        try (var json = JsonObject.FACTORY.createGenerator(text).setPrettyPrinter(printer)) {
            JsonObject.write(value, withSixDecimals(json));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text + "\n";
    }

    /// Six decimals give seconds microsecond precision. JSON has no infinity.
    private static JsonGenerator withSixDecimals(JsonGenerator json) {
        return new JsonGeneratorDelegate(json) {
            @Override
            public void writeNumber(double value) throws IOException {
                if (!Double.isFinite(value))
                    throw new IllegalArgumentException("not a finite number: " + value);
                writeNumber(Durations.formatDecimal(value, 6));
            }
        };
    }
}
