package hearsay.client.connection;

import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Ends a chain of [CompletionStage]s.
public final class Stages {

    private Stages() {}

    /// Passes the result or the failure of a stage to an action.
    ///
    /// `whenComplete` would also fail a further stage with a new exception, and record its stack
    /// trace. A client whose node is down fails thousands of connection attempts a second.
    public static <T> void onCompletion(
            CompletionStage<T> stage, BiConsumer<@Nullable T, @Nullable Throwable> action) {
        var _ =
                stage.handle((result, failure) -> {
                    action.accept(result, failure);
                    return null;
                });
    }
}
