package hearsay.simulations.faults.syntax;

import com.typesafe.config.ConfigUtil;
import hearsay.gossip.migration.MigrationMethod;
import hearsay.gossip.migration.MigrationState;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Fault.Partition;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.Replacement;
import hearsay.simulations.faults.fault.Runbook;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.TargetSelectorText;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.text.CommandRedactor;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;

/// Formats a [ScheduledFault] in the syntax that [FaultReader] parses.
public final class FaultFormatter {

    private FaultFormatter() {}

    public static String of(ScheduledFault scheduled) {
        String durationText =
                scheduled.duration().map(time -> ", for = " + Quantities.of(time)).orElse("");
        return "{ "
                + formatWhen(scheduled)
                + ", "
                + formatFault(scheduled.fault(), scheduled.target())
                + durationText
                + (scheduled.isOptional() ? ", optional = yes" : "")
                + " }";
    }

    /// Returns a short form for messages: time, fault and target.
    public static String summary(ScheduledFault scheduled) {
        Fault fault = scheduled.fault();
        String targetText =
                fault instanceof Fault.Random ? "" : " = " + formatTarget(scheduled.target());
        String when =
                scheduled.when() instanceof When.On on
                        ? "on = " + on.event()
                        : formatWhen(scheduled);
        String matchers = fault instanceof Fault.Client ? formatParameters(fault) : "";
        if (fault instanceof Fault.Order order)
            matchers = ", command = " + CommandRedactor.ofLine(order.command());
        return when + ", " + keyword(fault) + targetText + matchers;
    }

    private static String formatRunbook(Fault.RollingRestart restarts) {
        Runbook runbook = restarts.runbook();
        if (runbook.equals(new Runbook(false, restarts.version().isPresent(), Optional.empty())))
            return "";
        return (runbook.failsOver() ? ", failover-first = yes" : "")
                + ", wait-for-sync = "
                + runbook.formatWait();
    }

    private static String formatWhen(ScheduledFault scheduled) {
        return switch (scheduled.when()) {
            case When.At at -> "at = " + Quantities.of(at.time());
            case When.Every every ->
                    "every = %s, from = %s, until = %s"
                            .formatted(
                                    Quantities.of(every.gap()),
                                    Quantities.of(every.from()),
                                    Quantities.of(every.until()));
            case When.Between between ->
                    "between = %s, mean = %s"
                            .formatted(
                                    formatRange(between.from(), between.until()),
                                    Quantities.of(between.meanGap()));
            case When.On on ->
                    "on = %s, after = %s, nth = %s%s%s"
                            .formatted(
                                    on.event(),
                                    Quantities.of(on.delay()),
                                    on.nth(),
                                    scheduled.fault() instanceof Fault.Client
                                            ? ""
                                            : ", times = " + on.times(),
                                    on.from().isZero()
                                            ? ""
                                            : ", from = " + Quantities.of(on.from()));
        };
    }

    /// Formats a fault's keyword, target and parameters.
    public static String formatFault(Fault fault, TargetSelector target) {
        if (fault instanceof Fault.Random random) return random(random);
        if (fault instanceof Fault.PauseWorker(String worker))
            return keyword(fault) + " = " + worker;
        return keyword(fault) + " = " + formatTarget(target) + formatParameters(fault);
    }

    private static String random(Fault.Random random) {
        return random.choices().stream()
                .map(FaultFormatter::formatChoice)
                .collect(Collectors.joining("\n    ", "random = [\n    ", "\n  ]"));
    }

    private static String formatChoice(Fault.Random.Choice choice) {
        String durationText =
                choice.atMost().isZero()
                        ? ""
                        : ", for = " + formatRange(choice.atLeast(), choice.atMost());
        return "{ weight = "
                + choice.weight()
                + ", "
                + formatFault(choice.fault(), choice.target())
                + durationText
                + " }";
    }

    /// Returns the scenario keyword of a fault.
    public static String keyword(Fault fault) {
        return switch (fault) {
            case Fault.Crash _ -> "crash";
            case Fault.PowerCut _ -> "power-cut";
            case Fault.Stop _ -> "stop";
            case Fault.Restart _ -> "restart";
            case Fault.Restore _ -> "restart";
            case Fault.RollingRestart _ -> "rolling-restart";
            case Fault.Pause _ -> "pause";
            case Fault.PauseWorker _ -> "pause-worker";
            case Fault.Busy _ -> "busy";
            case Fault.Lookups lookups -> lookups.fail() ? "failed-lookup" : "slow-lookup";
            case Fault.DeletePod _ -> "delete-pod";
            case Fault.RollingUpdate _ -> "rolling-update";
            case Fault.Drain _ -> "drain";
            case Fault.ClockJump _ -> "clock-jump";
            case Fault.ClockDrift _ -> "clock-drift";
            case Partition partition -> ScenarioSection.keyword(partition.shape());
            case Fault.Delay _ -> "delay";
            case Fault.Loss _ -> "loss";
            case Fault.Duplication _ -> "duplication";
            case Fault.Reordering _ -> "reordering";
            case Fault.Bandwidth _ -> "bandwidth";
            case Fault.DropMessages _ -> "drop";
            case Fault.ResetLinks _ -> "reset-links";
            case Fault.Hold _ -> "hold";
            case Fault.HoldMessages _ -> "hold";
            case Fault.ReleaseMessages _ -> "release";
            case Fault.Release _ -> "release";
            case Fault.LoseWrites _ -> "lose-writes";
            case Fault.Client client -> client.rule().action().keyword();
            case Fault.SlowDisk _ -> "slow-disk";
            case Fault.FullDisk _ -> "full-disk";
            case Fault.LoseFile _ -> "lose-file";
            case Fault.FailedSync _ -> "failed-sync";
            case Fault.UnreadableFile _ -> "unreadable-file";
            case Fault.Heal _ -> "heal";
            case Fault.ManualFailover _ -> "failover";
            case Fault.ManagedFailover _ -> "failover";
            case Fault.Reshard reshard ->
                    reshard.method() == MigrationMethod.KEY_BY_KEY ? "reshard" : "move-slots";
            case Fault.Order _ -> "send";
            case Fault.Random _ -> "random";
        };
    }

    private static String formatParameters(Fault fault) {
        return switch (fault) {
            case Fault.Restart restart ->
                    ", disk = %s%s%s"
                            .formatted(
                                    restart.withDisk() ? "kept" : "lost",
                                    restart.bySigterm() ? ", signal = term" : "",
                                    formatReplacement(restart.replacement())
                                            + formatDirectives(restart));
            case Fault.Restore _ -> ", disk = initial";
            case Fault.RollingRestart restarts ->
                    ", order = %s, step = %s, signal = %s, down = %s, gap = %s%s%s"
                            .formatted(
                                    ScenarioSection.keyword(restarts.order()),
                                    ScenarioSection.keyword(restarts.step()),
                                    restarts.bySigterm() ? "term" : "kill",
                                    Quantities.of(restarts.down()),
                                    Quantities.of(restarts.gap()),
                                    restarts.version()
                                            .map(version -> ", version = " + version.id())
                                            .orElse(""),
                                    formatRunbook(restarts) + formatDirectives(restarts));
            case Fault.ClockJump jump -> ", by = " + Quantities.of(jump.by());
            case Fault.ClockDrift drift -> ", ppm = " + drift.partsPerMillion();
            case Partition partition ->
                    ", clients = " + ScenarioSection.keyword(partition.clients());
            case Fault.Delay delay ->
                    ", latency = " + ConfigUtil.quoteString(delay.latency().toString());
            case Fault.Loss loss -> ", probability = " + loss.probability();
            case Fault.Duplication duplication -> ", probability = " + duplication.probability();
            case Fault.Reordering reordering ->
                    ", probability = %s, late = %s"
                            .formatted(reordering.probability(), Quantities.of(reordering.late()));
            case Fault.Bandwidth bandwidth -> ", bytes = " + bandwidth.bytesPerSecond();
            case Fault.DropMessages drop ->
                    ", type = %s, probability = %s, count = %s, direction = %s"
                            .formatted(
                                    FaultKeywords.keyword(drop.type()),
                                    drop.probability(),
                                    drop.count(),
                                    drop.from() ? "from" : "to");
            case Fault.SlowDisk slow ->
                    ", sync = " + ConfigUtil.quoteString(slow.sync().toString());
            case Fault.LoseFile lost -> ", file = " + ConfigUtil.quoteString(lost.name());
            case Fault.UnreadableFile unreadable ->
                    ", file = " + ConfigUtil.quoteString(unreadable.name());
            case Fault.Heal heal -> ", what = " + ScenarioSection.keyword(heal.what());
            case Fault.Reshard reshard -> formatReshard(reshard);
            case Fault.Order order ->
                    ", command = "
                            + ConfigUtil.quoteString(order.command())
                            + order.takes()
                                    .map(time -> ", takes = " + Quantities.of(time))
                                    .orElse("");
            case Fault.ManualFailover failover ->
                    ", kind = " + ScenarioSection.keyword(failover.kind());
            case Fault.ManagedFailover failover ->
                    ", old-connections = " + failover.oldConnections().keyword();
            case Fault.Client client ->
                    ClientFaultSyntax.toOptions(client.rule()).entrySet().stream()
                            .map(option -> ", " + option.getKey() + " = " + word(option.getValue()))
                            .collect(Collectors.joining());
            case Fault.Busy busy -> ", kind = " + ScenarioSection.keyword(busy.kind());
            case Fault.DeletePod(var gracePeriod, var keepsVolume, var address) ->
                    gracePeriod.map(time -> ", grace-period = " + Quantities.of(time)).orElse("")
                            + keepsVolume
                                    .map(isKept -> ", volume = " + (isKept ? "kept" : "lost"))
                                    .orElse("")
                            + address.map(text -> ", address = " + text).orElse("");
            case Fault.Drain drain -> ", parallel = " + drain.parallel();
            case Fault.Lookups lookups -> ", takes = " + Quantities.of(lookups.time());
            case Fault.RollingUpdate _ -> "";
            case Fault.Crash _ -> "";
            case Fault.Stop _ -> "";
            case Fault.PowerCut _ -> "";
            case Fault.Pause _ -> "";
            case Fault.PauseWorker _ -> "";
            case Fault.ResetLinks _ -> "";
            case Fault.Hold _ -> "";
            case Fault.HoldMessages hold ->
                    hold.type().map(type -> ", type = " + type.keyword()).orElse("")
                            + (hold.from() && hold.type().isPresent()
                                    ? ""
                                    : ", direction = " + (hold.from() ? "from" : "to"))
                            + (hold.connection() == Fault.HoldMessages.Connection.ANY
                                    ? ""
                                    : ", connection = "
                                            + ScenarioSection.keyword(hold.connection()))
                            + (hold.count() == 0 ? "" : ", count = " + hold.count());
            case Fault.ReleaseMessages release -> ", count = " + release.count();
            case Fault.Release _ -> "";
            case Fault.LoseWrites _ -> "";
            case Fault.FullDisk _ -> "";
            case Fault.FailedSync _ -> "";
            case Fault.Random _ -> "";
        };
    }

    /// Quotes a value unless HOCON reads it back unchanged.
    private static String word(String value) {
        boolean isPlain = value.matches("[A-Z]+|[1-9][0-9]{0,8}(ms|s)?");
        return isPlain ? value : ConfigUtil.quoteString(value);
    }

    private static String formatTarget(TargetSelector target) {
        String text = TargetSelectorText.of(target);
        return text.indexOf(',') < 0 ? text : ConfigUtil.quoteString(text);
    }

    private static String formatRange(Duration from, Duration until) {
        return "[" + Quantities.of(from) + ", " + Quantities.of(until) + "]";
    }

    private static String formatReshard(Fault.Reshard reshard) {
        String method = reshard.method() == MigrationMethod.ATOMIC ? ", method = atomic" : "";
        String hold =
                reshard.hold()
                        .map(held ->
                                ", hold-in = %s, hold-for = %s"
                                        .formatted(
                                                held.state().map(MigrationState::id).orElse("any"),
                                                Quantities.of(held.length())))
                        .orElse("");
        return ", slots = " + reshard.slots() + method + hold;
    }

    private static String formatDirectives(Fault fault) {
        if (fault.directives().isEmpty()) return "";
        return fault.directives().stream()
                .map(ConfigUtil::quoteString)
                .collect(Collectors.joining(", ", ", redis-conf = [", "]"));
    }

    private static String formatReplacement(Replacement replacement) {
        return (replacement.hasNewAddress() ? ", address = new" : "")
                + replacement.version().map(version -> ", version = " + version.id()).orElse("")
                + replacement
                        .server()
                        .map(name -> ", server = " + ConfigUtil.quoteString(name))
                        .orElse("");
    }
}
