package hearsay.simulations.launcher.workers;

import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.launcher.workers.SeedsCommand.Json;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Runs seeds in a child process, see [SeedsCommand]. The agent stays small, and a simulation that
/// exhausts its heap cannot delay the agent's heartbeats.
public final class ChildProcessSimulator implements Simulator {

    /// The system property in which the launcher script passes the options for simulator JVMs.
    private static final String JVM_OPTIONS_PROPERTY = "hearsay.simulator";

    private final Process process;
    private final CompletableFuture<Integer> threads = new CompletableFuture<>();
    private final Map<Long, CompletableFuture<List<SeedResult>>> pending = new HashMap<>();
    private long lastId;

    public ChildProcessSimulator(CampaignSpec spec) {
        List<String> command = new ArrayList<>(List.of(LocalSystem.javaExecutable()));
        for (String option : System.getProperty(JVM_OPTIONS_PROPERTY, "").split("\t", -1))
            if (!option.isEmpty()) command.add(option);
        command.addAll(List.of("-cp", System.getProperty("java.class.path", "")));
        command.addAll(List.of(ProgramName.MAIN_CLASS, SeedsCommand.NAME));
        try {
            process =
                    new ProcessBuilder(command)
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofPlatform().daemon().name("simulator-replies").start(() -> readReplies(spec));
    }

    private void readReplies(CampaignSpec spec) {
        try {
            Json.MAPPER.writeValue(process.getOutputStream(), spec);
            var replies = Json.MAPPER.createParser(process.getInputStream());
            while (replies.nextToken() != null) {
                switch (replies.readValueAs(SeedsCommand.Reply.class)) {
                    case SeedsCommand.Started(int count) -> threads.complete(count);
                    case SeedsCommand.Finished(long id, var results) -> finish(id, results);
                    case SeedsCommand.Failed(var reason) -> throw new IOException(reason);
                }
            }
            fail(new IOException("its simulator process has exited"));
        } catch (IOException e) {
            fail(e);
        }
    }

    @Override
    public CompletionStage<Integer> threads() {
        return threads;
    }

    @Override
    public synchronized CompletionStage<List<SeedResult>> run(
            List<Long> seeds, @Nullable String probeText) {
        var results = new CompletableFuture<List<SeedResult>>();
        pending.put(++lastId, results);
        try {
            Json.MAPPER.writeValue(
                    process.getOutputStream(), new SeedsCommand.Request(lastId, seeds, probeText));
        } catch (IOException e) {
            fail(e);
        }
        return results;
    }

    private synchronized void finish(long id, List<SeedResult> results) {
        var request = pending.remove(id);
        if (request != null) request.complete(results);
    }

    private synchronized void fail(IOException cause) {
        close();
        threads.completeExceptionally(cause);
        pending.values().forEach(request -> request.completeExceptionally(cause));
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
