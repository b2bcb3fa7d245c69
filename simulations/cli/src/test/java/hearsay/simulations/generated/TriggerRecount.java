package hearsay.simulations.generated;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Recounts from the saved event log how often each fault with `on` was injected.
final class TriggerRecount {

    private TriggerRecount() {}

    static void check(Run run, Findings findings) {
        if (run.draft().mayEndEarly()) return;
        Map<String, List<Config>> faultsByWord =
                run.draft().values("fault").stream()
                        .filter(fault -> fault.startsWith("on = "))
                        .map(ConfigFactory::parseString)
                        .collect(
                                groupingBy(fault -> fault.getString("on"), TreeMap::new, toList()));
        // A fault that finds no target is not injected.
        long withoutTarget =
                run.events("fault").stream()
                        .filter(event -> event.text().startsWith("has no target"))
                        .count();
        faultsByWord.forEach((word, faults) -> {
            long due = faults.stream().mapToLong(fault -> countDue(fault, run)).sum();
            long injected = countInjected(word, run.answer());
            if (injected < due - withoutTarget || injected > due)
                findings.report(
                        "wrong injections on " + word, injected + ", but the oracle has " + due);
        });
    }

    private static long countInjected(String word, Answer answer) {
        return Answer.objects(answer.result(), "faults").stream()
                .filter(result -> result.getString("fault").startsWith("on = " + word + ","))
                .mapToLong(result -> result.getLong("injections"))
                .sum();
    }

    private static long countDue(Config fault, Run run) {
        String word = fault.getString("on");
        double delay = fault.hasPath("after") ? Draft.parseSeconds(fault.getString("after")) : 0;
        // The manual has two names for the start of a process.
        return run.events(word.matches("(re)?start") ? "start|restart" : word).stream()
                .filter(event -> event.time() + delay < run.draft().lasts() - 0.001)
                .skip(fault.hasPath("nth") ? fault.getInt("nth") - 1 : 0)
                .limit(fault.hasPath("times") ? fault.getInt("times") : 1)
                .count();
    }
}
