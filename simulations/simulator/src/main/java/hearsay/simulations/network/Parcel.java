package hearsay.simulations.network;

import hearsay.simulations.runtime.Occurrence;

/// Something on its way between the two ends of a connection; as an appointment, its arrival.
abstract class Parcel extends Occurrence {

    /// What a packet without contents weighs: the headers of IP and TCP.
    static final int PACKET = 40;

    final Socket from;

    Parcel(Socket from) {
        this.from = from;
    }

    /// Bytes on the wire.
    int size() {
        return PACKET;
    }

    /// A number for the fingerprint.
    abstract int kind();

    /// Hands it to the process that `to` belongs to.
    void deliver(Socket to) {}

    /// It will never arrive.
    void discard() {}

    @Override
    public void run() {
        var to = from.peer();
        if (to != null) to.arrived(this);
    }

    /// SYN.
    static final class Knock extends Parcel {

        Knock(Socket from) {
            super(from);
        }

        @Override
        int kind() {
            return 1;
        }

        @Override
        public void run() {
            from.knocked();
        }
    }

    /// SYN and ACK: the kernel has a process that listens there, awake or not.
    static final class Answer extends Parcel {

        Answer(Socket from) {
            super(from);
        }

        @Override
        int kind() {
            return 2;
        }

        @Override
        public void run() {
            var opener = from.peer();
            if (opener != null) opener.answered();
        }
    }

    /// The ACK that completes a connection.
    static final class Greeting extends Parcel {

        Greeting(Socket from) {
            super(from);
        }

        @Override
        int kind() {
            return 3;
        }

        @Override
        public void run() {
            var answering = from.peer();
            if (answering != null) answering.greeted();
        }
    }

    /// FIN.
    static final class End extends Parcel {

        End(Socket from) {
            super(from);
        }

        @Override
        int kind() {
            return 4;
        }

        @Override
        void deliver(Socket to) {
            to.ended();
        }
    }
}
