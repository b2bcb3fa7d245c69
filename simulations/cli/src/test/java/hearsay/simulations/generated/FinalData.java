package hearsay.simulations.generated;

import hearsay.simulations.JsonResult;
import hearsay.simulations.generated.WriteScenario.Write;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.json.JSONObject;

/// Judges a limit of no lost writes by the final data of a [WriteScenario]. It repeats the
/// acknowledged commands on a single node without faults, and compares the two data sets.
final class FinalData {

    enum Judgement {
        MET,
        /// The limit is exceeded, and the data lacks an effect.
        EXCEEDED,
        /// The limit is exceeded, and later writes would have covered up a loss.
        EXCEEDED_UNSEEN,
        UNDECIDED,
        /// The limit is undecided, although the data lacks an effect.
        UNDECIDED_LOSS,
        /// The limit is met, but no master has answered the final read.
        UNREAD,
        FALSE_PASS,
        FALSE_ALARM
    }

    private static final Pattern LIBRARY_NAME = Pattern.compile("\"(library|second)\"");

    private static final Pattern NO_EFFECT =
            Pattern.compile("(1\\) )*(\\(integer\\) (0|-2)|\\(nil\\)|\\(empty array\\))");

    /// A command of the event log.
    ///
    /// @param reply empty if none came
    private record Exchange(String text, Optional<String> reply) {
        boolean isOf(String command) {
            return text.startsWith(command + ": ");
        }
    }

    private final Cli cli;
    private final Path saved;

    FinalData(Path directory) {
        cli = new Cli(directory);
        saved = directory.resolve("run");
    }

    Judgement judge(WriteScenario scenario, long seed) {
        JsonResult answer = run(scenario.toString(), seed, "worst lost writes = 0");
        String outcome = Answer.objects(answer.json(), "limits").getFirst().getString("outcome");
        boolean isMet = outcome.equals(Answer.MET);
        boolean isUndecided = outcome.equals(Answer.UNDECIDED);
        List<Exchange> log = readLog();
        List<String> found = dataSetsIn(log);
        if (found.isEmpty() && isUndecided) return Judgement.UNDECIDED;
        if (found.isEmpty()) return isMet ? Judgement.UNREAD : Judgement.EXCEEDED;
        List<List<String>> histories = possibleHistories(scenario.writes(), log);
        List<String> expected = replay(histories, scenario.version());
        for (int i = 0; i < histories.size(); i++) {
            if (!found.getFirst().equals(expected.get(i))) continue;
            if (isMet) return Judgement.MET;
            if (isUndecided) return Judgement.UNDECIDED;
            if (canHideLoss(histories.get(i), scenario.version())) return Judgement.EXCEEDED_UNSEEN;
            return Judgement.FALSE_ALARM;
        }
        if (isUndecided) return Judgement.UNDECIDED_LOSS;
        return isMet ? Judgement.FALSE_PASS : Judgement.EXCEEDED;
    }

    /// Returns the sequences of commands that contain every acknowledged write. One without a reply
    /// may or may not have been executed, and one that found nothing to do need not be repeated.
    private static List<List<String>> possibleHistories(List<Write> writes, List<Exchange> log) {
        List<List<String>> histories = List.of(List.of());
        for (Write write : writes) {
            String command = write.isTransaction() ? "EXEC" : write.command();
            var exchange = log.stream().filter(each -> each.isOf(command)).findFirst();
            Optional<String> reply = exchange.flatMap(Exchange::reply);
            if (reply.filter(text -> text.matches("(?s)(1\\) )?\\(error\\).*")).isPresent())
                continue;
            List<List<String>> longer = new ArrayList<>();
            for (List<String> history : histories) {
                var next = new ArrayList<>(history);
                next.add(
                        write.command().startsWith("CLUSTER FLUSHSLOT")
                                ? "FLUSHDB"
                                : write.command());
                longer.add(next);
            }
            if (reply.filter(NO_EFFECT.asMatchPredicate().negate()).isEmpty())
                longer.addAll(histories);
            histories = longer;
        }
        return histories;
    }

    /// Returns whether a history ends with the same data if it lacks a series of commands, the
    /// first of which had an effect.
    private boolean canHideLoss(List<String> history, String version) {
        List<List<String>> prefixes = new ArrayList<>();
        for (int end = 0; end <= history.size(); end++) prefixes.add(history.subList(0, end));
        List<String> states = replay(prefixes, version);
        List<List<String>> shorter = new ArrayList<>();
        for (int from = 0; from < history.size(); from++) {
            // A flush is a write even if it finds no data.
            if (states.get(from).equals(states.get(from + 1))
                    && !history.get(from).matches(".*(FLUSH|SWAPDB).*")) continue;
            for (int to = from + 1; to <= history.size(); to++) {
                var rest = new ArrayList<>(history);
                rest.subList(from, to).clear();
                shorter.add(rest);
            }
        }
        return !shorter.isEmpty() && replay(shorter, version).contains(states.getLast());
    }

    /// Returns the data that each history leaves on an empty node.
    private List<String> replay(List<List<String>> histories, String version) {
        List<String> commands = new ArrayList<>();
        for (List<String> history : histories) {
            commands.addAll(List.of("FLUSHALL", "FUNCTION FLUSH"));
            commands.addAll(history);
            commands.addAll(List.of(WriteScenario.READ_KEYS, WriteScenario.READ_FUNCTIONS));
        }
        List<String> faults = new ArrayList<>();
        for (String command : commands)
            faults.add(WriteScenario.send(20 * (faults.size() + 1), "7000", command));
        run(
                "about = replay, lasts = %dms, world { standalone = yes, replicas = 0, version = %s }, faults = %s"
                        .formatted(20 * faults.size() + 200, version, faults),
                1,
                "worst failovers = 0");
        return dataSetsIn(readLog());
    }

    private JsonResult run(String scenario, long seed, String limit) {
        JsonResult result =
                cli.execute(
                        scenario,
                        "--seed",
                        Long.toString(seed),
                        "--limit",
                        limit,
                        "--out",
                        saved.toString());
        if (!result.json().has("limits"))
            throw new IllegalStateException(result.errors() + scenario);
        return result;
    }

    private List<Exchange> readLog() {
        return TextFiles.read(saved.resolve("events.jsonl")).stream()
                .map(JSONObject::new)
                .filter(event -> event.getString("word").equals("fault"))
                .map(event ->
                        new Exchange(
                                event.getString("text"),
                                Optional.ofNullable(event.optJSONObject("details"))
                                        .map(details -> details.optString("reply", null))))
                .toList();
    }

    /// Returns a line of keys and a line of function libraries for each reading of the data.
    private static List<String> dataSetsIn(List<Exchange> log) {
        List<String> keys = repliesTo(WriteScenario.READ_KEYS, log);
        List<String> functions = repliesTo(WriteScenario.READ_FUNCTIONS, log);
        List<String> dataSets = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            if (!keys.get(i).startsWith("\"keys")) continue;
            var libraries =
                    LIBRARY_NAME.matcher(functions.get(i)).results().map(MatchResult::group);
            dataSets.add(keys.get(i) + "\n" + libraries.sorted().toList());
        }
        return dataSets;
    }

    private static List<String> repliesTo(String command, List<Exchange> log) {
        return log.stream()
                .filter(each -> each.isOf(command))
                .flatMap(each -> each.reply.stream())
                .toList();
    }
}
