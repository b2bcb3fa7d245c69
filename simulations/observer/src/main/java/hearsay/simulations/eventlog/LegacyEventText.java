package hearsay.simulations.eventlog;

/// The released wording of events that have since been reworded. The hash of a run covers the text
/// of its events, so [EventLogDigest] translates that text back, and every seed keeps its hash.
final class LegacyEventText {

    private LegacyEventText() {}

    static String of(EventLogEntry entry) {
        String text = entry.text();
        return switch (entry.type()) {
            case WorldEvent.PAUSE, WorldEvent.WORKER_PAUSES, "hears-offset" ->
                    text.replace("is paused", "stands still");
            case WorldEvent.RESUME, WorldEvent.WORKER_RESUMES ->
                    text.replace("is resumed", "goes on");
            case WorldEvent.POWER_CUT -> text.replace("loses power", "goes dark");
            case WorldEvent.FAULT -> text.replace("is sent SIGTERM", "is asked to end (SIGTERM)");
            case WorldEvent.PARTITION, WorldEvent.HEAL ->
                    text.replaceFirst("messages from (.*) are dropped", "what $1 say is lost")
                            .replaceFirst(
                                    "messages to (.*) are dropped",
                                    "what others say to $1 is lost");
            case "ignores-fail" -> text.replace("which reports that", "which says that");
            case "sets-epoch" ->
                    text.replace("sets its config epoch to", "is told to take config epoch");
            case "resets-epoch" ->
                    text.replace(
                            "resets its config epoch to 0",
                            "is told to begin again with config epoch 0");
            case "closes-slot" ->
                    text.replaceFirst(
                            "marks slot (.*) as stable", "is told that slot $1 stays where it is");
            case "assigns-slot" ->
                    text.replaceFirst("assigns slot (.*) to ", "is told that slot $1 belongs to ");
            case "sends-update" ->
                    text.replaceFirst("sends (.*) the slots of ", "tells $1 what belongs to ");
            case WorldEvent.EXITED ->
                    text.replace("the process was shut down", "the process ended by order");
            case WorldEvent.FATAL_ERROR ->
                    text.replaceFirst("^the process exited with", "the process ended itself with");
            default -> text;
        };
    }
}
