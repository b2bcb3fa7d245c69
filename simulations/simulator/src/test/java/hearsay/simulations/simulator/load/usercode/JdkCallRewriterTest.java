package hearsay.simulations.simulator.load.usercode;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRange;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;

class JdkCallRewriterTest {

    static final class DirectCall {
        double random() {
            return Math.random();
        }
    }

    static final class MethodReference {
        DoubleSupplier random() {
            return Math::random;
        }
    }

    @Test
    void redirects_calls_and_method_references_to_shims() throws IOException {
        for (Class<?> type : List.of(DirectCall.class, MethodReference.class))
            assertThat(new String(JdkCallRewriter.rewrite(classFile(type)), ISO_8859_1))
                    .contains("JdkShims")
                    .doesNotContain("java/lang/Math");
    }

    @Test
    void returns_same_array_when_nothing_is_rewritten() throws IOException {
        byte[] file = classFile(SeedRange.class);

        assertThat(JdkCallRewriter.rewrite(file)).isSameAs(file);
    }

    private static byte[] classFile(Class<?> type) throws IOException {
        String resource = "/" + type.getName().replace('.', '/') + ".class";
        try (var in = Objects.requireNonNull(type.getResourceAsStream(resource))) {
            return in.readAllBytes();
        }
    }
}
