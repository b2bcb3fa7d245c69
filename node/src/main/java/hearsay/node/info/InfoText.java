package hearsay.node.info;

import static java.lang.Double.doubleToRawLongBits;
import static java.lang.Double.longBitsToDouble;

import hearsay.node.resp.FieldText;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;

/// Builds the `name:value` lines of an INFO reply.
public final class InfoText {

    private static final String UNITS = "KMGTP";

    private final FieldText text = new FieldText(":", "\r\n");
    private final Map<String, LongSupplier> gauges;

    InfoText(Map<String, LongSupplier> gauges) {
        this.gauges = gauges;
    }

    /// Returns the current lines of a section, in UTF-8.
    byte[] render(InfoSection section) {
        text.clear();
        section.write(this);
        return text.toBytes();
    }

    public void line(String name, String value) {
        text.add(name, value);
    }

    public void line(String name, long value) {
        text.add(name, value);
    }

    /// Writes a boolean as 1 or 0.
    public void line(String name, boolean value) {
        line(name, value ? 1 : 0);
    }

    /// Writes a number with two decimal places.
    public void decimal(String name, double value) {
        text.add(name, doubleToRawLongBits(value), bits -> decimal(longBitsToDouble(bits)));
    }

    public void percent(String name, double value) {
        text.add(name, doubleToRawLongBits(value), bits -> decimal(longBitsToDouble(bits)) + "%");
    }

    /// Writes microseconds as seconds.
    public void seconds(String name, long micros) {
        text.add(name, micros, value -> formatScaled(value, 1_000_000));
    }

    /// Writes a memory size in bytes and in human-readable form: `used_memory:2048`
    /// `used_memory_human:2.00K`.
    public void memory(String name, long bytes) {
        line(name, bytes);
        text.add(name.concat("_human"), bytes, InfoText::formatBytes);
    }

    /// Writes a metric registered with [InfoSections#registerGauge]. Writes 0 if none is
    /// registered, because the feature that it measures does not exist here.
    public void gauge(String name) {
        var supplier = gauges.get(name);
        line(name, supplier == null ? 0 : supplier.getAsLong());
    }

    /// Writes a metric only if it is registered.
    public void gaugeIfRegistered(String name) {
        if (gauges.containsKey(name)) gauge(name);
    }

    public void gauges(String... names) {
        for (var name : names) gauge(name);
    }

    /// Formats a size in the largest unit that gives a value of at least one.
    public static String formatBytes(long bytes) {
        if (bytes < 1024) return bytes + "B";
        double value = bytes;
        int unit = -1;
        for (; value >= 1024 && unit < UNITS.length() - 1; unit++) value /= 1024;
        return decimal(value) + UNITS.charAt(unit);
    }

    private static String decimal(double value) {
        return formatDecimal(value, 2);
    }

    /// Formats a number like `%.2f`, with one to six decimal places. [String#format] costs as much
    /// as dozens of other lines, so it gets only the unusual values and those near a rounding tie.
    public static String formatDecimal(double value, int places) {
        long scale = 1;
        for (int i = 0; i < places; i++) scale *= 10;
        double scaled = value * scale;
        long rounded = Math.round(scaled);
        boolean isInRange = Double.compare(scaled, 0.0) >= 0 && scaled < 1e11;
        if (isInRange && Math.abs(scaled - rounded) < 0.499) return formatScaled(rounded, scale);
        return String.format(Locale.ROOT, "%." + places + "f", value);
    }

    /// Formats `units / scale`, where `scale` is a power of ten.
    private static String formatScaled(long units, long scale) {
        // Adding the scale keeps the leading zeros of the fraction.
        return units / scale + "." + Long.toString(scale + units % scale).substring(1);
    }
}
