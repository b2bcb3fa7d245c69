package hearsay.simulations.clients.driver;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// An order with all that the driver has said about it. Times are milliseconds since the epoch, as
/// in the command log.
///
/// @param answer null while the call is in progress
/// @param messages the messages of a subscription, or the jobs that a worker has started
public record Call(Order order, long sentAt, @Nullable Answer answer, List<Message> messages) {

    public enum Kind {
        VALUE,
        ERROR,
        UNSUPPORTED
    }

    public record Answer(Kind kind, @Nullable Object value, long at) {}

    public record Message(String text, long at) {}

    public boolean is(Order.Op op) {
        return order.op() == op;
    }

    public boolean isAnswered() {
        return answer != null;
    }

    /// Returns the time of the answer, or [Long#MAX_VALUE] if there is none.
    public long answeredAt() {
        return answer == null ? Long.MAX_VALUE : answer.at();
    }

    /// Returns the value or the error as text; empty without an answer.
    public String answerText() {
        return answer == null ? "" : String.valueOf(answer.value());
    }

    public boolean isUnsupported() {
        return answer != null && answer.kind() == Kind.UNSUPPORTED;
    }

    /// Returns whether the library told the application that the whole call succeeded.
    public boolean succeeded() {
        if (answer == null || answer.kind() != Kind.VALUE) return false;
        if (is(Order.Op.POP)) return answer.value() != null && !answer.value().equals(false);
        return IntStream.range(0, order.writes().size())
                .allMatch(index -> result(index).isPresent());
    }

    /// Returns the value that the application got for a write, or empty if it failed. Libraries
    /// report failure as null or false, and within a batch also as any value other than a number.
    public Optional<String> result(int index) {
        if (answer == null || answer.kind() != Kind.VALUE) return Optional.empty();
        Object value = answer.value();
        if (order.isBatch()) {
            value =
                    value instanceof List<?> items && index < items.size()
                            ? items.get(index)
                            : null;
            if (!String.valueOf(value).matches("-?[0-9]+(\\.0+)?")) return Optional.empty();
        }
        if (value == null || value.equals(false)) return Optional.empty();
        return Optional.of(value.toString().replaceFirst("^([0-9]+)\\.0+$", "$1"));
    }
}
