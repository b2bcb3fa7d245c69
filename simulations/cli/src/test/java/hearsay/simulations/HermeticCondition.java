package hearsay.simulations;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// An ArchUnit condition: no call path from the class starts a process, sleeps or opens a socket.
///
/// The search follows calls, method references and static initializers through test and main code.
/// It also enters superclasses, JUnit extensions and anonymous classes. It does not follow
/// reflection, or a call of an interface to its named implementations.
final class HermeticCondition extends ArchCondition<JavaClass> {

    private static final Pattern FORBIDDEN =
            Pattern.compile(
                    String.join(
                            "|",
                            "java.lang.(ProcessBuilder.<init>|Runtime.exec|Thread.sleep)",
                            "java.util.concurrent.(TimeUnit.sleep|locks.LockSupport.parkNanos)",
                            "java.net.(Server|Datagram)?Socket.<init>",
                            "java.nio.channels.\\w*(Socket|Datagram)Channel.open",
                            "javax.net.*Factory.create(Server)?Socket",
                            "java.net.http.HttpClient.*",
                            "com.sun.net.httpserver.HttpServer.create",
                            "(io.netty.bootstrap|redis.clients|io.lettuce|org.redisson|org.openqa)\\..*",
                            "org.awaitility.*",
                            "hearsay.tiers.ExternalTools.*",
                            // The test kit starts its nodes by reflection.
                            "hearsay.simulations.testkit.hosting.HostingLoader.*"));

    /// Methods, constructors and initializers from which an earlier search reached no forbidden
    /// call.
    private final Set<JavaCodeUnit> cleanCodeUnits = new HashSet<>();

    HermeticCondition() {
        super("start no process, not sleep, and open no socket");
    }

    @Override
    public void check(JavaClass test, ConditionEvents events) {
        var search = new CallGraphSearch();
        search.addRoots(test);
        boolean isClean = true;
        while (!search.queue.isEmpty()) {
            JavaCodeUnit code = search.queue.remove();
            for (JavaAccess<?> access : code.getAccessesFromSelf()) {
                String target = access.getTargetOwner().getName() + "." + access.getName();
                if (FORBIDDEN.matcher(target).matches()) {
                    isClean = false;
                    events.add(
                            SimpleConditionEvent.violated(
                                    test, search.pathTo(code) + " -> " + target));
                } else {
                    search.follow(access, code);
                }
            }
        }
        if (isClean) cleanCodeUnits.addAll(search.callers.keySet());
    }

    /// A breadth-first search of the call graph.
    private final class CallGraphSearch {

        private final Deque<JavaCodeUnit> queue = new ArrayDeque<>();

        /// The caller of each method that was reached. A root is its own caller.
        private final Map<JavaCodeUnit, JavaCodeUnit> callers = new HashMap<>();

        void addRoots(JavaClass type) {
            for (JavaClass ancestor : type.getClassHierarchy())
                ancestor.getCodeUnits().forEach(code -> add(code, code));
            addExtensions(type);
        }

        /// Adds the classes referenced by annotations such as `@ExtendWith`, including those on our
        /// own meta-annotations.
        private void addExtensions(JavaClass annotated) {
            for (var annotation : annotated.getAnnotations()) {
                if (annotation.getRawType().getName().startsWith("hearsay."))
                    addExtensions(annotation.getRawType());
                if (annotation.get("value").orElse("") instanceof JavaClass[] extensions) {
                    for (JavaClass extension : extensions) addRoots(extension);
                }
            }
        }

        void follow(JavaAccess<?> access, JavaCodeUnit caller) {
            JavaClass owner = access.getTargetOwner();
            owner.getStaticInitializer().ifPresent(code -> add(code, caller));
            if (owner.isAnonymousClass()) owner.getCodeUnits().forEach(code -> add(code, caller));
            if (access.getTarget() instanceof CodeUnitAccessTarget target)
                target.resolveMember().ifPresent(code -> add(code, caller));
        }

        private void add(JavaCodeUnit code, JavaCodeUnit caller) {
            if (!cleanCodeUnits.contains(code) && callers.putIfAbsent(code, caller) == null)
                queue.add(code);
        }

        String pathTo(JavaCodeUnit code) {
            String name = code.getOwner().getSimpleName() + "." + code.getName();
            JavaCodeUnit caller = callers.get(code);
            return caller.equals(code) ? name : pathTo(caller) + " -> " + name;
        }
    }
}
