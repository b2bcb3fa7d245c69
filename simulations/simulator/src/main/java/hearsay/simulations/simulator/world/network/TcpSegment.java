package hearsay.simulations.simulator.world.network;

import hearsay.simulations.simulator.world.scheduler.QueuedEvent;

/// A segment in transit between the two ends of a connection. It is also the scheduled event of its
/// own arrival.
abstract class TcpSegment extends QueuedEvent {

    /// Size of an empty packet in bytes: the IP and TCP headers.
    static final int HEADER_BYTES = 40;

    final Socket from;

    TcpSegment(Socket from) {
        this.from = from;
    }

    /// Returns the size on the wire in bytes.
    int size() {
        return HEADER_BYTES;
    }

    /// Returns a type code for the network fingerprint.
    abstract int kind();

    /// Delivers this segment to the process that owns `to`.
    void deliver(Socket to) {}

    /// Called when this segment will never arrive.
    void discard() {}

    @Override
    public void run() {
        var to = from.peer();
        if (to != null) to.onSegment(this);
    }

    /// The SYN that starts a connection.
    static final class Syn extends TcpSegment {

        Syn(Socket from) {
            super(from);
        }

        @Override
        int kind() {
            return 1;
        }

        @Override
        public void run() {
            from.onSyn();
        }
    }

    /// SYN-ACK: a process listens on the port, even if it is paused.
    static final class SynAck extends TcpSegment {

        SynAck(Socket from) {
            super(from);
        }

        @Override
        int kind() {
            return 2;
        }

        @Override
        public void run() {
            var initiator = from.peer();
            if (initiator != null) initiator.onSynAck();
        }
    }

    /// The ACK that completes a connection.
    static final class Ack extends TcpSegment {

        Ack(Socket from) {
            super(from);
        }

        @Override
        int kind() {
            return 3;
        }

        @Override
        public void run() {
            var accepted = from.peer();
            if (accepted != null) accepted.onAck();
        }
    }

    /// The FIN that closes a connection.
    static final class Fin extends TcpSegment {

        Fin(Socket from) {
            super(from);
        }

        @Override
        int kind() {
            return 4;
        }

        @Override
        void deliver(Socket to) {
            to.onDisconnected();
        }
    }

    /// The RST of a socket that was closed with unread input.
    static final class Rst extends TcpSegment {
        Rst(Socket from) {
            super(from);
        }

        @Override
        int kind() {
            return 7;
        }

        @Override
        void deliver(Socket to) {
            to.onError(Socket.RESET);
        }
    }
}
