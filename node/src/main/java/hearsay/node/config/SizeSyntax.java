package hearsay.node.config;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the sizes of Hearsay's own options and scenarios: `500b`, `1.5gb`, Kubernetes' `20Gi` or
/// INFO's `19.53G`. A bare number is in bytes. The constants differ only in the meaning of a unit
/// that has one letter.
public enum SizeSyntax {
    /// `4k` is 4096, as for the JVM and in INFO.
    BINARY(1024),

    /// `4k` is 4000, as in redis.conf.
    REDIS_CONF(1000);

    private static final Pattern SIZE =
            Pattern.compile("(\\d{1,19}(?:\\.\\d*)?|\\.\\d+) ?(?:b|([kmgt])(b|ib?)?)?");

    private final int baseOfOneLetter;

    SizeSyntax(int baseOfOneLetter) {
        this.baseOfOneLetter = baseOfOneLetter;
    }

    /// Returns the size rounded down to whole bytes, or nothing if the text is not a size.
    public OptionalLong parse(String text) {
        Matcher size = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!size.matches()) return OptionalLong.empty();
        int exponent = size.group(2) == null ? 0 : "kmgt".indexOf(size.group(2)) + 1;
        var number = new BigDecimal(size.group(1));
        if (exponent == 0 && number.stripTrailingZeros().scale() > 0) return OptionalLong.empty();
        var unit = BigDecimal.valueOf(size.group(3) == null ? baseOfOneLetter : 1024).pow(exponent);
        var bytes = number.multiply(unit).toBigInteger();
        return bytes.bitLength() < Long.SIZE
                ? OptionalLong.of(bytes.longValue())
                : OptionalLong.empty();
    }
}
