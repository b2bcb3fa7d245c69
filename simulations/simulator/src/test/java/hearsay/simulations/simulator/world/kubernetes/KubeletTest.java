package hearsay.simulations.simulator.world.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.run.QuickScenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KubeletTest {

    private static final long SECOND = 1_000_000_000;

    private Kubelet kubelet = new Kubelet(KubernetesPlan.DEFAULT, 0, new SplittableRandom(1));
    private final List<String> log = new ArrayList<>();
    private long now;

    /// The probes' result; null if they get no answer.
    private Boolean answer = true;

    private boolean exitsOnSigterm = true;

    private void configure(String settings) {
        String text = "about = test, world.kubernetes { " + settings + " }";
        var world = QuickScenario.read(text, "test.conf", new TreeMap<>()).world();
        kubelet =
                new Kubelet(
                        world.platform().kubernetes().orElseThrow(), 0, new SplittableRandom(1));
    }

    private void send(Kubelet.Event event) {
        for (var effect : kubelet.on(event, now)) {
            String name = effect.getClass().getSimpleName();
            log.add(
                    now / SECOND
                            + " "
                            + (effect instanceof Kubelet.Effect.SetReady(var ready)
                                    ? "ready " + ready
                                    : name));
            if (effect instanceof Kubelet.Effect.RunProbe probe && answer != null)
                send(new Kubelet.Event.ProbeAnswered(probe.attempt(), answer, ""));
            if (effect instanceof Kubelet.Effect.SendSigkill
                    || (effect instanceof Kubelet.Effect.SendSigterm && exitsOnSigterm))
                send(new Kubelet.Event.ContainerExited());
        }
    }

    private void runUntil(long seconds) {
        while (kubelet.deadlineNanos() <= seconds * SECOND) {
            now = Math.max(now, kubelet.deadlineNanos());
            send(new Kubelet.Event.TimerFired());
        }
        now = seconds * SECOND;
    }

    private void crash() {
        send(new Kubelet.Event.ContainerExited());
    }

    private List<Integer> timesOf(String effect) {
        return log.stream()
                .filter(line -> line.endsWith(" " + effect))
                .map(line -> Integer.valueOf(line.split(" ", 2)[0]))
                .toList();
    }

    @Test
    void back_off_doubles_from_ten_seconds_up_to_five_minutes() {
        for (int i = 0; i < 8; i++) {
            crash();
            runUntil(kubelet.deadlineNanos() / SECOND);
        }
        assertThat(timesOf("StartContainer")).containsExactly(0, 10, 30, 70, 150, 310, 610, 910);
    }

    @Test
    void back_off_is_reset_after_ten_minutes_of_running() {
        crash();
        runUntil(599);
        crash();
        runUntil(609 + 600);
        crash();
        runUntil(2000);
        assertThat(timesOf("StartContainer")).containsExactly(0, 609, 1209);
    }

    @Test
    void liveness_kills_at_the_failure_threshold_after_the_initial_delay() {
        configure("liveness { initial-delay = 30s, period = 10s, failures = 3 }");
        answer = false;
        crash();
        runUntil(55);
        assertThat(timesOf("RunProbe")).containsExactly(30, 40, 50);
        assertThat(timesOf("SendSigterm")).containsExactly(50);
    }

    @Test
    void a_success_resets_the_count_of_failures() {
        configure("liveness { period = 10s, failures = 2 }");
        crash();
        for (int time = 0; time < 100; time += 10) {
            answer = time % 20 == 0;
            runUntil(time);
        }
        assertThat(timesOf("ReportProbeFailure")).hasSize(5);
        assertThat(timesOf("SendSigterm")).isEmpty();
    }

    @Test
    void a_probe_without_an_answer_fails_at_its_timeout_and_never_overlaps() {
        configure("liveness { period = 2s, timeout = 5s, failures = 2 }");
        answer = null;
        crash();
        runUntil(10);
        assertThat(timesOf("RunProbe")).containsExactly(0, 5);
        assertThat(timesOf("SendSigterm")).containsExactly(10);
    }

    @Test
    void a_startup_probe_holds_back_the_others() {
        configure("startup { failures = 30 }, liveness { failures = 1 }, readiness {}");
        answer = false;
        crash();
        runUntil(195);
        answer = true;
        runUntil(205);
        assertThat(timesOf("SendSigterm")).isEmpty();
        assertThat(timesOf("ready true")).containsExactly(200);
    }

    @Test
    void readiness_follows_both_thresholds_and_kills_nothing() {
        configure("readiness { period = 10s, successes = 2, failures = 3 }");
        crash();
        runUntil(15);
        answer = false;
        runUntil(100);
        assertThat(timesOf("ready true")).containsExactly(10);
        assertThat(timesOf("ready false")).containsExactly(0, 40);
        assertThat(timesOf("SendSigterm")).isEmpty();
    }

    @Test
    void readiness_is_still_probed_while_a_liveness_kill_waits_for_the_exit() {
        configure("liveness { failures = 1, initial-delay = 5s }, readiness { failures = 2 }");
        crash();
        runUntil(1);
        answer = false;
        exitsOnSigterm = false;
        runUntil(34);
        assertThat(timesOf("SendSigterm")).containsExactly(5);
        assertThat(timesOf("ready false")).containsExactly(0, 20);
        assertThat(timesOf("SendSigkill")).isEmpty();
    }

    @Test
    void pre_stop_counts_against_the_grace_period() {
        configure("pre-stop = sleep 20s");
        exitsOnSigterm = false;
        send(new Kubelet.Event.PodDeleted(Duration.ofSeconds(30)));
        runUntil(20);
        send(new Kubelet.Event.PreStopFinished());
        runUntil(100);
        assertThat(log)
                .containsExactly(
                        "0 ready false",
                        "0 RunPreStop",
                        "20 SendSigterm",
                        "30 SendSigkill",
                        "30 RemovePod");
    }

    @Test
    void a_pre_stop_that_overruns_leaves_two_seconds() {
        configure("pre-stop = failover");
        exitsOnSigterm = false;
        send(new Kubelet.Event.PodDeleted(Duration.ofSeconds(30)));
        runUntil(100);
        assertThat(timesOf("SendSigterm")).containsExactly(30);
        assertThat(timesOf("SendSigkill")).containsExactly(32);
    }

    @Test
    void a_pod_on_a_lost_machine_is_removed_only_when_the_machine_is_back() {
        send(new Kubelet.Event.MachineLost());
        send(new Kubelet.Event.PodDeleted(Duration.ofSeconds(30)));
        runUntil(100);
        send(new Kubelet.Event.MachineRestored());
        assertThat(log).containsExactly("0 ready false", "100 RemovePod");
    }
}
