package hearsay.client.mailbox;

import hearsay.node.link.LinkListener;

/// Bytes that a link without a socket passes to its listener.
public final class IncomingBytes implements LinkListener.Incoming {

    private final byte[] bytes;
    private final int length;

    public IncomingBytes(byte[] bytes, int length) {
        this.bytes = bytes;
        this.length = length;
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public void copyTo(byte[] target, int offset) {
        System.arraycopy(bytes, 0, target, offset, length);
    }
}
