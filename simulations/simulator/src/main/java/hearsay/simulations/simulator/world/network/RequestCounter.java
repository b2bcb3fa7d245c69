package hearsay.simulations.simulator.world.network;

/// Counts the requests in a stream of RESP without keeping its bytes.
final class RequestCounter {

    /// The first byte of the current line, or 0 at the start of a line.
    private byte type;

    private long number;
    private long missingArguments;
    private long missingBytes;

    /// Returns the number of requests that end within the next bytes of the stream.
    int count(byte[] bytes, int length) {
        int count = 0;
        int index = 0;
        while (index < length) {
            if (missingBytes > 0) {
                int skipped = (int) Math.min(missingBytes, length - index);
                index += skipped;
                missingBytes -= skipped;
                if (missingBytes == 0 && --missingArguments == 0) count++;
                continue;
            }
            byte next = bytes[index++];
            if (next == '\n') count += endLine();
            else if (type == 0) type = next;
            else if (next >= '0' && next <= '9') number = 10 * number + next - '0';
        }
        return count;
    }

    /// Returns 1 if the line was an inline command, and otherwise 0.
    private int endLine() {
        boolean isInline = false;
        if (missingArguments > 0) missingBytes = number + 2;
        else if (type == '*') missingArguments = number;
        else isInline = type != 0 && type != '\r';
        type = 0;
        number = 0;
        return isInline ? 1 : 0;
    }
}
