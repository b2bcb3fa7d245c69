package hearsay.simulations.simulator.load.usercode;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.simulator.world.scheduler.StuckWorkerDetector;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Makes user classes available to scenarios.
public final class UserClasses {

    private static final int STUCK_WORKER_TIMEOUT_SECONDS = 30;
    private static final AtomicBoolean WATCHDOG_STARTED = new AtomicBoolean();

    private UserClasses() {}

    /// Makes the classes visible to scenarios parsed from now on by this thread and the threads
    /// that it starts.
    ///
    /// @param classPath directories and jars, separated by the system's path separator
    /// @throws InvalidScenarioException if one of them does not exist
    public static void install(String classPath) {
        List<URL> urls = new ArrayList<>();
        List<InvalidScenarioException.Problem> errors = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator)) {
            Path path = Path.of(entry);
            if (Files.exists(path)) urls.add(toUrl(path));
            else
                errors.add(
                        new InvalidScenarioException.Problem(
                                "--class-path", 0, "there is no " + entry));
        }
        if (!errors.isEmpty()) throw new InvalidScenarioException(errors);
        var loader =
                new UserClassLoader(urls.toArray(URL[]::new), UserClasses.class.getClassLoader());
        Thread.currentThread().setContextClassLoader(loader);
        if (WATCHDOG_STARTED.compareAndSet(false, true)) startWatchdog();
    }

    /// A thread in an endless loop cannot be stopped, so the process has to exit.
    private static void startWatchdog() {
        var detector = new StuckWorkerDetector(STUCK_WORKER_TIMEOUT_SECONDS);
        Runnable check =
                () ->
                        detector.poll()
                                .ifPresent(blocked -> {
                                    System.err.println(blocked.getMessage());
                                    Runtime.getRuntime().exit(CommandFailedException.INVALID_FILE);
                                });
        var _ =
                Executors.newSingleThreadScheduledExecutor(
                                Thread.ofPlatform().name("watchdog").daemon().factory())
                        .scheduleWithFixedDelay(check, 1, 1, TimeUnit.SECONDS);
    }

    private static URL toUrl(Path path) {
        try {
            return path.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }
}
