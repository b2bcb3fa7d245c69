package hearsay.simulations.launcher.workers;

import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import hearsay.simulations.simulator.experiment.runner.SealedTypesModule;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/// The child process of a [ChildProcessSimulator]. It reads a [CampaignSpec] and then requests from
/// standard input, as JSON, and exits at the end of input, so it never outlives its agent.
@Command(name = SeedsCommand.NAME, hidden = true)
public final class SeedsCommand implements Callable<Integer> {

    static final String NAME = "seeds";

    record Request(long id, List<Long> seeds, @Nullable String probeText) {}

    sealed interface Reply {}

    record Started(int threads) implements Reply {}

    record Finished(long id, List<SeedResult> results) implements Reply {}

    record Failed(String reason) implements Reply {}

    /// Holds the mapper, which must not be created whenever the command line is parsed.
    static final class Json {

        static final ObjectMapper MAPPER =
                JsonMapper.builder()
                        .addModules(new Jdk8Module(), new SealedTypesModule())
                        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                        .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
                        .build();

        private Json() {}
    }

    private final OutputStream replies = System.out;

    @Override
    public Integer call() throws IOException {
        // Keep other output out of the replies.
        System.setOut(System.err);
        var input = Json.MAPPER.createParser(System.in);
        try (var simulator = new InProcessSimulator(input.readValueAs(CampaignSpec.class))) {
            reply(new Started(simulator.threads().toCompletableFuture().join()));
            while (input.nextToken() != null) {
                var request = input.readValueAs(Request.class);
                var _ =
                        simulator
                                .run(request.seeds, request.probeText)
                                .<Reply>thenApply(results -> new Finished(request.id, results))
                                .exceptionally(error -> new Failed("" + error.getCause()))
                                .thenAccept(this::reply);
            }
        } catch (InvalidScenarioException e) {
            reply(new Failed(e.text()));
        }
        return 0;
    }

    private synchronized void reply(Reply reply) {
        try {
            Json.MAPPER.writerFor(Reply.class).writeValue(replies, reply);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
