package hearsay.node.dispatch;

import hearsay.gossip.member.OpenSlotRequest;
import hearsay.node.keyspace.Keyspace;
import hearsay.node.resp.Arguments;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Counts how many keys of a request or transaction exist on this node. Used only while their slot
/// is migrating or importing.
final class KeyPresenceCounter {

    private int presentCount;
    private int missingCount;
    private @Nullable Arguments firstRequest;
    private int firstIndex;
    private boolean hasMultipleKeys;

    void add(Keyspace keyspace, Command command, Arguments request) {
        command.forEachKey(request, index -> add(keyspace, request, index));
    }

    private void add(Keyspace keyspace, Arguments request, int index) {
        if (presentCount + missingCount == 0) {
            firstRequest = request;
            firstIndex = index;
        } else if (firstRequest != null && !isSameKey(firstRequest, firstIndex, request, index)) {
            hasMultipleKeys = true;
        }
        var key = keyspace.peek(request.buffer(), request.offset(index), request.length(index));
        if (key == null) missingCount++;
        else presentCount++;
    }

    private static boolean isSameKey(Arguments request, int i, Arguments other, int j) {
        int from = request.offset(i);
        int otherFrom = other.offset(j);
        return Arrays.equals(
                request.buffer(),
                from,
                from + request.length(i),
                other.buffer(),
                otherFrom,
                otherFrom + other.length(j));
    }

    OpenSlotRequest toOpenSlotRequest(boolean asking, Command command) {
        return new OpenSlotRequest(
                presentCount, missingCount, hasMultipleKeys, asking, command.is(Flag.MOVES_KEYS));
    }
}
