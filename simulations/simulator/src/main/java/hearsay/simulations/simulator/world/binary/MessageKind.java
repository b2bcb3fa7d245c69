package hearsay.simulations.simulator.world.binary;

/// The kinds of messages between the simulator and the preloaded library, in the order of `enum
/// kind` in preload.h. An address is an IPv4 address, shifted left by 16 bits, and a port.
enum MessageKind {
    // Events, for the process.

    /// Starts a turn: `first` is the monotonic time and `second` the wall time, in nanoseconds.
    RUN,
    /// The machine has the address `first`, without a port.
    ADDRESS,
    /// The socket `id` has been accepted from the address `first` at the address `second`.
    ACCEPTED,
    /// The socket `id` has connected to the address `first` from the address `second`.
    CONNECTED,
    /// The payload has arrived on the socket `id`.
    RECEIVED,
    /// The socket `id` has failed with the errno `first`, or with 0 is at the end of its input.
    DISCONNECTED,
    /// The socket `id` may send `first` more bytes.
    CREDIT,
    /// The call of the thread `id` returns `first`, or fails with the errno `-first`.
    RESULT,
    /// The process receives the signal `first`.
    SIGNAL,
    CHILD_EXITED,

    // Effects, from the process.

    /// Ends a turn. Without events, the next one is due at the monotonic time `first`.
    WAIT,
    /// The process accepts connections at the address `first`.
    LISTEN,
    /// The socket `id` connects to the address `first`.
    CONNECT,
    /// The socket `id` sends the payload.
    SEND,
    /// The process has closed the socket `id`. `first` is 1 if unread input makes that a reset.
    CLOSE,
    /// The socket `id` sends no more, but still receives.
    FINISH,
    /// The receive buffer of the socket `id` is full if `first` is 0, and else has room again.
    WINDOW,
    FORKED,
    /// The process sends its child the signal `first`.
    SIGNAL_CHILD,
    /// The process has read, written or closed a pipe, which may unblock its parent or child.
    PIPE_CHANGED,
    /// The process has written to its log.
    LOGGED,
    /// The process has made the call that the payload names, and exits.
    UNSUPPORTED,

    // Calls, which block the thread `id` until a RESULT. The payload of a call about a file starts
    // with its path and a zero byte.

    /// Asks for the address of the name in the payload.
    RESOLVE,
    /// `first` is 1 if the file is truncated.
    OPEN_FILE,
    /// Writes the rest of the payload at the offset `first`. The result is the number of bytes.
    WRITE_FILE,
    SYNC_FILE,
    /// The rest of the payload is the new path.
    RENAME_FILE,
    DELETE_FILE
}
