package hearsay.simulations.review.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.launcher.deployment.input.InventoryReader;
import hearsay.simulations.review.oracle.ReviewComparison.Agreement;
import hearsay.simulations.review.output.ReviewText;
import hearsay.simulations.review.trial.ScenarioWriter;
import hearsay.simulations.review.verdict.Review;
import hearsay.simulations.review.verdict.ReviewAnswer;
import hearsay.simulations.review.verdict.ReviewEffort;
import hearsay.simulations.review.verdict.ReviewQuery;
import hearsay.simulations.review.verdict.ReviewVerdict;
import hearsay.simulations.review.verdict.Reviewer;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Reviews outputs that [RealDeploymentsIT] recorded, and changed versions of them.
/// `-Dhearsay.recordings=DIR` uses other recordings than the checked-in ones.
@Randomized
@ComputeOnly
class RecordedDeploymentsIT {

    private static final int MUTATION_COUNT = Integer.getInteger("hearsay.fuzz", 200) / 200;

    static List<Recording> recordings() throws Exception {
        String customDirectory = System.getProperty("hearsay.recordings", "");
        return Recording.readAll(
                customDirectory.isEmpty()
                        ? Path.of(RecordedDeploymentsIT.class.getResource("/recordings").toURI())
                        : Path.of(customDirectory));
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void no_format_is_falsely_safe_and_live_review_is_correct(Recording recording)
            throws Exception {
        List<ReviewComparison> comparisons =
                ReviewComparison.of(recording, ReviewEffort.RULES_ONLY);

        assertThat(comparisons)
                .noneMatch(comparison -> comparison.agreement() == Agreement.FALSE_SAFE);
        assertThat(comparisons)
                .filteredOn(comparison -> comparison.output().equals(Recording.LIVE_FILE))
                .allMatch(comparison -> comparison.agreement() == Agreement.RIGHT);
        for (String output : recording.outputs().keySet())
            assertThat(recording.inventory(output).ignoredLines()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void the_verdict_does_not_depend_on_format_line_order_encoding_or_names(Recording recording)
            throws Exception {
        var random = new Random(recording.name().hashCode());
        Set<ReviewVerdict> allVerdicts = EnumSet.noneOf(ReviewVerdict.class);
        for (var output : recording.outputs().entrySet()) {
            ReviewVerdict verdict = verdict(output.getValue());
            allVerdicts.add(verdict);
            String windowsText =
                    output.getValue()
                            .replace("\r", "")
                            .replace("\n", "\r\n")
                            .replace(' ', '\u00A0');
            assertThat(
                            verdict(
                                    TextFileReader.decodePasted(
                                            windowsText.getBytes(StandardCharsets.UTF_8), "input")))
                    .as(output.getKey())
                    .isEqualTo(verdict);
            String renamed =
                    Pattern.compile("127\\.0\\.1\\.(\\d+)")
                            .matcher(output.getValue())
                            .replaceAll(ip -> "10.9.8." + (99 - Integer.parseInt(ip.group(1))));
            assertThat(verdict(renamed)).as(output.getKey()).isEqualTo(verdict);
            if (!output.getKey().matches("nodes\\.txt|.*\\.conf")) continue;
            List<String> lines = new ArrayList<>(output.getValue().lines().toList());
            Collections.shuffle(lines, random);
            assertThat(verdict(String.join("\n", lines))).as(output.getKey()).isEqualTo(verdict);
        }
        // The formats may disagree only about a defect, which some of them cannot show.
        if (recording.defect() == DeploymentSpec.Defect.NONE)
            assertThat(allVerdicts)
                    .filteredOn(verdict -> verdict != ReviewVerdict.CANNOT_TELL)
                    .hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void corrupted_input_yields_verdict_or_input_error(Recording recording) throws Exception {
        var random = new Random(recording.name().hashCode());
        for (String text : recording.outputs().values())
            for (int i = 0; i < MUTATION_COUNT; i++) {
                String corrupted = corrupt(text, random);
                try {
                    Review review = review(corrupted);
                    assertThat(ReviewText.of(review, true))
                            .endsWith(review.verdict().text() + "\n");
                    for (ReviewAnswer answer : review.answers())
                        if (!answer.survey().findings().isEmpty())
                            new ScenarioWriter(answer.survey().deployment())
                                    .scenario("x", List.of(), Duration.ofSeconds(1), 1)
                                    .parse();
                } catch (InputException rejection) {
                    assertThat(rejection.reason()).isNotBlank();
                } catch (RuntimeException e) {
                    throw new AssertionError(corrupted, e);
                }
            }
    }

    private static String corrupt(String text, Random random) {
        List<String> tokens = new ArrayList<>(List.of(text.splitWithDelimiters("[\\s\":,@-]", -1)));
        List<String> edgeTokens =
                List.of(
                        "",
                        "-1",
                        "0",
                        "99999999999999999999",
                        "16384",
                        "\n",
                        "\"",
                        "[",
                        "]",
                        "master",
                        "slave",
                        "fail",
                        ":",
                        "*");
        for (int edits = random.nextInt(1, 12); edits > 0; edits--) {
            int index = random.nextInt(tokens.size());
            switch (random.nextInt(8)) {
                case 0 ->
                        tokens.subList(
                                        index + 1,
                                        Math.min(tokens.size(), index + 1 + random.nextInt(200)))
                                .clear();
                case 1, 2, 3 -> tokens.set(index, tokens.get(random.nextInt(tokens.size())));
                default -> tokens.set(index, edgeTokens.get(random.nextInt(edgeTokens.size())));
            }
        }
        return String.join("", tokens);
    }

    private static ReviewVerdict verdict(String text) throws InterruptedException {
        return review(text).verdict();
    }

    private static Review review(String text) throws InterruptedException {
        return Reviewer.review(
                InventoryReader.read(text, "input", Optional.empty()),
                new ReviewQuery.SingleFailures(),
                ReviewEffort.RULES_ONLY,
                _ -> {});
    }
}
