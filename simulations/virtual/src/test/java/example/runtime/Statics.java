package example.runtime;

import hearsay.simulations.virtual.jvm.Sandbox;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicInteger;

@SuppressWarnings({
    "ImmutableEnumChecker",
    "ClassInitializationDeadlock",
    "InterfaceWithOnlyStatics"
})
public final class Statics {

    private static final List<String> ORDER = new ArrayList<>();

    private static int withoutInitializer;
    private static long withInitializer = 7;

    private Statics() {}

    interface Constants {
        AtomicInteger COUNTER = new AtomicInteger();
    }

    enum Singleton {
        PLAIN,
        WITH_BODY {
            private int own;

            @Override
            int next() {
                return ++own * super.next();
            }
        };

        final Singleton self = this;
        private int calls;

        int next() {
            return ++calls;
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Choice {
        Singleton value();
    }

    public static Object startFromScratch(Sandbox sandbox) {
        return Arrays.asList(
                ++withoutInitializer,
                Constants.COUNTER.incrementAndGet(),
                Singleton.PLAIN.next(),
                Enum.valueOf(Singleton.class, "WITH_BODY").next(),
                ++withInitializer,
                System.setProperty("example.runtime.flag", "set"));
    }

    public static Object jvmDefaultsAreRestored(Sandbox sandbox) {
        var zone = TimeZone.getTimeZone("Antarctica/Troll");
        var locale = Locale.of("kl");
        var isLeftOver =
                List.of(TimeZone.getDefault().equals(zone), Locale.getDefault().equals(locale));
        TimeZone.setDefault(zone);
        Locale.setDefault(locale);
        return isLeftOver;
    }

    @Choice(Singleton.WITH_BODY)
    public static Object enumConstantsKeepTheirIdentity(Sandbox sandbox) throws Exception {
        var method = Statics.class.getMethod("enumConstantsKeepTheirIdentity", Sandbox.class);
        return List.of(
                method.getAnnotation(Choice.class).value() == Singleton.WITH_BODY,
                Singleton.valueOf("PLAIN") == Singleton.PLAIN,
                Singleton.PLAIN.self == Singleton.PLAIN);
    }

    static class Base {
        static {
            ORDER.add("Base");
        }
    }

    static final class Derived extends Base {
        static {
            ORDER.add("Derived");
        }
    }

    interface Reflected {
        Object FIELD = ORDER.add("Reflected");
    }

    static final class Named {
        static {
            ORDER.add("Named");
        }
    }

    public static Object initializeInTheUsualOrder(Sandbox sandbox) throws Exception {
        ORDER.add("start");
        var _ = new Derived();
        if (Reflected.class.getField("FIELD").get(null) == null) ORDER.add("null");
        Class.forName(Named.class.getName());
        return ORDER;
    }

    static final class Slow {
        static final String STATE = load();

        private static String load() {
            Threads.pause(2);
            return "ready";
        }
    }

    public static Object initializerMayBlock(Sandbox sandbox) throws Exception {
        var seen = new ArrayList<String>();
        Sandbox.Action read = () -> seen.add(Slow.STATE);
        long seconds = sandbox.secondsOf(() -> Threads.inParallel(read, read));
        return seen + " after " + seconds + " s";
    }

    static final class Broken {
        static final int VALUE = Integer.parseInt("none");
    }

    public static Object failureIsRemembered(Sandbox sandbox) {
        var errors = new ArrayList<Object>();
        for (int i = 0; i < 2; i++) {
            try {
                errors.add(Broken.VALUE);
            } catch (LinkageError e) {
                errors.add(e.getClass().getSimpleName());
            }
        }
        return errors;
    }

    public static Object weakReferencesAreNotCleared(Sandbox sandbox) {
        var reference = new WeakReference<>(new Object());
        System.gc();
        return reference.get() != null;
    }
}
