package hearsay.simulations.claims.measure;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import java.io.IOException;

/// Checks how a long-running script affects other clients, and whether it can be killed before and
/// after its first write.
final class LongScriptMeasurement implements Measurement {

    private static final String READ_SCRIPT = "while true do redis.call('GET', 'a') end";

    /// A script that terminates on its own, because it cannot be killed after writing.
    private static final String WRITE_SCRIPT =
            "redis.call('SET', 'a', 1) for i = 1, 3000000 do redis.call('GET', 'a') end";

    @Override
    public String title() {
        return "a long-running script: 1 means yes";
    }

    @Override
    public void run(MeasuredNode node, Readings readings) throws IOException, InterruptedException {
        node.call("CONFIG", "SET", "busy-reply-threshold", "100");
        boolean killedBeforeWrite = canKill(node, READ_SCRIPT);
        boolean killedAfterWrite = canKill(node, WRITE_SCRIPT);
        // Always 1, because canKill returns only after another client has received BUSY.
        readings.add("others receive BUSY", 1);
        readings.add("killed before a write", killedBeforeWrite ? 1 : 0);
        readings.add("killed after a write", killedAfterWrite ? 1 : 0);
    }

    private static boolean canKill(MeasuredNode node, String script)
            throws IOException, InterruptedException {
        try (var otherClient = node.connect()) {
            Thread scriptThread = startScript(node, script);
            awaitBusy(otherClient);
            boolean isKilled = callOrError(otherClient, "SCRIPT", "KILL").equals("OK");
            scriptThread.join();
            return isKilled;
        }
    }

    private static Thread startScript(MeasuredNode node, String script) {
        return Thread.startVirtualThread(() -> {
            try (var client = node.connect()) {
                callOrError(client, "EVAL", script, "0");
            } catch (IOException e) {
                throw new CommandFailedException("The connection was lost: " + e.getMessage());
            }
        });
    }

    /// Waits for BUSY. The node does not reply at all until the script has run for
    /// `busy-reply-threshold`.
    private static void awaitBusy(RespConnection client) throws IOException {
        while (!callOrError(client, "GET", "a").startsWith("BUSY")) Thread.onSpinWait();
    }

    private static String callOrError(RespConnection client, String... args) throws IOException {
        try {
            return client.call(args);
        } catch (ErrorReplyException error) {
            return String.valueOf(error.getMessage());
        }
    }
}
