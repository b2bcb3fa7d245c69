package hearsay.simulations;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import hearsay.simulations.evidence.Checkout;
import hearsay.simulations.launcher.process.Signal;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Checks that the fast test tier (classes named `*Test`) is hermetic. A test that violates one of
/// these rules belongs in a class named `*IT`.
@ComputeOnly
class FastTierIT {

    private static final DescribedPredicate<JavaClass> FAST_TIER =
            DescribedPredicate.describe(
                    "are in the fast tier",
                    type ->
                            type.getName().matches("[^$]*Test(\\$.*)?")
                                    && !type.getName().matches(".*\\.SmokeTest(\\$.*)?"));

    private static JavaClasses allClasses;

    @BeforeAll
    static void importAllModules() throws IOException {
        List<Path> directories =
                Checkout.sourceDirectories().stream()
                        // The test kit's jar repeats classes of other modules.
                        .filter(sources -> !sources.getParent().endsWith("testkit/jar"))
                        .flatMap(sources ->
                                Stream.of("classes", "test-classes")
                                        .map(sources.resolveSibling("target")::resolve))
                        .filter(Files::isDirectory)
                        .toList();
        // After a package build, the classes of the cli module include the recompiled picocli.
        allClasses =
                new ClassFileImporter()
                        .withImportOption(location -> !location.contains("/picocli/"))
                        .importPaths(directories);
        assertThat(allClasses.that(simpleNameEndingWith("Test"))).hasSizeGreaterThan(300);
    }

    @AfterAll
    static void releaseMemory() {
        allClasses = null;
    }

    @Test
    void no_test_starts_a_process_sleeps_or_opens_a_socket() {
        classes().that(FAST_TIER).should(new HermeticCondition()).check(allClasses);
    }

    @Test
    void no_test_measures_time() {
        noClasses()
                .that(FAST_TIER)
                .should()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .check(allClasses);
    }

    @Test
    void every_transcript_test_also_runs_against_real_server() {
        classes()
                .that(simpleNameEndingWith("Test"))
                .and(DescribedPredicate.describe("have transcripts", FastTierIT::hasTranscripts))
                .should()
                .beAnnotatedWith("hearsay.node.Transcripts")
                .check(allClasses);
    }

    private static boolean hasTranscripts(JavaClass test) {
        return allClasses.get("hearsay.node.DifferentialTranscript").getAccessesToSelf().stream()
                .filter(access -> access.getName().equals("twinConversation"))
                .anyMatch(access ->
                        access.getOriginOwner()
                                .getName()
                                .replaceFirst("\\$.*", "")
                                .equals(test.getName()));
    }

    @Test
    void hermetic_rule_follows_helpers_lambdas_and_main_code() {
        ArchRule rule = classes().that().haveSimpleName("Offender").should(new HermeticCondition());
        assertThat(rule.evaluate(allClasses).getFailureReport().toString())
                .contains("ServerSocket.<init>", "Awaitility.await", "ProcessBuilder.<init>");
    }

    /// A fixture that violates the rule in three ways. It is only analysed, never run.
    static final class Offender {
        void sleepInHelper() {
            Eventually.holds(() -> {});
        }

        Callable<Object> listenInLambda() {
            return () -> new ServerSocket(0);
        }

        void launchInMainCode() {
            Signal.STOP.to(ProcessHandle.current());
        }
    }
}
