package hearsay.simulations.serve;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.serve.http.ApiServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay serve`: runs the HTTP API until its parent exits.
@Command(
        name = "serve",
        mixinStandardHelpOptions = true,
        description = {
            "Serves an HTTP API on 127.0.0.1 with which tests in any language start Redis nodes,"
                    + " inject faults and query the command log. Prints one JSON line with its url and"
                    + " token when it is ready, and exits when its parent does. GET /openapi.json"
                    + " describes the API."
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} serve --port 8400"})
public final class ServeCommand implements Callable<Integer> {

    /// The script's own parent, which may have exited by the time this JVM has started.
    private static final String PARENT_PROPERTY = "hearsay.parent";

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The API's port (default: a free one).")
    private int port;

    @Option(
            names = "--parent",
            paramLabel = "PID",
            description =
                    "Exits when this process does (default: the one that started it; 0 for none).")
    private Optional<Long> parent = Optional.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (port < 0 || port > 65_535)
            throw CommandFailedException.usage(
                    "--port must be from 1 to 65535, or 0 for a free one, but was " + port + ".");
        long parentPid = parent.orElseGet(ServeCommand::defaultParent);
        var watcher = parentPid == 0 ? null : new ParentWatcher(parentPid);
        if (watcher != null && watcher.hasExited())
            throw CommandFailedException.usage(
                    "The parent must be a running process, but there is none with the ID %s. Name another one with --parent."
                            .formatted(parentPid));

        FaultRegistry.prepareParsers();
        // The groups are not closed. Threads and ports end with the process, and real servers have
        // a shutdown hook.
        try (var server = new ApiServer(port, new Api(new GroupRegistry()).endpoints())) {
            PrintWriter out = spec.commandLine().getOut();
            out.println(
                    new JsonObject()
                            .put("url", server.url())
                            .put("token", server.token())
                            .put("pid", ProcessHandle.current().pid()));
            out.flush();
            if (watcher == null) Thread.currentThread().join();
            else watcher.awaitExit();
        }
        return 0;
    }

    /// Returns 0 if this is the first process of a container.
    private static long defaultParent() {
        return Long.getLong(
                PARENT_PROPERTY,
                ProcessHandle.current().parent().map(ProcessHandle::pid).orElse(0L));
    }
}
