package hearsay.node.resp;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Emulates the x86-64 `long double` that INCRBYFLOAT uses, with a 64-bit mantissa and a 15-bit
/// exponent. Java has no such type.
///
/// A value is stored as the exact decimal equivalent of its bits, so that `0.1` plus `0.2` yields
/// exactly the same text as in Redis.
public final class LongDouble {

    public static final LongDouble ZERO = new LongDouble(BigDecimal.ZERO);

    private static final LongDouble INFINITE = new LongDouble(null);

    private static final int MANTISSA_BITS = 64;

    /// Every finite value is less than 2 to this power.
    private static final int MAX_EXPONENT = 16384;

    /// Decimal exponents beyond which no calculation is needed: larger values are infinite, and
    /// smaller ones are zero.
    private static final int MAX_DECIMAL_EXPONENT = 4933;

    private static final int MIN_DECIMAL_EXPONENT = -4951;

    private static final int FRACTION_DIGITS = 17;
    private static final int MAX_TEXT_LENGTH = 5 * 1024;

    private static final Pattern DECIMAL =
            Pattern.compile("([+-]?)(\\d*)(?:\\.(\\d*))?(?:[eE]([+-]?\\d+))?");
    private static final Pattern HEXADECIMAL =
            Pattern.compile("([+-]?)0[xX]([0-9a-fA-F]*)(?:\\.([0-9a-fA-F]*))?(?:[pP]([+-]?\\d+))?");
    private static final Pattern INFINITY =
            Pattern.compile("[+-]?inf(inity)?", Pattern.CASE_INSENSITIVE);
    private static final BigInteger FIVE = BigInteger.valueOf(5);

    private final @Nullable BigDecimal value;

    private LongDouble(@Nullable BigDecimal value) {
        this.value = value;
    }

    /// Parses the whole text as C's `strtold` does. Returns null for invalid input, for `nan`, and
    /// on overflow or underflow.
    public static @Nullable LongDouble parse(byte[] text) {
        if (text.length == 0 || text.length >= MAX_TEXT_LENGTH) return null;
        var string = new String(text, StandardCharsets.ISO_8859_1);
        if (INFINITY.matcher(string).matches()) return INFINITE;
        var decimal = DECIMAL.matcher(string);
        if (decimal.matches()) {
            return fromComponents(
                    decimal.group(1), decimal.group(2), decimal.group(3), decimal.group(4), 10);
        }
        var hexadecimal = HEXADECIMAL.matcher(string);
        if (!hexadecimal.matches()) return null;
        return fromComponents(
                hexadecimal.group(1),
                hexadecimal.group(2),
                hexadecimal.group(3),
                hexadecimal.group(4),
                16);
    }

    /// Returns the sum, rounded to nearest with ties to even.
    public LongDouble plus(LongDouble other) {
        if (value == null || other.value == null) return INFINITE;
        return round(value.add(other.value));
    }

    /// Returns whether the value is neither infinite nor NaN.
    public boolean isFinite() {
        return value != null;
    }

    /// Returns the value times 1000, rounded up and clamped to the range of a long.
    public long toMillisCeiling() {
        if (value == null) return Long.MAX_VALUE;
        var whole = round(value.movePointRight(3)).value;
        if (whole == null) return Long.MAX_VALUE;
        whole = whole.setScale(0, RoundingMode.CEILING);
        if (whole.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) >= 0) return Long.MAX_VALUE;
        if (whole.compareTo(BigDecimal.valueOf(Long.MIN_VALUE)) <= 0) return Long.MIN_VALUE;
        return whole.longValueExact();
    }

    /// Formats the value like `%.17Lf`, without trailing zeros.
    public String format() {
        if (value == null) return "inf";
        var scaled = value.setScale(FRACTION_DIGITS, RoundingMode.HALF_EVEN).stripTrailingZeros();
        return scaled.toPlainString();
    }

    private static @Nullable LongDouble fromComponents(
            String sign,
            String whole,
            @Nullable String fraction,
            @Nullable String exponent,
            int radix) {
        var fractionDigits = fraction == null ? "" : fraction;
        if (whole.isEmpty() && fractionDigits.isEmpty()) return null;
        var digits = new BigInteger(whole + fractionDigits, radix);
        if (digits.signum() == 0) return ZERO;
        long power = exponent == null ? 0 : parseExponent(exponent);
        BigDecimal exact;
        if (radix == 10) {
            exact = new BigDecimal(digits, fractionDigits.length());
            long magnitude = exact.precision() - exact.scale() - 1 + power;
            if (magnitude > MAX_DECIMAL_EXPONENT || magnitude < MIN_DECIMAL_EXPONENT) return null;
            exact = exact.scaleByPowerOfTen((int) power);
        } else {
            long shift = power - 4L * fractionDigits.length();
            long magnitude = digits.bitLength() + shift;
            if (magnitude > MAX_EXPONENT || magnitude < -MAX_EXPONENT - MANTISSA_BITS) return null;
            exact = scaleByPowerOfTwo(digits, (int) shift);
        }
        var rounded = round(sign.equals("-") ? exact.negate() : exact);
        return rounded.isFinite() ? rounded : null;
    }

    private static long parseExponent(String exponent) {
        try {
            return Math.clamp(Long.parseLong(exponent), -1_000_000, 1_000_000);
        } catch (NumberFormatException _) {
            return exponent.startsWith("-") ? -1_000_000 : 1_000_000;
        }
    }

    private static LongDouble round(BigDecimal exact) {
        if (exact.signum() == 0) return ZERO;
        var numerator = exact.unscaledValue().abs();
        var denominator = BigInteger.ONE;
        if (exact.scale() > 0) {
            denominator = BigInteger.TEN.pow(exact.scale());
        } else {
            numerator = numerator.multiply(BigInteger.TEN.pow(-exact.scale()));
        }
        // Compute the quotient with two or three more bits than the mantissa; the remainder only
        // breaks ties.
        int shift = MANTISSA_BITS + 2 - (numerator.bitLength() - denominator.bitLength());
        if (shift > 0) {
            numerator = numerator.shiftLeft(shift);
        } else {
            denominator = denominator.shiftLeft(-shift);
        }
        var division = numerator.divideAndRemainder(denominator);
        int excessBits = division[0].bitLength() - MANTISSA_BITS;
        var mantissa = division[0].shiftRight(excessBits);
        var droppedBits = division[0].subtract(mantissa.shiftLeft(excessBits));
        int halfComparison = droppedBits.compareTo(BigInteger.ONE.shiftLeft(excessBits - 1));
        boolean tie = halfComparison == 0 && division[1].signum() == 0;
        if (tie ? mantissa.testBit(0) : halfComparison >= 0)
            mantissa = mantissa.add(BigInteger.ONE);
        if (mantissa.bitLength() + excessBits - shift > MAX_EXPONENT) return INFINITE;
        var rounded = scaleByPowerOfTwo(mantissa, excessBits - shift);
        return new LongDouble(exact.signum() < 0 ? rounded.negate() : rounded);
    }

    /// Returns the exact product of an integer and a power of two.
    private static BigDecimal scaleByPowerOfTwo(BigInteger number, int power) {
        if (power >= 0) return new BigDecimal(number.shiftLeft(power));
        return new BigDecimal(number.multiply(FIVE.pow(-power)), -power);
    }
}
