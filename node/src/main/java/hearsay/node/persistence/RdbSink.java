package hearsay.node.persistence;

import hearsay.gossip.migration.MigrationSpec;
import hearsay.node.keyspace.Value;

/// Receives the records that an [RdbReader] parses, in file order.
///
/// All records are provisional until the reader [has finished][RdbReader#isFinished], because a
/// file may turn out to be truncated or corrupt at its very end. The sink may keep the arrays it is
/// given.
public interface RdbSink {

    /// Receives an auxiliary field: `redis-ver`, `ctime`, `repl-id` … Unknown fields must be
    /// ignored.
    default void onAux(String name, String value) {}

    /// Selects the database of the following keys. Keys before the first call belong to database 0.
    void onSelectDb(int db);

    /// Receives the database's expected number of keys and of keys with a TTL. Only a hint, which
    /// may be wrong.
    default void onResizeDb(long keyCount, long expiringKeyCount) {}

    /// Receives a key and its value, which the sink may keep.
    void value(byte[] key, Value value, KeyAttributes attributes);

    /// Receives a key with an empty collection, which old Redis versions may have written. Such a
    /// key does not exist.
    default void onEmptyKey(byte[] key, RdbType type) {}

    /// Receives the source of a function library, in the form that FUNCTION LOAD accepts.
    void onFunction(byte[] code);

    /// Receives an atomic slot import that was running when the snapshot was taken.
    default void onSlotImport(MigrationSpec spec) {}

    /// Reports skipped module data. The ID is the module's name in Redis' packed encoding.
    void onModuleAux(long moduleId);
}
