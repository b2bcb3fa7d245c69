package hearsay.simulations.claims.claim;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.evidence.Checkout;
import hearsay.simulations.simulator.load.pattern.SessionLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests all claims, and writes their page of the manual. CONTRIBUTING.md has the command.
class ClaimBook {

    static final Path PAGE = Checkout.ROOT.resolve("docs/claims.md");

    private static final ClaimScale SCALE = ClaimScale.FULL_REPORT;

    /// Matches a code span, or a character outside one that Markdown would interpret.
    private static final Pattern MARKUP = Pattern.compile("`[^`]+`|[*<]");

    private static final String INTRODUCTION =
            """
            # The book of claims

            Each question has the answer of an experiment, the common claim that it tests, and the command that repeats it.
            [Check a claim](guides/claims.md) shows how to watch one, and how to add your own.

            This page is generated. Simulated claims ran with at most %s seeds, and give medians unless they say otherwise. Claims on speed and
            memory ran on real processes, with %s %% of the data that their commands use, on %s with %s cores. In a transcript, `2>` sends to the
            second master, and `>` to the one that owns the key.\
            """;

    private final StringBuilder text = new StringBuilder();

    @Test
    void write() throws IOException, InterruptedException {
        List<ClaimOutcome> outcomes = new ArrayList<>();
        for (Claim claim : ClaimCatalogue.all()) {
            System.out.println(claim.id() + "  " + claim.question());
            outcomes.add(
                    new ClaimExperiment(claim, SCALE, OptionalLong.empty(), List.of(), _ -> {})
                            .run());
        }
        add(
                INTRODUCTION.formatted(
                        SCALE.seeds(),
                        SCALE.dataSetPercent(),
                        System.getProperty("os.name") + " " + System.getProperty("os.arch"),
                        Runtime.getRuntime().availableProcessors()));
        add(
                Stream.of(ClaimChapter.values())
                        .map(ClaimBook::linkTo)
                        .collect(Collectors.joining(" · ")));
        for (ClaimChapter chapter : ClaimChapter.values()) {
            add("## " + chapter.title());
            for (ClaimOutcome outcome : outcomes)
                if (outcome.claim().chapter() == chapter) add(outcome);
        }
        Files.writeString(PAGE, text.toString().stripTrailing() + "\n");

        assertThat(outcomes)
                .filteredOn(outcome -> !outcome.isAsExpected())
                .map(OutcomeFormatter::of)
                .isEmpty();
    }

    private static String linkTo(ClaimChapter chapter) {
        String anchor = chapter.title().toLowerCase(Locale.ROOT).replace(' ', '-');
        return "[%s](#%s)".formatted(chapter.title(), anchor);
    }

    private void add(ClaimOutcome outcome) {
        Claim claim = outcome.claim();
        add("### " + escape(claim.question()));
        add(escape(outcome.answer()));
        if (!outcome.transcript().isEmpty()) addTranscript(outcome.transcript());
        add(
                "> Claim: “%s” **%s** `./hearsay check claim %s%s`"
                        .formatted(
                                escape(claim.statement()),
                                escape(OutcomeFormatter.verdictSentence(outcome)),
                                claim.id(),
                                claim.seeds() > SCALE.seeds() ? " --seeds " + SCALE.seeds() : ""));
    }

    private void addTranscript(List<SessionLine> transcript) {
        text.append("```text\n");
        for (SessionLine line : transcript)
            text.append(line.input()).append('\n').append(line.reply().indent(4));
        add("```");
    }

    private void add(String paragraph) {
        text.append(paragraph).append("\n\n");
    }

    static String escape(String prose) {
        return MARKUP.matcher(prose).replaceAll(match -> Matcher.quoteReplacement(escape(match)));
    }

    private static String escape(MatchResult markup) {
        return switch (markup.group()) {
            case "*" -> "\\*";
            case "<" -> "&lt;";
            default -> markup.group();
        };
    }
}
