package hearsay.simulations.console;

import hearsay.node.config.SizeSyntax;
import hearsay.simulations.faults.fault.Quantities;

/// Converters for sizes on the command line. All accept the forms of [SizeSyntax].
public final class SizeOption {

    private static final long MAX_BYTES = 1L << 40;

    private SizeOption() {}

    /// Converts a size or a rate to bytes. A unit is required, because `--data 20` taken for bytes
    /// would make everything fit.
    public static final class WithUnit extends ValueConverter<Long> {
        @Override
        protected Long parse(String text) {
            String size = text.replaceFirst("(?i)/s$", "");
            long bytes = SizeSyntax.BINARY.parse(size).orElse(0);
            if (bytes >= 1 && bytes <= MAX_BYTES && !size.matches("[0-9. ]+")) return bytes;
            throw new IllegalArgumentException(
                    "the value must be a size with a unit, from 1b to 1tb, such as 500mb or 1.5gb, but was '%s'"
                            .formatted(text));
        }
    }

    /// Converts like [WithUnit], and also accepts 0.
    public static final class WithUnitOrZero extends ValueConverter<Long> {
        @Override
        protected Long parse(String text) {
            return text.equals("0") ? Long.valueOf(0) : new WithUnit().parse(text);
        }
    }

    /// Converts a size to a form that redis.conf accepts.
    public static final class Directive extends ValueConverter<String> {
        @Override
        protected String parse(String text) {
            long bytes = Quantities.parseBytes(text);
            return text.matches("(?i)[0-9]+[kmg]?b?") ? text : Long.toString(bytes);
        }
    }
}
