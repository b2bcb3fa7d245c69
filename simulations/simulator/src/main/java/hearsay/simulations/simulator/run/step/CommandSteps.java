package hearsay.simulations.simulator.run.step;

import hearsay.client.connection.Reply;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.text.CommandRedactor;
import hearsay.simulations.observer.protocol.Participants;
import hearsay.simulations.simulator.run.step.StepReport.Result;
import hearsay.simulations.simulator.run.step.StepReport.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs the steps that send commands and check replies.
final class CommandSteps {
    /// The time after which a command has `(no reply)`, unless its step allows more.
    static final long REPLY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MIN_ARRIVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final String NO_REPLY = "(no reply)";
    private static final String CLOSED = "(closed)";

    private final StepContext context;
    private final FaultScheduler scheduler;
    private final Consumer<Result> onEnd;

    /// The connections stay open, so that commands such as ASKING and MULTI affect later ones.
    private final Map<Integer, StepClient> shared = new TreeMap<>();

    private final Map<String, StepClient> named = new TreeMap<>();
    private final List<Rejection> rejections = new ArrayList<>();
    private boolean isOver;

    CommandSteps(StepContext context, FaultScheduler scheduler, Consumer<Result> onEnd) {
        this.context = context;
        this.scheduler = scheduler;
        this.onEnd = onEnd;
    }

    /// Returns the nodes that a command goes to. A named client stays with its first node.
    List<Integer> receiversOf(Step step, Step.Send send) {
        StepClient client = named.get(send.client());
        List<Integer> selected = send.nodes().resolve(context);
        if (client == null) return selected;
        if (!selected.contains(client.port))
            context.refuse(
                    step.line(),
                    "goes to %s, where its client is connected, although '%s' is now another node. Name the first node by its port, or use a new client for the other."
                            .formatted(client.port, send.nodes().format()));
        return List.of(client.port);
    }

    void send(Step step, Step.Send send, int port) {
        new Exchange(step, send, port).begin();
    }

    void expectReply(Step step, Step.ExpectReply expect) {
        StepClient client = Objects.requireNonNull(named.get(expect.client()));
        client.await(
                client::hasReply,
                expect.within().toNanos(),
                () -> {
                    Answer answer = take(client, CLOSED);
                    context.log.hideBefore(context.replyWrittenNanos());
                    end(
                            step,
                            answer.matches(expect.reply()) ? Status.PASSED : Status.FAILED,
                            answer.detail);
                });
    }

    void neverReply(Step step, Step.NeverReply never) {
        StepClient client = Objects.requireNonNull(named.get(never.client()));
        List<Boolean> samples =
                context.sample(
                        never.duration(),
                        () ->
                                !isOver
                                        && context.testbed.processes().isUp(client.port)
                                        && !client.isStalled()
                                        && !client.isOutdated());
        client.await(
                client::hasReply,
                never.duration().toNanos(),
                () -> {
                    context.log.hideBefore(context.testbed.nanos());
                    if (client.hasReply() || client.isClosed())
                        end(step, Status.FAILED, take(client, CLOSED).detail);
                    else if (Participants.haveRun(samples)) end(step, Status.PASSED, "");
                    else
                        end(
                                step,
                                Status.UNDECIDED,
                                "No reply could have come, because %s was down, paused or cut off."
                                        .formatted(client.port));
                });
    }

    /// Describes the pending commands that were rejected at once, unless a step has read the error.
    List<String> unnoticedRejections() {
        return rejections.stream()
                .filter(each -> each.client.isUnread(each.error))
                .map(each ->
                        "The pending command in line %s was rejected with %s. If that is expected, read the error with expect = reply."
                                .formatted(each.step.line(), each.error.text().split(" ", 2)[0]))
                .toList();
    }

    void close() {
        isOver = true;
        shared.values().forEach(StepClient::close);
        named.values().forEach(StepClient::close);
    }

    private void end(Step step, Status status, String detail) {
        onEnd.accept(new Result(step, status, context.testbed.nanos(), detail));
    }

    private record Rejection(Step step, StepClient client, Reply.Failure error) {}

    /// A reply, or the reason why there is none.
    ///
    /// @param texts the forms that a pattern may match
    /// @param detail the form for reports
    private record Answer(boolean isReply, boolean isSuccess, List<String> texts, String detail) {
        boolean matches(Optional<String> expected) {
            return expected.map(glob ->
                            isReply
                                    ? texts.stream()
                                            .anyMatch(
                                                    text -> FieldCondition.matchesGlob(glob, text))
                                    : texts.contains(glob))
                    .orElse(isSuccess);
        }
    }

    private Answer take(StepClient client, String textIfClosed) {
        Optional<Reply> reply = client.takeReply();
        String absence = client.isClosed() && client.wasOpened() ? textIfClosed : NO_REPLY;
        String text =
                reply.map(CommandSteps::textOf).map(context.names::replaceIds).orElse(absence);
        String typedText =
                reply.map(CommandSteps::typedTextOf).map(context.names::replaceIds).orElse(absence);
        boolean isError = reply.orElse(null) instanceof Reply.Failure;
        String shown = isError && client.hasSentSecret ? text.split(" ", 2)[0] : text;
        if (client.isIdle()) client.hasSentSecret = false;
        return new Answer(
                reply.isPresent(),
                reply.isPresent() && !isError,
                List.of(text, typedText),
                client.port + " answered: " + shown);
    }

    /// Formats a reply without its types, so that one pattern serves for RESP2 and RESP3.
    private static String textOf(Reply reply) {
        return switch (reply) {
            case Reply.Array(var items) -> join(items.stream());
            case Reply.Set(var items) -> join(items.stream());
            case Reply.Push(var items) -> join(items.stream());
            case Reply.Map(var pairs) ->
                    join(pairs.stream().flatMap(pair -> Stream.of(pair.key(), pair.value())));
            case Reply.Nil nil -> nil.pretty();
            case Reply.Bool bool -> bool.pretty();
            default -> reply.text();
        };
    }

    private static String join(Stream<Reply> items) {
        return items.map(CommandSteps::textOf).collect(Collectors.joining(" "));
    }

    /// Formats the types of RESP3 as redis-cli does. Scenarios of earlier releases match this form.
    private static String typedTextOf(Reply reply) {
        return switch (reply) {
            case Reply.Array(var items) ->
                    items.stream().map(CommandSteps::typedTextOf).collect(Collectors.joining(" "));
            case Reply.Bulk bulk -> bulk.text();
            case Reply.Failure(var text) -> text;
            case Reply.Int number -> number.text();
            default -> reply.pretty();
        };
    }

    /// A `send` to one node, with its repetitions.
    private final class Exchange {
        final Step step;
        final Step.Send send;
        final int port;
        final String command;
        final boolean isNamed;
        final long startNanos = context.testbed.nanos();
        long attemptNanos = startNanos;
        long previousAttemptNanos;
        int attemptCount;

        Exchange(Step step, Step.Send send, int port) {
            this.step = step;
            this.send = send;
            this.port = port;
            command = send.command().command();
            isNamed = !send.client().isEmpty();
        }

        void begin() {
            if (isOver) return;
            StepClient client =
                    isNamed
                            ? named.computeIfAbsent(
                                    send.client(), _ -> new StepClient(context.testbed, port))
                            : sharedClient();
            if (!client.isIdle() && !send.isPending()) {
                end(
                        step,
                        Status.UNDECIDED,
                        "The client has an earlier reply to read. Add { expect = reply, client = %s } before this step."
                                .formatted(send.client()));
                return;
            }
            previousAttemptNanos = attemptNanos;
            attemptNanos = context.testbed.nanos();
            if (++attemptCount == 1) context.log.hideAll(attemptNanos);
            else context.log.hideEarlierAttempts(attemptNanos);
            client.hasSentSecret |= !CommandRedactor.ofLine(command).equals(command);
            scheduler.call(client, port, command, _ -> {});
            if (send.isPending())
                client.await(client::wasOpened, REPLY_TIMEOUT_NANOS, () -> awaitArrival(client));
            else client.await(client::hasReply, REPLY_TIMEOUT_NANOS, () -> onWaited(client));
        }

        private StepClient sharedClient() {
            StepClient client = shared.get(port);
            if (client != null && !client.isClosed() && !client.isOutdated() && client.isIdle())
                return client;
            if (client != null) client.close();
            client = new StepClient(context.testbed, port);
            shared.put(port, client);
            return client;
        }

        /// The next step must not overtake a pending command.
        private void awaitArrival(StepClient client) {
            if (client.isClosed() || !client.wasOpened())
                end(step, Status.FAILED, "The client has no connection to %s.".formatted(port));
            else
                context.after(
                        Math.max(MIN_ARRIVAL_NANOS, 2 * context.exchangeNanos),
                        () -> onArrived(client));
        }

        private void onArrived(StepClient client) {
            client.lastError()
                    .ifPresent(error -> rejections.add(new Rejection(step, client, error)));
            pass("");
        }

        private void onWaited(StepClient client) {
            boolean mayStillCome =
                    !client.hasReply() && !client.isClosed() && (isNamed || !client.isOutdated());
            // A master waits up to 10 s for its replicas before it shuts down.
            boolean isShuttingDown =
                    send.reply().isEmpty()
                            && command.matches("(?i)shutdown.*")
                            && client.wasOpened()
                            && !client.isStalled();
            if (mayStillCome && isShuttingDown && remainingNanos() <= 0)
                context.refuse(
                        step.line(),
                        "has sent SHUTDOWN, but %s has not exited yet. Wait for that with a longer 'within', or go on at once with pending = yes."
                                .formatted(port));
            if (mayStillCome
                    && remainingNanos() > 0
                    && !send.reply().equals(Optional.of(NO_REPLY))) {
                client.await(
                        client::hasReply,
                        Math.min(RETRY_NANOS, remainingNanos()),
                        () -> onWaited(client));
                return;
            }
            Answer answer = take(client, isNamed ? CLOSED : NO_REPLY);
            // A late reply must not be matched to a later command.
            if (!answer.isReply && !isNamed) client.close();
            if ((isShuttingDown && !answer.isReply) || answer.matches(send.reply()))
                onMatch(answer);
            else if (remainingNanos() > 0) context.after(RETRY_NANOS, this::begin);
            else end(step, Status.FAILED, answer.detail);
        }

        private void onMatch(Answer answer) {
            boolean hasBlocked = context.replyWrittenNanos() > attemptNanos;
            if (hasBlocked) context.log.hideBefore(context.replyWrittenNanos());
            else if (attemptCount > 1)
                context.log.addGap(port, previousAttemptNanos, context.testbed.nanos());
            long takenNanos = context.replyWrittenNanos() - startNanos;
            if (answer.isReply
                    && send.within().isPositive()
                    && takenNanos > send.within().toNanos() + RETRY_NANOS)
                context.refuse(
                        step.line(),
                        "got its reply later than 'within' says, because a send waits at least 2s. Raise 'within', or limit that time with pending = yes and expect = reply.");
            pass(answer.detail);
        }

        private long remainingNanos() {
            return startNanos + send.within().toNanos() - context.testbed.nanos();
        }

        private void pass(String detail) {
            onEnd.accept(new Result(step, Status.PASSED, startNanos, detail));
        }
    }
}
