package hearsay.simulations.simulator.output.report;

import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Writes the requests of a run, from which its client metrics can be recounted.
final class RequestsCsv {

    static final String FILE = "requests.csv";

    private RequestsCsv() {}

    static void write(ServiceHistory service, ScenarioClock clock, Path directory)
            throws IOException {
        try (var out = new CsvFile(directory.resolve(FILE))) {
            out.writeRow(
                    List.of(
                            "client",
                            "key",
                            "kind",
                            "count",
                            "due",
                            "sent",
                            "end",
                            "deadline",
                            "error",
                            "fate"));
            for (Request request : service.requests()) out.writeRow(cellsOf(request, clock));
        }
    }

    private static List<String> cellsOf(Request request, ScenarioClock clock) {
        return List.of(
                Integer.toString(request.operation().client()),
                request.operation().key(),
                request.writes() ? "write" : "read",
                Long.toString(request.count()),
                Long.toString(clock.nanos(request.dueNanos())),
                request.wasSent() ? Long.toString(clock.nanos(request.sentNanos())) : "",
                request.wasSent() ? Long.toString(clock.nanos(request.endNanos())) : "",
                Long.toString(clock.nanos(request.deadlineNanos())),
                request.error(),
                request.succeeded() ? "succeeded" : "failed");
    }
}
