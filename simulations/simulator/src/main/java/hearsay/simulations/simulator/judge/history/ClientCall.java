package hearsay.simulations.simulator.judge.history;

/// The type of a client operation, named after its Redis command. Values are numbers. Written
/// values should be unique within a run, so that a read identifies the write that it observed.
///
/// ```
///   call        argument              answer
///   SET         the value             Done
///   GET                               Number, or Nil
///   GETSET      the value             Number, or Nil: the previous value
///   INCR        the increment         Number: the sum
///   RPUSH       the element           Number: the new length
///   LRANGE                            Numbers, in list order
///   SADD, SREM  the member            Number: 1 if the set changed
///   SMEMBERS                          Numbers
///   MSET        sum of the accounts   Done
///   TRANSFER    the amount            Done
///   MGET                              Numbers: the accounts
///   XADD        the message           Done
///   XREADGROUP                        Numbers: messages new to the group
///   XAUTOCLAIM                        Numbers: messages delivered again
///   XACK        the message           Number
///   XRANGE                            Numbers: all messages that the stream holds
///   PUBLISH     the message           Number: receivers on that node
///   MESSAGE     the message           Done: a subscriber received it
///   WAIT        the preceding write   Number: replicas that have it
/// ```
///
/// An optimistic transaction (WATCH, GET, MULTI, SET, EXEC) is recorded as a GETSET, which is
/// refused if EXEC returned nil. The accounts of a TRANSFER (MULTI, DECRBY, INCRBY, EXEC) share a
/// hash tag, which serves as its key.
public enum ClientCall {
    SET(true),
    GET(false),
    GETSET(true),
    INCR(true),
    RPUSH(true),
    LRANGE(false),
    SADD(true),
    SREM(true),
    SMEMBERS(false),
    MSET(true),
    TRANSFER(true),
    MGET(false),
    XADD(true),
    XREADGROUP(true),
    XAUTOCLAIM(true),
    XACK(true),
    XRANGE(false),
    PUBLISH(false),
    MESSAGE(false),
    WAIT(false);

    private final boolean writes;

    ClientCall(boolean isWrite) {
        this.writes = isWrite;
    }

    /// Returns whether the call may modify the key.
    public boolean writes() {
        return writes;
    }
}
