package hearsay.simulations.simulator.load.workload;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Settings;
import hearsay.simulations.faults.fault.ArgumentChecks;
import hearsay.simulations.simulator.world.scheduler.SocketGuard;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// Code that a number of workers run, each in its own process.
///
/// @param kind the name in a scenario: a pattern such as `lock`, or `class` for a user's class
/// @param code a class with a public constructor that takes [Settings] or no arguments
/// @param settings the settings from the scenario
/// @param workerCount the number of workers
/// @param pause the pause between a worker's rounds, jittered by ±50%
/// @param timeout the timeout of a request, including all retries
/// @param start the start time, relative to the start of the scenario
/// @param end the end time, relative to the start of the scenario; a round in progress is completed
/// @param connection the behaviour of the client library
public record Program(
        String kind,
        Code code,
        SortedMap<String, String> settings,
        int workerCount,
        Duration pause,
        Duration timeout,
        Duration start,
        Duration end,
        ConnectionOptions connection) {

    /// The class that the workers instantiate.
    public sealed interface Code {
        String className();
    }

    /// A class that uses Hearsay's client.
    public record Loaded(Class<? extends Demonstration> type) implements Code {
        @Override
        public String className() {
            return type.getName();
        }
    }

    /// A class that brings its own client, and is loaded only inside a [Sandbox].
    public record Sandboxed(String className, Sandbox.Factory sandboxes) implements Code {}

    /// Maximum number of workers. Scheduling more threads would take too long.
    private static final int MAX_WORKERS = 200;

    public Program {
        settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
        if (workerCount < 1 || workerCount > MAX_WORKERS)
            throw new IllegalArgumentException("from 1 to %s workers".formatted(MAX_WORKERS));
        ArgumentChecks.requirePositive("the pause between two rounds", pause);
        if (timeout.toMillis() < 1)
            throw new IllegalArgumentException("a client's timeout must be at least 1ms");
        ArgumentChecks.requireNonNegative("a workload's start time", start);
        if (end.compareTo(start) <= 0)
            throw new IllegalArgumentException("a workload must end after it starts");
    }

    /// Returns the pause before a worker's next round.
    Duration nextPause(RandomGenerator rng) {
        return Duration.ofNanos((long) (pause.toNanos() * (0.5 + rng.nextDouble())));
    }

    /// Instantiates [Loaded] code for one worker.
    ///
    /// @throws IllegalArgumentException if the class cannot be instantiated with these settings
    public Demonstration instantiate() {
        return SocketGuard.run(() -> instantiate(((Loaded) code).type()));
    }

    Demonstration instantiate(Class<?> type) {
        if (!Demonstration.class.isAssignableFrom(type))
            throw new IllegalArgumentException(
                    "%s does not implement %s"
                            .formatted(type.getName(), Demonstration.class.getName()));
        var parsedSettings = new Settings(settings);
        Demonstration instance = construct(type.asSubclass(Demonstration.class), parsedSettings);
        parsedSettings.refuseOthers();
        return instance;
    }

    private static Demonstration construct(
            Class<? extends Demonstration> type, Settings parsedSettings) {
        try {
            for (Constructor<?> constructor : type.getConstructors())
                if (constructor.getParameterCount() == 1
                        && constructor.getParameterTypes()[0] == Settings.class)
                    return type.cast(constructor.newInstance(parsedSettings));
            return type.getConstructor().newInstance();
        } catch (NoSuchMethodException | IllegalAccessException | InstantiationException e) {
            throw new IllegalArgumentException(
                    "%s is not a public class with a public constructor that takes no arguments or Settings"
                            .formatted(type.getName()),
                    e);
        } catch (InvocationTargetException invocationError) {
            var cause = Objects.requireNonNullElse(invocationError.getCause(), invocationError);
            throw new IllegalArgumentException(
                    Objects.requireNonNullElse(cause.getMessage(), cause.toString()), cause);
        }
    }
}
