package hearsay.simulations.simulator.world.preload;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// The exit status and the combined output of a short command.
record CommandResult(int status, String output) {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_OUTPUT_BYTES = 64 * 1024;

    /// Runs a command without input. It is killed if it takes too long or prints too much.
    static CommandResult of(ProcessBuilder command) throws IOException {
        Process process = command.redirectErrorStream(true).start();
        process.getOutputStream().close();
        var _ =
                process.onExit()
                        .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                        .exceptionally(_ -> process.destroyForcibly());
        try (InputStream output = process.getInputStream()) {
            byte[] bytes = output.readNBytes(MAX_OUTPUT_BYTES);
            if (bytes.length == MAX_OUTPUT_BYTES) process.destroyForcibly();
            return new CommandResult(process.onExit().join().exitValue(), new String(bytes, UTF_8));
        }
    }
}
