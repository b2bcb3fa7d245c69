package hearsay.simulations.launcher.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An agent's join tokens")
class JoinTokensTest {

    private final Iterator<JoinToken> tokens =
            IntStream.iterate(1, i -> i + 1)
                    .mapToObj(i -> new JoinToken("secret " + i, "hosts"))
                    .iterator();
    private Instant now = Instant.EPOCH;
    private final JoinTokens joinTokens = new JoinTokens(tokens::next, () -> now);

    @Test
    void token_is_single_use_and_rotates() {
        assertThat(joinTokens.current().secret()).isEqualTo("secret 1");
        assertThat(joinTokens.consume("secret 1", "b")).isTrue();
        assertThat(joinTokens.consume("secret 1", "c")).isFalse();
        assertThat(joinTokens.status("secret 1")).isEqualTo(new JoinTokens.Used("b"));
        assertThat(joinTokens.current().secret()).isEqualTo("secret 2");
        assertThat(joinTokens.consume("secret 2", "c")).isTrue();
    }

    @Test
    void rejects_token_that_was_never_issued() {
        JoinToken issued = joinTokens.current();
        assertThat(joinTokens.consume("secret 9", "b")).isFalse();
        assertThat(joinTokens.status("secret 9")).isEqualTo(new JoinTokens.Unknown());
        assertThat(joinTokens.current()).isEqualTo(issued);
    }

    @Test
    void token_is_replaced_after_half_an_hour_and_expires_after_one() {
        assertThat(joinTokens.current().secret()).isEqualTo("secret 1");
        now = now.plus(Duration.ofMinutes(59));
        assertThat(joinTokens.current().secret()).isEqualTo("secret 2");
        assertThat(joinTokens.status("secret 1")).isInstanceOf(JoinTokens.Valid.class);
        now = now.plus(Duration.ofMinutes(1));
        assertThat(joinTokens.consume("secret 1", "b")).isFalse();
        assertThat(joinTokens.status("secret 1")).isEqualTo(new JoinTokens.Expired());
        assertThat(joinTokens.consume("secret 2", "b")).isTrue();
    }
}
