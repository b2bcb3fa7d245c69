package hearsay.simulations.simulator.world;

import hearsay.rules.ProtocolRules;
import hearsay.simulations.simulator.world.scheduler.SocketGuard;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// A user's implementation of [ProtocolRules].
///
/// @param overrides the names of the rules that it changes, sorted
public record RulesClass(Class<? extends ProtocolRules> type, List<String> overrides) {

    /// Loads a class with the thread's context class loader, and checks that it can be used.
    ///
    /// @throws IllegalArgumentException if it cannot
    static RulesClass load(String name) {
        try {
            Class<?> type = find(name);
            if (!ProtocolRules.class.isAssignableFrom(type))
                throw new IllegalArgumentException(
                        "%s does not implement %s".formatted(name, ProtocolRules.class.getName()));
            var loaded = new RulesClass(type.asSubclass(ProtocolRules.class), overridesOf(type));
            var _ = loaded.instantiate();
            return loaded;
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(
                    "there is no class '%s'; expected redis, or a class on the class path. Only Experiment, and sim, replay, search and check protocol with --class-path, can run such a class"
                            .formatted(name),
                    e);
        } catch (LinkageError | SocketGuard.RealSocketError e) {
            throw new IllegalArgumentException(
                    "%s cannot be loaded: %s".formatted(name, causeOf(e)), e);
        }
    }

    /// Also accepts `Outer.Nested`, because a shell would expand the `$` of the binary name.
    private static Class<?> find(String name) throws ClassNotFoundException {
        try {
            return Class.forName(name, false, Thread.currentThread().getContextClassLoader());
        } catch (ClassNotFoundException e) {
            int dot = name.lastIndexOf('.');
            if (dot < 0) throw e;
            return find(name.substring(0, dot) + '$' + name.substring(dot + 1));
        }
    }

    private static List<String> overridesOf(Class<?> type) {
        List<String> names =
                Stream.of(type.getMethods())
                        .filter(method -> method.getDeclaringClass() != ProtocolRules.class)
                        .filter(method ->
                                Stream.of(ProtocolRules.class.getMethods())
                                        .anyMatch(rule -> haveSameSignature(rule, method)))
                        .map(Method::getName)
                        .sorted()
                        .toList();
        // Without @Override, a method with wrong parameters compiles and is never called.
        for (Method method : userMethodsOf(type))
            if (!Modifier.isPrivate(method.getModifiers())
                    && isRuleName(method.getName())
                    && !names.contains(method.getName()))
                throw new IllegalArgumentException(
                        "%s.%s would never be consulted, because its parameters differ from the rule's; add @Override"
                                .formatted(type.getName(), method.getName()));
        if (names.isEmpty())
            throw new IllegalArgumentException(
                    "%s would never be consulted; expected it to override a method of ProtocolRules"
                            .formatted(type.getName()));
        return names;
    }

    /// Returns the methods that a type declares or inherits, except those of [ProtocolRules].
    private static List<Method> userMethodsOf(Class<?> type) {
        if (type == ProtocolRules.class) return List.of();
        var methods = new ArrayList<>(List.of(type.getDeclaredMethods()));
        Class<?> superclass = type.getSuperclass();
        if (superclass != null) methods.addAll(userMethodsOf(superclass));
        for (Class<?> parent : type.getInterfaces()) methods.addAll(userMethodsOf(parent));
        return methods;
    }

    private static boolean isRuleName(String name) {
        return Stream.of(ProtocolRules.class.getMethods())
                .map(Method::getName)
                .anyMatch(name::equals);
    }

    private static boolean haveSameSignature(Method first, Method second) {
        return first.getName().equals(second.getName())
                && List.of(first.getParameterTypes()).equals(List.of(second.getParameterTypes()));
    }

    public String name() {
        return type.getName();
    }

    /// @throws IllegalArgumentException if the constructor is missing or throws
    ProtocolRules instantiate() {
        try {
            var constructor = type.getDeclaredConstructor();
            constructor.trySetAccessible();
            return constructor.newInstance();
        } catch (NoSuchMethodException | InstantiationException e) {
            throw new IllegalArgumentException(
                    "%s cannot be created; expected a top-level or static class that is not abstract and has a constructor without parameters"
                            .formatted(name()),
                    e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    "%s cannot be created: %s".formatted(name(), causeOf(e)), e);
        }
    }

    static Throwable causeOf(Throwable wrapper) {
        return Objects.requireNonNullElse(wrapper.getCause(), wrapper);
    }
}
