package hearsay.simulations.observer.protocol;

import hearsay.simulations.faults.fault.MessageType;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the messages of a sync in what a master writes to one connection.
///
/// ```
/// +CONTINUE <id>                                       continue
/// +DUALCHANNELSYNC, +RDBCHANNELSYNC <client>           dual-channel
/// +FULLRESYNC <id> <offset>, $ENDOFF:<offset> <id> …   fullresync
/// $<length>, $EOF:<mark>                               snapshot
/// the RDB's last opcode and checksum, and any mark     snapshot-end
/// ```
///
/// A server writes each of these lines in one piece. A length looks like the start of any bulk
/// string, so it counts only after `fullresync`.
final class SyncDecoder {

    /// @param position the index in the write at which the message begins
    record Found(int position, ProtocolMessage message) {}

    private static final Pattern REPLY =
            Pattern.compile(
                    "\n*(\\+CONTINUE \\w{40}|\\+FULLRESYNC \\w{40} \\d+|\\$ENDOFF:\\d+ \\w{40} [-\\d ]+"
                            + "|\\+DUALCHANNELSYNC|\\+RDBCHANNELSYNC \\d+)\r\n");
    private static final Pattern PREAMBLE =
            Pattern.compile("\n*\\$(?:EOF:(\\w{40})|(\\d{1,18}))\r\n");

    /// An RDB ends with one opcode and a checksum of 8 bytes.
    private static final int TRAILER_BYTES = 9;

    private sealed interface Phase {}

    private record Idle() implements Phase {}

    private record Announced() implements Phase {}

    private record FromDisk(long remainingBytes) implements Phase {}

    /// @param tail the last bytes so far, in which the mark may have begun
    private record Diskless(String mark, String tail) implements Phase {}

    private Phase phase = new Idle();

    /// @param write the bytes of the next write, one in each character
    List<Found> decode(String write) {
        List<Found> found = new ArrayList<>();
        int position = 0;
        if (phase instanceof Idle) position = readReply(write, found);
        if (phase instanceof Idle || phase instanceof Announced)
            position = readPreamble(write, position, found);
        readSnapshot(write, position, found);
        return found;
    }

    private int readReply(String write, List<Found> found) {
        Matcher reply = REPLY.matcher(write);
        if (!reply.lookingAt()) return 0;
        String[] words = reply.group(1).split("[ :]", -1);
        var message =
                switch (words[0]) {
                    case "+CONTINUE" -> ProtocolMessage.create(MessageType.CONTINUE, words[1]);
                    case "+FULLRESYNC" ->
                            ProtocolMessage.create(MessageType.FULLRESYNC, words[2], words[1]);
                    case "$ENDOFF" ->
                            ProtocolMessage.create(MessageType.FULLRESYNC, words[1], words[2]);
                    default -> ProtocolMessage.create(MessageType.DUAL_CHANNEL);
                };
        found.add(new Found(0, message));
        if (message.type() == MessageType.FULLRESYNC) phase = new Announced();
        return reply.end();
    }

    private int readPreamble(String write, int position, List<Found> found) {
        Matcher preamble = PREAMBLE.matcher(write).region(position, write.length());
        if (!preamble.lookingAt()) return position;
        String mark = preamble.group(1);
        if (mark == null && phase instanceof Idle) return position;
        phase =
                mark == null
                        ? new FromDisk(Long.parseLong(preamble.group(2)))
                        : new Diskless(mark, "");
        found.add(
                new Found(
                        position,
                        ProtocolMessage.create(
                                MessageType.SNAPSHOT, FieldType.format(mark != null))));
        return preamble.end();
    }

    private void readSnapshot(String write, int position, List<Found> found) {
        if (phase instanceof FromDisk(long remainingBytes)) {
            int count = write.length() - position;
            if (count < remainingBytes) phase = new FromDisk(remainingBytes - count);
            else found.add(endSnapshot(position, (int) remainingBytes));
        } else if (phase instanceof Diskless(String mark, String tail)) {
            String text = tail + write.substring(position);
            int index = text.indexOf(mark);
            if (index < 0)
                phase =
                        new Diskless(
                                mark, text.substring(Math.max(0, text.length() - mark.length())));
            else found.add(endSnapshot(position, index - tail.length()));
        }
    }

    /// @param rdbBytes the distance from `position` to the end of the RDB
    private Found endSnapshot(int position, int rdbBytes) {
        phase = new Idle();
        return new Found(
                position + Math.max(0, rdbBytes - TRAILER_BYTES),
                ProtocolMessage.create(MessageType.SNAPSHOT_END));
    }
}
