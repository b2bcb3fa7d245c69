package hearsay.simulations.simulator.judge.shard;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.client.connection.Reply;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.history.RequestFailure;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Vacancy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DowntimeTest {

    private static final long MILLI = 1_000_000;
    private static final OperationOutcome OK = OperationOutcome.Ok.DONE;
    private static final OperationOutcome REFUSED =
            new OperationOutcome.Refused(new Reply.Failure("NOREPLICAS"));
    private static final OperationOutcome UNANSWERED =
            new OperationOutcome.Unknown(
                    RequestFailure.of(RequestFailure.Kind.REPORTED, "timed out"));
    private static final ShardHistory TWENTY_SECONDS =
            new ShardHistory(
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    0,
                    20_000 * MILLI,
                    24_000 * MILLI,
                    4_000 * MILLI);

    private final List<Request> requests = new ArrayList<>();
    private final List<Vacancy> vacancies = new ArrayList<>();
    private long stuckNanos = ShardHistory.OPEN;

    @Test
    void outage_that_only_requests_show_lies_between_its_failures_and_the_successes_around_them() {
        add(0, 1, OK);
        add(1000, 1001, REFUSED);
        add(2000, 2001, REFUSED);
        add(4000, 4001, OK);

        Reading outage = longest();

        assertThat(outage.low()).isEqualTo(1002);
        assertThat(outage.seen()).isEqualTo(3001);
        assertThat(outage.high()).isBetween(3999.0, 4000.0);
    }

    @Test
    void client_timeout_is_not_an_outage_while_shard_accepts_writes() {
        add(1000, 1001, OK);
        add(1000, 3000, UNANSWERED);
        add(5000, 5001, OK);
        assertThat(longest().seen()).isLessThan(2);

        add(6000, 8000, UNANSWERED);
        assertThat(longest().high()).isInfinite();
    }

    @Test
    void last_failed_request_does_not_show_that_an_outage_cannot_end() {
        stuckNanos = 22_000 * MILLI;
        add(1000, 1001, OK);
        add(19_000, 21_000, UNANSWERED);
        assertThat(longest().isNever()).isFalse();

        add(21_000, 23_000, UNANSWERED);
        assertThat(longest().isNever()).isTrue();
    }

    @Test
    void request_that_succeeds_in_the_drain_ends_its_outage() {
        add(6000, 6001, OK);
        add(18_000, 21_000, OK);

        assertThat(longest()).isEqualTo(Reading.exact(3000));
    }

    @Test
    void wait_at_the_end_is_no_lasting_outage_on_a_slow_network() {
        add(18_000, 19_000, OK);
        add(19_100, 20_100, OK);

        assertThat(longest().high()).isEqualTo(1000);
    }

    @Test
    void rare_requests_do_not_join_two_vacancies() {
        for (long from : List.of(1000, 9000)) {
            vacancies.add(
                    new Vacancy(
                            0,
                            "7000",
                            LossCause.NOREPLICAS,
                            from * MILLI,
                            (from + 1000) * MILLI,
                            false));
            add(from + 500, from + 501, REFUSED);
        }

        assertThat(longest()).isEqualTo(Reading.exact(1000));
    }

    @Test
    void real_server_may_have_refused_between_two_successes() {
        add(1000, 1001, OK);
        add(15_000, 15_001, OK);

        assertThat(longest(new BlindSpots.Spot(0, 19_000 * MILLI, 19_000 * MILLI)).high())
                .isBetween(13_999.0, 14_000.0);
    }

    private Reading longest(BlindSpots.Spot... spots) {
        return new Downtime(
                        TWENTY_SECONDS, vacancies, requests, _ -> false, List.of(spots), stuckNanos)
                .longest();
    }

    private void add(long sentMillis, long endMillis, OperationOutcome outcome) {
        long sent = sentMillis * MILLI;
        long completed = outcome.equals(UNANSWERED) ? Operation.NEVER : endMillis * MILLI;
        var operation =
                new Operation(0, "key", ClientCall.INCR, 1, sent, completed, outcome, "7000");
        requests.add(
                new Request(operation, sent, sent + 2000 * MILLI, endMillis * MILLI, outcome, 1));
    }
}
