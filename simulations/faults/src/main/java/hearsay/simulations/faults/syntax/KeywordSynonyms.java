package hearsay.simulations.faults.syntax;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Common synonyms of scenario keywords, used to suggest corrections.
public final class KeywordSynonyms {

    /// @param keyword the scenario keyword
    /// @param synonyms its synonyms, without hyphens, as normalized by [#normalize]
    private record SynonymGroup(String keyword, List<String> synonyms) {}

    private static final List<SynonymGroup> SYNONYMS =
            List.of(
                    // Faults.
                    synonymsOf("crash", "die dies died dead death"),
                    synonymsOf("stop", "stops shutdown terminate sigterm end quit"),
                    synonymsOf("rolling-restart", "rolling upgrade rollingupgrade restartall"),
                    synonymsOf(
                            "crash",
                            "down exit fail failure oom sigkill killmaster killnode destroy"),
                    synonymsOf(
                            "power-cut",
                            "poweroff poweroutage powerloss powerfailure blackout outage"),
                    synonymsOf("restart", "reboot revive respawn launch"),
                    synonymsOf(
                            "pause", "freeze hang suspend sleep stall block gc sigstop stopworld"),
                    synonymsOf(
                            "heal",
                            "recover repair resume unpause continue reconnect fix mend restore"),
                    synonymsOf("clock-jump", "clock timejump clockskew skew ntp"),
                    synonymsOf("clock-drift", "drift"),
                    synonymsOf("isolate", "disconnect cut cutoff separate unplug networkpartition"),
                    synonymsOf("isolate", "netsplit offline detach"),
                    synonymsOf("halves", "split splitbrain half"),
                    synonymsOf("delay", "slow slowdown lag latency slownetwork slowness"),
                    synonymsOf("loss", "lose packetloss lossy droppackets"),
                    synonymsOf("duplication", "duplicate duplicates repeat"),
                    synonymsOf("reordering", "reorder shuffle"),
                    synonymsOf("bandwidth", "throttle limit bytes throughput"),
                    synonymsOf("drop", "dropmessages filter ignore"),
                    synonymsOf("reset-links", "reset rst closeconnections"),
                    synonymsOf("drop-reply", "losereply lostreply dropresponse"),
                    synonymsOf("error-reply", "failcommand replyerror"),
                    synonymsOf("silence", "silent blackhole"),
                    synonymsOf("full-disk", "diskfull nospace enospc"),
                    synonymsOf("slow-disk", "disk slowfsync slowio"),
                    synonymsOf("failed-sync", "eio badsync syncfails fsyncfails ioerror"),
                    synonymsOf("unreadable-file", "unreadable eacces permission hidefile"),
                    synonymsOf("lose-file", "delete deletefile remove corrupt"),
                    synonymsOf("failover", "promote switchover takeover handover"),
                    synonymsOf("reshard", "migrate move rebalance"),
                    synonymsOf("random", "chaos choose oneof"),
                    synonymsOf("send", "tell execute"),
                    synonymsOf("with-targets", "withaimed"),
                    // Times and durations.
                    synonymsOf("at", "when start begin time"),
                    synonymsOf("every", "each interval period repeat"),
                    synonymsOf("for", "duration during lasting lasts length"),
                    synonymsOf("until", "to end"),
                    synonymsOf("from", "since start"),
                    // Scenario sections.
                    synonymsOf("faults", "failures events chaos nemesis problems troubles"),
                    synonymsOf("workloads", "clients load traffic"),
                    synonymsOf("about", "description title name summary"),
                    synonymsOf("lasts", "duration length time for"),
                    synonymsOf("invariants", "checks assertions properties laws"),
                    synonymsOf("world", "cluster topology nodes"),
                    synonymsOf("parameters", "params variables settings"),
                    // World and workloads.
                    synonymsOf("masters", "primaries shards nodes leaders"),
                    synonymsOf("replicas", "slaves followers secondaries"),
                    synonymsOf("machines", "hosts servers boxes vms"),
                    synonymsOf("zones", "availabilityzones azs datacenters regions racks sites"),
                    synonymsOf("between-zones", "zones zonelatency wan"),
                    synonymsOf("node-timeout", "timeout clusternodetimeout"),
                    synonymsOf("first-port", "port ports"),
                    synonymsOf("redis-conf", "config conf directives redis"),
                    synonymsOf("count", "sentinels number"),
                    synonymsOf("down-after", "downaftermilliseconds timeout"),
                    synonymsOf("kind", "type"),
                    synonymsOf("clients", "threads connections users"),
                    synonymsOf("rate", "ops qps rps throughput persecond"),
                    synonymsOf("value-size", "size datasize bytes"),
                    synonymsOf("keys", "keyspace"));

    private KeywordSynonyms() {}

    /// Returns the known keyword that is a synonym of the given word.
    public static Optional<String> lookup(String word, Collection<String> known) {
        String normalized = normalize(word);
        for (String candidate : known)
            if (normalize(candidate).equals(normalized)) return Optional.of(candidate);
        return SYNONYMS.stream()
                .filter(group -> group.synonyms().contains(normalized))
                .map(SynonymGroup::keyword)
                .filter(known::contains)
                .findFirst();
    }

    /// Normalizes a word so that `clockJump`, `Clock_Jump` and `clock-jump` are equal.
    private static String normalize(String word) {
        return word.toLowerCase(Locale.ROOT).replaceAll("[-_ ]", "");
    }

    private static SynonymGroup synonymsOf(String keyword, String synonyms) {
        return new SynonymGroup(keyword, List.of(synonyms.split(" ")));
    }
}
