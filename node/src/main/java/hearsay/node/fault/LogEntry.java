package hearsay.node.fault;

import hearsay.node.dispatch.CommandTable;
import hearsay.node.fault.LoggedCommand.Delivery;
import hearsay.node.fault.LoggedCommand.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One command of a client, from its arrival to the delivery of its reply.
final class LogEntry extends LogElement {

    static final byte[] NO_REPLY = {};

    /// Heap taken by an entry, its summary and a short reply, without the arguments.
    private static final int OVERHEAD_BYTES = 256;

    final CommandSummary command;

    private ClientIdentity client;

    /// False while the command waits behind one that may change the connection's identity.
    private boolean isClientKnown = true;

    private Outcome outcome = Outcome.PENDING;
    private String unknownReason = "";
    private byte[] reply = NO_REPLY;
    private Delivery delivery = Delivery.PENDING;

    /// True once the delivery is that of the result in EXEC's reply, and no longer that of QUEUED.
    private boolean hasDeliveryOfExec;

    private long faultId;
    private boolean isWithdrawn;

    /// For an EXEC, the logged commands of its transaction.
    private List<LogEntry> transaction = List.of();

    /// The table that decodes the command from a [CommandBatch]; null while it must not be packed.
    private volatile @Nullable CommandTable packingTable;

    LogEntry(int node, long connection, ClientIdentity client, CommandSummary command) {
        super(node, connection);
        this.client = client;
        this.command = command;
    }

    // --- On the server's thread

    /// Makes the entry match every name, library and user until [#setClient] is called.
    synchronized void setClientUnknown() {
        isClientKnown = false;
    }

    synchronized void setClient(ClientIdentity identity) {
        client = identity;
        isClientKnown = true;
    }

    synchronized void setTransaction(List<LogEntry> queued) {
        transaction = queued;
    }

    synchronized List<LogEntry> transaction() {
        return transaction;
    }

    /// @param replyPrefix at most [ReplySummary#MAX_BYTES] bytes from the start of the reply
    synchronized void setOutcome(Outcome newOutcome, byte[] replyPrefix) {
        outcome = newOutcome;
        int needed = ReplySummary.neededLength(replyPrefix, 0, replyPrefix.length);
        reply = needed == replyPrefix.length ? replyPrefix : Arrays.copyOf(replyPrefix, needed);
    }

    synchronized void setOutcome(Outcome newOutcome) {
        outcome = newOutcome;
    }

    /// @param reason completes "it is unknown whether the command was executed, because"
    synchronized void setUnknown(String reason) {
        outcome = Outcome.UNKNOWN;
        unknownReason = reason;
        for (var queued : transaction) queued.setUnknown(reason);
    }

    /// Records that the command was not executed, and that there will be no reply.
    void setAbandoned() {
        setOutcome(Outcome.NOT_EXECUTED);
        setDelivery(Delivery.NONE);
    }

    @Override
    synchronized void setDelivery(Delivery newDelivery) {
        if (!hasDeliveryOfExec) delivery = newDelivery;
        for (int i = 0; i < transaction.size(); i++)
            transaction.get(i).setDeliveryOfExec(newDelivery);
    }

    private synchronized void setDeliveryOfExec(Delivery newDelivery) {
        delivery = newDelivery;
        hasDeliveryOfExec = true;
    }

    synchronized void setFault(long id) {
        faultId = id;
        for (var queued : transaction) queued.setFault(id);
    }

    /// Removes the entry from the log, because its turn never came or it is not an application's.
    synchronized void withdraw() {
        isWithdrawn = true;
    }

    synchronized Outcome outcome() {
        return outcome;
    }

    /// Returns the commands whose results are in the reply, without those that did not run.
    synchronized List<CommandSummary> executedCommands() {
        var commands = new ArrayList<CommandSummary>();
        for (var queued : transaction)
            if (queued.outcome() == Outcome.EXECUTED) commands.add(queued.command);
        commands.add(command);
        return commands;
    }

    // --- Packing

    /// Declares that nothing but the delivery of the reply will change any more.
    void allowPacking(CommandTable table) {
        if (command.survivesPacking()) packingTable = table;
    }

    @Nullable CommandTable packingTable() {
        return packingTable;
    }

    synchronized ClientIdentity client() {
        return client;
    }

    synchronized boolean isUndelivered() {
        return delivery == Delivery.PENDING && !isWithdrawn;
    }

    /// Adds the command to a batch of a client, unless a batch would describe it differently.
    synchronized boolean tryPack(CommandBatch.Builder batch, ClientIdentity batchClient) {
        boolean isOrdinary =
                packingTable != null
                        && outcome == Outcome.EXECUTED
                        && delivery == Delivery.DELIVERED
                        && faultId == 0
                        && !isWithdrawn
                        && isClientKnown
                        && transaction.isEmpty()
                        && client.equals(batchClient);
        if (isOrdinary) batch.add(command.packedArgs(), reply);
        return isOrdinary;
    }

    // --- Queries

    @Override
    int commandCount() {
        return 1;
    }

    @Override
    long argumentBytes() {
        return command.size();
    }

    @Override
    long heapBytes() {
        return OVERHEAD_BYTES + command.size();
    }

    private boolean matches(CommandFilter filter) {
        if (isWithdrawn) return false;
        return (isClientKnown ? filter.matches(client) : filter.matchesAddress(client))
                && filter.matches(command);
    }

    @Override
    synchronized int executions(CommandFilter filter) {
        if (!matches(filter)) {
            if (outcome == Outcome.EXECUTED
                    && !isWithdrawn
                    && filter.matches(client)
                    && command.mayEscape(filter))
                throw new UncertainCountException(
                        ("the keys and categories of '%s' are unknown, because the server did not"
                                        + " describe it; count by the command's name alone")
                                .formatted(command.name()));
            return 0;
        }
        return switch (outcome) {
            case EXECUTED -> 1;
            case REJECTED, NOT_EXECUTED -> 0;
            case PENDING ->
                    throw new UncertainCountException(
                            ("'%s' is still pending on node %s and may yet be executed; count again"
                                            + " when it has been answered, or narrow the filter")
                                    .formatted(text(), node));
            case UNKNOWN ->
                    throw new UncertainCountException(
                            ("it is unknown whether node %s executed '%s', because %s; list the"
                                            + " commands instead of counting them, or check the data")
                                    .formatted(node, text(), unknownReason));
        };
    }

    /// Returns the command for a message, which may be printed on a terminal.
    private String text() {
        return String.join(" ", command.args()).replaceAll("\\p{Cc}", "?");
    }

    @Override
    synchronized void forEachMatch(CommandFilter filter, Consumer<LoggedCommand> visitor) {
        if (matches(filter)) visitor.accept(snapshot());
    }

    synchronized LoggedCommand snapshot() {
        return new LoggedCommand(
                sequence,
                timeMillis,
                node,
                connection,
                client.address(),
                client.name(),
                client.library(),
                client.user(),
                command.name(),
                command.args(),
                command.keys().stream().map(BinaryText::format).toList(),
                outcome,
                replyText(),
                delivery,
                faultId);
    }

    private synchronized String replyText() {
        if (reply.length == 0) return "";
        if (command.isExec() && reply[0] == '*' && reply[1] != '-') {
            // Only the commands know whether their results are secret.
            if (ReplyReader.headerNumber(reply, 0) != transaction.size())
                return CommandSummary.REDACTED;
            return ReplySummary.shorten(
                    transaction.stream()
                            .map(LogEntry::replyText)
                            .collect(Collectors.joining(", ", "[", "]")));
        }
        var text = ReplySummary.of(reply);
        if (reply[0] == '+' || !command.hasSecretReply()) return text;
        boolean isError = reply[0] == '-' || reply[0] == '!';
        return (isError ? text.split(" ", 2)[0] + " " : "") + CommandSummary.REDACTED;
    }
}
