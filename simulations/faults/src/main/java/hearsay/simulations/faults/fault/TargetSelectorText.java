package hearsay.simulations.faults.fault;

import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.faults.text.TextFileReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Parses and formats the text form of a [TargetSelector].
///
/// ```
/// 7001                                  that node
/// master                                where there is only one
/// master of slot 0                      also: of key user:1
/// best replica of slot 0                worst, first, any; replicas of slot 0: all of them
/// any master                            any replica, any node, any 2 masters, any sentinel
/// all                                   all masters, all replicas, all sentinels
/// machine 2                             zone b; any machine, any 2 zones
/// machine of master of slot 0           zone of 7001: all processes in that node's zone
/// minority of the masters               majority
/// it    the winner
/// minority of the masters and its replicas
/// master of slot 0, any replica         several
/// zone a to zone b                      the links between them, both ways; also: from
/// 3fc9a1    10.0.0.1:6379               a running node, by ID prefix or address
/// ```
public final class TargetSelectorText {

    /// The forms that are valid everywhere, for help and error messages.
    public static final String COMMON_FORMS =
            "a port, 'master of slot N' (or 'key NAME'), 'master' if there is only one,"
                    + " '[best|worst|first|any] replica of slot N',"
                    + " 'replicas of slot N', 'any [N] master|replica|node|sentinel',"
                    + " 'all [masters|replicas|sentinels]', 'minority|majority of the masters'";

    /// The forms that are valid in a scenario, for error messages.
    public static final String SCENARIO_FORMS =
            COMMON_FORMS
                    + ", 'machine|zone NAME', 'any [N] machines|zones', 'machine|zone of' one of these,"
                    + " 'it' or 'the winner', each also with 'and its replicas'; for the network also"
                    + " one of these 'to' another";

    /// The number of words in the longest sensible target: "the machine of the best replica of slot
    /// 0 and its replicas".
    private static final int MAX_WORDS = 12;

    private static final Pattern ID_OR_ADDRESS =
            Pattern.compile("\\p{XDigit}+|(\\w[\\w.-]*|\\[?[\\p{XDigit}:.]+(%[\\w.-]+)?]?):[0-9]+");
    private static final String SLOT_OR_KEY = " of (slot|key) (\\S+)";
    private static final Pattern MASTER_OF = Pattern.compile("master" + SLOT_OR_KEY);
    private static final Pattern REPLICA_OF =
            Pattern.compile("(?:(best|worst|first|any) )?replica" + SLOT_OR_KEY);
    private static final Pattern REPLICAS_OF = Pattern.compile("(?:all )?replicas" + SLOT_OR_KEY);
    private static final Pattern ANY =
            Pattern.compile("any (?:([0-9]{1,6}) )?(master|replica|node|sentinel)s?");
    private static final Pattern ALL = Pattern.compile("all(?: (master|replica|node|sentinel)s)?");
    private static final Pattern ANY_PLACE =
            Pattern.compile("any (?:([0-9]{1,6}) )?(machine|zone)s?");
    private static final Pattern PLACE_OF = Pattern.compile("(machine|zone) of (.+)");
    private static final Pattern PLACE = Pattern.compile("(machine|zone) (\\S+)");
    private static final String AND_REPLICAS_SUFFIX = " and (?:its|their) replicas$";

    private final String validForms;

    /// @param validForms the forms to list when the text is not a target
    TargetSelectorText(String validForms) {
        this.validForms = validForms;
    }

    /// Parses the target of a fault in a scenario.
    ///
    /// @throws IllegalArgumentException if the text is not a valid selector
    public static TargetSelector parse(String input) {
        var parser = new TargetSelectorText(SCENARIO_FORMS);
        String[] sides =
                TextFileReader.withPlainSpaces(input).strip().split("\\s+(?:to|from)\\s+", 2);
        return sides.length == 2
                ? new TargetSelector.Link(parser.parseList(sides[0]), parser.parseList(sides[1]))
                : parser.parseList(sides[0]);
    }

    private TargetSelector parseList(String text) {
        List<TargetSelector> targets = new ArrayList<>();
        for (String part : text.split(",", -1)) targets.add(parseOne(normalize(part), text));
        return TargetSelector.union(targets);
    }

    /// Parses command-line arguments. A target may be one argument or several, and targets may be
    /// separated by commas or by nothing: `master of slot 0 7001,7002`.
    ///
    /// @return one selector for each group of targets between the words `from` or `to`
    List<TargetSelector> parseSides(List<String> args) {
        List<List<String>> sides = new ArrayList<>(List.of(new ArrayList<>()));
        String previous = "";
        for (String word : args.stream().flatMap(TargetSelectorText::tokenize).toList()) {
            if (word.matches("from|to") && !previous.matches("key|machine|zone"))
                sides.add(new ArrayList<>());
            else sides.getLast().add(word);
            previous = word;
        }
        if (sides.size() > 1 && sides.contains(List.of()))
            throw new IllegalArgumentException("'from' needs a target before it and after it");
        return sides.stream().map(this::parseWords).toList();
    }

    /// Splits an argument into words and commas.
    private static Stream<String> tokenize(String arg) {
        return Stream.of(TextFileReader.withPlainSpaces(arg).replace(",", " , ").split("\\s+"))
                .filter(word -> !word.isEmpty());
    }

    private TargetSelector parseWords(List<String> words) {
        List<TargetSelector> targets = new ArrayList<>();
        for (int start = 0; start < words.size(); ) {
            if (words.get(start).equals(",")) start++;
            else start += addLongestTarget(words.subList(start, words.size()), targets);
        }
        if (targets.isEmpty()) throw invalidTarget(String.join(" ", words));
        return TargetSelector.union(targets);
    }

    /// Adds the longest target that the words start with, and returns its number of words.
    private int addLongestTarget(List<String> words, List<TargetSelector> targets) {
        int maxWords = (int) words.stream().limit(MAX_WORDS).takeWhile(w -> !w.equals(",")).count();
        List<IllegalArgumentException> errors = new ArrayList<>();
        for (int count = maxWords; count > 0; count--) {
            // The mistake in "master of slot x" is the slot, not a target that starts with "of".
            if (count < maxWords && words.get(count).equals("of") && !errors.isEmpty()) continue;
            String phrase = String.join(" ", words.subList(0, count));
            try {
                targets.add(parseOne(normalize(phrase), phrase));
                return count;
            } catch (IllegalArgumentException e) {
                errors.add(e);
            }
        }
        throw errors.getFirst();
    }

    private static String normalize(String text) {
        return text.strip().replaceAll("\\s+", " ").replaceFirst("^the ", "");
    }

    private TargetSelector parseOne(String phrase, String text) {
        String masters = phrase.replaceFirst(AND_REPLICAS_SUFFIX, "");
        if (!masters.equals(phrase))
            return new TargetSelector.WithReplicas(parseOne(masters, text));
        if (phrase.matches("[1-9][0-9]{0,4}") && Integer.parseInt(phrase) <= 65535)
            return new TargetSelector.Port(Integer.parseInt(phrase));
        if (ID_OR_ADDRESS.matcher(phrase).matches()) return new TargetSelector.Named(phrase);
        return switch (phrase) {
            case "master" -> new TargetSelector.OnlyMaster();
            case "it" -> new TargetSelector.It();
            case "winner" -> new TargetSelector.Winner();
            case "minority of the masters" -> new TargetSelector.Minority();
            case "majority of the masters" -> new TargetSelector.Majority();
            default -> parseByRole(phrase, text);
        };
    }

    private TargetSelector parseByRole(String phrase, String text) {
        Matcher master = MASTER_OF.matcher(phrase);
        if (master.matches())
            return new TargetSelector.MasterOf(parseSlot(master.group(1), master.group(2)));
        Matcher replicas = REPLICAS_OF.matcher(phrase);
        if (replicas.matches())
            return new TargetSelector.ReplicaOf(
                    parseSlot(replicas.group(1), replicas.group(2)),
                    TargetSelector.ReplicaOf.Rank.EVERY);
        Matcher replica = REPLICA_OF.matcher(phrase);
        if (replica.matches())
            return new TargetSelector.ReplicaOf(
                    parseSlot(replica.group(2), replica.group(3)), parseRank(replica.group(1)));
        Matcher any = ANY.matcher(phrase);
        if (any.matches())
            return new TargetSelector.Any(parseCount(any.group(1)), parseRole(any.group(2)));
        Matcher all = ALL.matcher(phrase);
        if (all.matches())
            return new TargetSelector.All(
                    all.group(1) == null ? TargetSelector.Role.NODE : parseRole(all.group(1)));
        return parseByLocation(phrase, text);
    }

    private TargetSelector parseByLocation(String phrase, String text) {
        Matcher any = ANY_PLACE.matcher(phrase);
        if (any.matches())
            return new TargetSelector.AnyPlace(parseCount(any.group(1)), parseArea(any.group(2)));
        Matcher placeOf = PLACE_OF.matcher(phrase);
        if (placeOf.matches())
            return new TargetSelector.PlaceOf(
                    parseArea(placeOf.group(1)), parseOne(normalize(placeOf.group(2)), text));
        Matcher place = PLACE.matcher(phrase);
        if (place.matches())
            return new TargetSelector.In(parseArea(place.group(1)), place.group(2));
        throw invalidTarget(text);
    }

    private IllegalArgumentException invalidTarget(String text) {
        return new IllegalArgumentException(
                "'" + text.strip() + "' is not a target; expected " + validForms);
    }

    private static int parseSlot(String kind, String value) {
        if (kind.equals("key")) return HashSlot.of(value);
        if (value.matches("[0-9]{1,6}")) return Integer.parseInt(value);
        throw new IllegalArgumentException("'" + value + "' is not a slot; expected 0 to 16383");
    }

    private static TargetSelector.ReplicaOf.Rank parseRank(@Nullable String token) {
        return token == null
                ? TargetSelector.ReplicaOf.Rank.ANY
                : TargetSelector.ReplicaOf.Rank.valueOf(token.toUpperCase(Locale.ROOT));
    }

    private static int parseCount(@Nullable String number) {
        return number == null ? 1 : Integer.parseInt(number);
    }

    private static TargetSelector.Area parseArea(String token) {
        return TargetSelector.Area.valueOf(token.toUpperCase(Locale.ROOT));
    }

    private static TargetSelector.Role parseRole(String token) {
        return TargetSelector.Role.valueOf(token.toUpperCase(Locale.ROOT));
    }

    /// Formats a selector in the form that [#parse] accepts.
    public static String of(TargetSelector target) {
        return switch (target) {
            case TargetSelector.Port port -> Integer.toString(port.port());
            case TargetSelector.Named named -> named.name();
            case TargetSelector.OnlyMaster _ -> "master";
            case TargetSelector.MasterOf master -> "master of slot " + master.slot();
            case TargetSelector.ReplicaOf replica ->
                    (replica.rank() == TargetSelector.ReplicaOf.Rank.EVERY
                                    ? "replicas"
                                    : keyword(replica.rank()) + " replica")
                            + " of slot "
                            + replica.slot();
            case TargetSelector.Any any -> formatAny(any.count(), any.role());
            case TargetSelector.AnyPlace any -> formatAny(any.count(), any.area());
            case TargetSelector.In place -> keyword(place.area()) + " " + place.name();
            case TargetSelector.PlaceOf place -> keyword(place.area()) + " of " + of(place.nodes());
            case TargetSelector.All all ->
                    all.role() == TargetSelector.Role.NODE
                            ? "all"
                            : "all " + keyword(all.role()) + "s";
            case TargetSelector.Minority _ -> "minority of the masters";
            case TargetSelector.Majority _ -> "majority of the masters";
            case TargetSelector.WithReplicas withReplicas ->
                    of(withReplicas.masters()) + " and its replicas";
            case TargetSelector.Union union ->
                    String.join(
                            ", ", union.selectors().stream().map(TargetSelectorText::of).toList());
            case TargetSelector.Link link -> of(link.some()) + " to " + of(link.others());
            case TargetSelector.It _ -> "it";
            case TargetSelector.Winner _ -> "the winner";
        };
    }

    private static String formatAny(int count, Enum<?> kind) {
        return count == 1 ? "any " + keyword(kind) : "any " + count + " " + keyword(kind) + "s";
    }

    private static String keyword(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
