package hearsay.simulations.serve;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.serve.http.ApiException;
import hearsay.simulations.serve.http.Fields;
import hearsay.simulations.testkit.hosting.FaultWatch;
import hearsay.simulations.testkit.hosting.TestDoubt;
import hearsay.simulations.testkit.hosting.TestDoubt.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The doubts and warnings about the test of a group, except those that its request accepts.
final class DoubtReport {

    /// @param fault null if the doubt is not about one fault
    private record Entry(TestDoubt doubt, @Nullable InjectedFault fault) {}

    private final List<Entry> entries = new ArrayList<>();

    /// @throws ApiException if a field of the request is invalid or unknown
    DoubtReport(ServedGroup group, Fields fields) {
        List<Kind> accepted =
                fields.text("accept").stream()
                        .flatMap(names -> Stream.of(names.split(",", -1)))
                        .map(name -> ApiException.validate("accept", () -> Kind.parse(name)))
                        .toList();
        // Every response has the address, so only the caller knows whether a client has got it.
        boolean isAddressGiven = fields.flag("addressGiven", true);
        fields.rejectUnknown();
        collect(group, isAddressGiven);
        entries.removeIf(entry -> accepted.contains(entry.doubt().kind()));
    }

    private void collect(ServedGroup group, boolean isAddressGiven) {
        var source = (FaultWatch.Source) group.nodes();
        boolean needsApplication = source.needsApplication(isAddressGiven);
        for (TestDoubt doubt : source.doubts(needsApplication)) entries.add(new Entry(doubt, null));
        if (group.spec().ignoresModule())
            entries.add(
                    new Entry(
                            Kind.IGNORED_MODULE.because(
                                    "Hearsay's nodes ignore loadmodule. Use a real server for modules."),
                            null));
        if (!needsApplication) return;
        for (InjectedFault fault : group.nemesis().faults())
            fault.doubt().ifPresent(doubt -> entries.add(new Entry(doubt, fault)));
    }

    /// Adds the members `doubts` and `warnings` to a response, and returns it.
    JsonObject addTo(JsonObject response) {
        return response.put("doubts", toJson(false)).put("warnings", toJson(true));
    }

    private List<JsonObject> toJson(boolean isWarning) {
        return entries.stream()
                .filter(entry -> entry.doubt().isWarning() == isWarning)
                .map(DoubtReport::toJson)
                .toList();
    }

    private static JsonObject toJson(Entry entry) {
        Kind kind = entry.doubt().kind();
        InjectedFault fault = entry.fault();
        var json =
                new JsonObject()
                        .put("about", fault == null ? subjectOf(kind) : "fault")
                        .put("fault", fault == null ? null : fault.id())
                        .put("text", entry.doubt().text())
                        .put("name", kind.keyword())
                        .put(
                                "hint",
                                "If that is intended, add accept=%s to the query."
                                        .formatted(kind.keyword()));
        return fault == null ? json : json.put("followsLastCommand", fault.followsLastCommand());
    }

    private static String subjectOf(Kind kind) {
        return switch (kind) {
            case UNKNOWN_COMMAND, ZERO_COUNT, SCRIPT_COUNT -> "command";
            default -> "group";
        };
    }
}
