package hearsay.simulations.virtual.jvm.thread;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.Locale;
import java.util.Properties;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/// A snapshot of the JVM-wide settings that an application may change. Restoring it keeps one seed
/// from affecting the next, even if it was stopped before its own cleanup.
final class JvmDefaults {

    // First, because reading it for the first time sets a system property.
    private final TimeZone timeZone = TimeZone.getDefault();
    private final Properties properties = (Properties) System.getProperties().clone();
    private final Locale locale = Locale.getDefault();
    private final Locale displayLocale = Locale.getDefault(Locale.Category.DISPLAY);
    private final Locale formatLocale = Locale.getDefault(Locale.Category.FORMAT);
    private final InputStream in = System.in;
    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private final Thread.@Nullable UncaughtExceptionHandler handler =
            Thread.getDefaultUncaughtExceptionHandler();

    @SuppressWarnings("ReferenceEquality")
    boolean isHandlerChanged() {
        return Thread.getDefaultUncaughtExceptionHandler() != handler;
    }

    void restore() {
        TimeZone.setDefault(timeZone);
        System.getProperties().keySet().retainAll(properties.keySet());
        System.getProperties().putAll(properties);
        Locale.setDefault(locale);
        Locale.setDefault(Locale.Category.DISPLAY, displayLocale);
        Locale.setDefault(Locale.Category.FORMAT, formatLocale);
        System.setIn(in);
        System.setOut(out);
        System.setErr(err);
        Thread.setDefaultUncaughtExceptionHandler(handler);
    }
}
