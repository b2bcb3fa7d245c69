package hearsay.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNetwork;
import hearsay.node.dispatch.Flag;
import hearsay.node.version.ServerVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that a command that replies with OK or a number has had its effect, for the whole command
/// table and option by option. [hearsay.node.config.ConfigSetTest] does the same for directives.
@DisplayName("A command's documented effect is observable afterwards")
class CommandEffectsTest {

    /// Columns: setup, the command, follow-up commands, and output that appears only if the command
    /// ran. A leading `!` means that the output disappears instead. `B>` is a second client, and
    /// `... 100` advances time by 100 ms.
    static final String ROWS =
            """
            SET k old               | SET k new                                 | GET k                      | "new"
                                    | SET k v EX 555                            | TTL k                      | (integer) 55
                                    | SET k v PX 555000                         | TTL k                      | (integer) 55
            SET k v                 | SET k v EXAT 1                            | GET k                      | (nil)
            SET k v                 | SET k v PXAT 1                            | GET k                      | (nil)
            SET k v EXAT 9999999999 | SET k new KEEPTTL                         | GET k; EXPIRETIME k        | "new" (integer) 9999999999
            SET k v EX 100          | SET k v                                   | TTL k                      | -1
            SET k old               | SET k new XX GET                          | GET k                      | "new"
                                    | SETNX k v                                 | GET k                      | "v"
                                    | SETEX k 555 v                             | TTL k                      | (integer) 55
                                    | PSETEX k 555000 v                         | TTL k                      | (integer) 55
            SET k old               | GETSET k new                              | GET k                      | "new"
            SET k v                 | GETDEL k                                  | GET k                      | (nil)
            SET k v                 | GETEX k EX 555                            | TTL k                      | (integer) 55
            SET k v                 | GETEX k PX 555000                         | TTL k                      | (integer) 55
            SET k v                 | GETEX k EXAT 1                            | GET k                      | (nil)
            SET k v                 | GETEX k PXAT 1                            | GET k                      | (nil)
            SET k v EX 100          | GETEX k PERSIST                           | TTL k                      | -1
            SET k v                 | APPEND k w                                | GET k                      | "vw"
            SET k value             | SETRANGE k 1 o                            | GET k                      | "volue"
                                    | MSET a 1 b 2                              | MGET a b                   | "1" 2) "2"
                                    | MSETNX a 1 b 2                            | MGET a b                   | "1" 2) "2"
            SET k 5                 | INCR k                                    | GET k                      | "6"
            SET k 5                 | INCRBY k 3                                | GET k                      | "8"
            SET k 5                 | INCRBYFLOAT k 0.5                         | GET k                      | "5.5"
            SET k 5                 | DECR k                                    | GET k                      | "4"
            SET k 5                 | DECRBY k 3                                | GET k                      | "2"
                                    | SETBIT k 1 1                              | GET k                      | "@"
                                    | BITFIELD k SET u8 0 65                    | GET k                      | "A"
            SET a A                 | BITOP NOT k a                             | STRLEN k                   | 1
            SET k v                 | COPY k c                                  | GET c                      | "v"
            SET k v                 | COPY k c DB 1                             | SELECT 1; GET c            | "v"
            MSET k v c w            | COPY k c REPLACE                          | GET c                      | "v"
            SET k v                 | MOVE k 1                                  | GET k; SELECT 1; GET k     | (nil) OK "v"
            SET k v                 | SWAPDB 0 1                                | GET k; SELECT 1; GET k     | (nil) OK "v"
            SET k v                 | DEL k                                     | EXISTS k                   | 0
            SET k v                 | UNLINK k                                  | EXISTS k                   | 0
            SET k v                 | EXPIRE k 555                              | TTL k                      | (integer) 55
            SET k v                 | EXPIRE k 555 NX                           | TTL k                      | (integer) 55
            SET k v EX 10           | EXPIRE k 555 XX                           | TTL k                      | (integer) 55
            SET k v EX 10           | EXPIRE k 555 GT                           | TTL k                      | (integer) 55
            SET k v                 | EXPIRE k 555 LT                           | TTL k                      | (integer) 55
            SET k v                 | PEXPIRE k 555000                          | TTL k                      | (integer) 55
            SET k v                 | EXPIREAT k 1                              | EXISTS k                   | 0
            SET k v                 | PEXPIREAT k 1                             | EXISTS k                   | 0
            SET k v EX 100          | PERSIST k                                 | TTL k                      | -1
            SET k v                 | RENAME k c                                | GET c; EXISTS k            | "v" (integer) 0
            SET k v                 | RENAMENX k c                              | GET c; EXISTS k            | "v" (integer) 0
            SET k v; ... 2000       | TOUCH k                                   | OBJECT IDLETIME k          | 0
            RPUSH k 3 1 2           | SORT k STORE s                            | LRANGE s 0 -1              | "1" 2) "2" 3) "3"
            SET k v; SELECT 1       | FLUSHALL                                  | SELECT 0; EXISTS k         | 0
            SET k v                 | FLUSHALL ASYNC                            | EXISTS k                   | 0
            SET k v                 | FLUSHDB                                   | EXISTS k                   | 0
            SET k v                 | FLUSHDB SYNC                              | EXISTS k                   | 0
                                    | HSET k f v                                | HGET k f                   | "v"
                                    | HMSET k f v                               | HGET k f                   | "v"
                                    | HSETNX k f v                              | HGET k f                   | "v"
            HSET k f 5              | HINCRBY k f 3                             | HGET k f                   | "8"
            HSET k f 5              | HINCRBYFLOAT k f 0.5                      | HGET k f                   | "5.5"
            HSET k f 5              | HDEL k f                                  | EXISTS k                   | 0
                                    | PFADD k a                                 | PFCOUNT k                  | 1
            PFADD a a               | PFMERGE k a                               | PFCOUNT k                  | 1
            PFADD k a               | PFDEBUG TODENSE k                         | PFDEBUG ENCODING k         | dense
                                    | RPUSH k a b                               | LRANGE k 0 -1              | "a" 2) "b"
                                    | LPUSH k a b                               | LRANGE k 0 -1              | "b" 2) "a"
            RPUSH k a               | RPUSHX k b                                | LRANGE k 0 -1              | "a" 2) "b"
            RPUSH k a               | LPUSHX k b                                | LRANGE k 0 -1              | "b" 2) "a"
            RPUSH k a c             | LINSERT k AFTER a b                       | LRANGE k 0 -1              | "a" 2) "b" 3) "c"
            RPUSH k a b a           | LREM k -1 a                               | LRANGE k 0 -1              | !3)
            RPUSH k a               | LSET k 0 b                                | LRANGE k 0 -1              | "b"
            RPUSH k a b             | LTRIM k 1 1                               | LRANGE k 0 -1              | !"a"
            RPUSH k a b             | LPOP k                                    | LRANGE k 0 -1              | !"a"
            RPUSH k a b             | RPOP k                                    | LRANGE k 0 -1              | !"b"
            RPUSH k a b             | LPOP k 2                                  | EXISTS k                   | 0
            RPUSH k a b             | LMPOP 1 k LEFT COUNT 2                    | EXISTS k                   | 0
            RPUSH k a b             | BLMPOP 1 1 k LEFT COUNT 2                 | EXISTS k                   | 0
            RPUSH k a b             | BLPOP k 1                                 | LRANGE k 0 -1              | !"a"
            RPUSH k a b             | BRPOP k 1                                 | LRANGE k 0 -1              | !"b"
            RPUSH k a               | LMOVE k l LEFT RIGHT                      | LRANGE l 0 -1              | "a"
            RPUSH k a               | BLMOVE k l LEFT RIGHT 1                   | LRANGE l 0 -1              | "a"
            RPUSH k a               | RPOPLPUSH k l                             | LRANGE l 0 -1              | "a"
            RPUSH k a               | BRPOPLPUSH k l 1                          | LRANGE l 0 -1              | "a"
                                    | SADD k a                                  | SMEMBERS k                 | "a"
            SADD k a                | SREM k a                                  | EXISTS k                   | 0
            SADD k a                | SPOP k                                    | EXISTS k                   | 0
            SADD k a                | SMOVE k l a                               | SMEMBERS l                 | "a"
            SADD k a b; SADD l a    | SDIFFSTORE s k l                          | SMEMBERS s                 | "b"
            SADD k a b; SADD l a    | SINTERSTORE s k l                         | SMEMBERS s                 | "a"
            SADD k a                | SUNIONSTORE s k l                         | SMEMBERS s                 | "a"
                                    | ZADD k 1 a                                | ZSCORE k a                 | "1"
            ZADD k 1 a              | ZADD k XX CH GT 2 a                       | ZSCORE k a                 | "2"
            ZADD k 1 a              | ZADD k INCR 2 a                           | ZSCORE k a                 | "3"
            ZADD k 1 a              | ZINCRBY k 2 a                             | ZSCORE k a                 | "3"
            ZADD k 1 a              | ZREM k a                                  | EXISTS k                   | 0
            ZADD k 1 a              | ZREMRANGEBYLEX k - +                      | EXISTS k                   | 0
            ZADD k 1 a              | ZREMRANGEBYRANK k 0 0                     | EXISTS k                   | 0
            ZADD k 1 a              | ZREMRANGEBYSCORE k 1 1                    | EXISTS k                   | 0
            ZADD k 1 a              | ZPOPMIN k                                 | EXISTS k                   | 0
            ZADD k 1 a              | ZPOPMAX k                                 | EXISTS k                   | 0
            ZADD k 1 a              | BZPOPMIN k 1                              | EXISTS k                   | 0
            ZADD k 1 a              | BZPOPMAX k 1                              | EXISTS k                   | 0
            ZADD k 1 a              | ZMPOP 1 k MIN                             | EXISTS k                   | 0
            ZADD k 1 a              | BZMPOP 1 1 k MIN                          | EXISTS k                   | 0
            ZADD k 1 a              | ZDIFFSTORE s 2 k l                        | ZSCORE s a                 | "1"
            ZADD k 1 a              | ZINTERSTORE s 1 k WEIGHTS 2               | ZSCORE s a                 | "2"
            ZADD k 1 a              | ZUNIONSTORE s 2 k k AGGREGATE MAX         | ZSCORE s a                 | "1"
            ZADD k 1 a 2 b          | ZRANGESTORE s k 1 1                       | ZSCORE s b                 | "2"
                                    | GEOADD k 1 1 a                            | GEOHASH k a                | "s00twy01mt0"
            GEOADD k 1 1 a          | GEORADIUS k 1 1 1 km STORE s              | ZCARD s                    | 1
            GEOADD k 1 1 a          | GEORADIUSBYMEMBER k a 1 km STOREDIST s    | ZSCORE s a                 | "0"
            GEOADD k 1 1 a          | GEOSEARCHSTORE s k FROMMEMBER a BYRADIUS 1 km STOREDIST | ZSCORE s a   | "0"
                                    | XADD k 1-1 f v                            | XLEN k                     | 1
            XADD k 1-1 f v          | XADD k MAXLEN 1 2-1 f v                   | XRANGE k - +               | !"1-1"
            XADD k 1-1 f v          | XADD k MINID 2 2-1 f v                    | XRANGE k - +               | !"1-1"
            XADD k 1-1 f v          | XDEL k 1-1                                | XLEN k                     | 0
            XADD k 1-1 f v          | XTRIM k MAXLEN 0                          | XLEN k                     | 0
            XADD k 1-1 f v          | XSETID k 7-1                              | XINFO STREAM k             | "7-1"
            XADD k 1-1 f v          | XSETID k 7-1 ENTRIESADDED 9 MAXDELETEDID 3-1 | XINFO STREAM k          | "entries-added" 12) (integer) 9
            XADD k 1-1 f v          | XGROUP CREATE k g $                       | XINFO GROUPS k             | "last-delivered-id" 8) "1-1"
                                    | XGROUP CREATE k g $ MKSTREAM              | EXISTS k                   | 1
            XADD k 1-1 f v          | XGROUP CREATE k g 1-1 ENTRIESREAD 1       | XINFO GROUPS k             | "entries-read" 10) (integer) 1
            XGROUP CREATE k g 0 MKSTREAM | XGROUP SETID k g 5-1                 | XINFO GROUPS k             | "5-1"
            XGROUP CREATE k g 0 MKSTREAM | XGROUP CREATECONSUMER k g c          | XINFO CONSUMERS k g        | "c"
            XGROUP CREATE k g 0 MKSTREAM; XGROUP CREATECONSUMER k g c | XGROUP DELCONSUMER k g c | XINFO CONSUMERS k g | (empty array)
            XGROUP CREATE k g 0 MKSTREAM | XGROUP DESTROY k g                   | XINFO GROUPS k             | (empty array)
            XGROUP CREATE k g 0 MKSTREAM; XADD k 1-1 f v | XREADGROUP GROUP g c STREAMS k > | XPENDING k g     | (integer) 1
            XGROUP CREATE k g 0 MKSTREAM; XADD k 1-1 f v | XREADGROUP GROUP g c NOACK STREAMS k > | XINFO GROUPS k; XPENDING k g | "1-1" 9) "entries-read" 10) (integer) 1 11) "lag" 12) (integer) 0 1) (integer) 0
            XGROUP CREATE k g 0 MKSTREAM; XADD k 1-1 f v; XREADGROUP GROUP g c STREAMS k > | XACK k g 1-1        | XPENDING k g | 1) (integer) 0
            XGROUP CREATE k g 0 MKSTREAM; XADD k 1-1 f v; XREADGROUP GROUP g c STREAMS k > | XCLAIM k g d 0 1-1  | XPENDING k g | "d"
            XGROUP CREATE k g 0 MKSTREAM; XADD k 1-1 f v; XREADGROUP GROUP g c STREAMS k > | XAUTOCLAIM k g d 0 0 | XPENDING k g | "d"
                                    | SELECT 1                                  | CLIENT INFO                | db=1
                                    | HELLO 3 SETNAME bob                       | CLIENT INFO                | name=bob
                                    | HELLO 3                                   | CLIENT INFO                | resp=3
            SELECT 1                | RESET                                     | CLIENT INFO                | db=0
            B> CLIENT SETNAME bob   | B> QUIT                                   | CLIENT LIST                | !name=bob
                                    | CLIENT SETNAME bob                        | CLIENT GETNAME             | "bob"
                                    | CLIENT NO-EVICT ON                        | CLIENT INFO                | flags=e
            CLIENT NO-EVICT ON      | CLIENT NO-EVICT OFF                       | CLIENT INFO                | flags=N
                                    | CLIENT REPLY OFF                          | PING                       | !PONG
                                    | CLIENT REPLY SKIP                         | ECHO a; ECHO b             | !"a"
            CLIENT REPLY OFF        | CLIENT REPLY ON                           | PING                       | PONG
            B> SUBSCRIBE c          | CLIENT KILL TYPE pubsub                   | CLIENT LIST                | !sub=1
            B> SUBSCRIBE c          | CLIENT KILL USER default TYPE pubsub SKIPME no | CLIENT LIST           | !sub=1
                                    | CLIENT PAUSE 100000 WRITE                 | B> SET k v; GET k          | (nil)
            CLIENT PAUSE 100000 WRITE; B> SET k v | CLIENT UNPAUSE              | GET k                      | "v"
            HELLO 3                 | CLIENT TRACKING ON                        | GET k; B> SET k v; PING    | invalidate
            HELLO 3                 | CLIENT TRACKING ON BCAST PREFIX k         | B> SET k v; PING           | invalidate
            HELLO 3; CLIENT TRACKING ON BCAST  | CLIENT TRACKING ON BCAST NOLOOP | SET k v; PING            | !invalidate
            HELLO 3; CLIENT TRACKING ON OPTIN  | CLIENT CACHING YES             | GET k; B> SET k v; PING    | invalidate
            HELLO 3; CLIENT TRACKING ON OPTOUT | CLIENT CACHING NO              | GET k; B> SET k v; PING    | !invalidate
            HELLO 3; CLIENT TRACKING ON; GET k | CLIENT TRACKING OFF            | B> SET k v; PING           | !invalidate
                                    | SUBSCRIBE c                               | B> PUBLISH c hello; PING   | "hello"
                                    | PSUBSCRIBE *                              | B> PUBLISH c hello; PING   | "hello"
                                    | SSUBSCRIBE c                              | B> SPUBLISH c hello; PING  | "hello"
            SUBSCRIBE c             | UNSUBSCRIBE c                             | B> PUBLISH c hello; PING   | !"hello"
            PSUBSCRIBE *            | PUNSUBSCRIBE                              | B> PUBLISH c hello; PING   | !"hello"
            SSUBSCRIBE c            | SUNSUBSCRIBE                              | B> SPUBLISH c hello; PING  | !"hello"
            B> SUBSCRIBE c          | PUBLISH c hello                           | B> PING                    | "hello"
            B> SSUBSCRIBE c         | SPUBLISH c hello                          | B> PING                    | "hello"
            SET k 5                 | MULTI                                     | INCR k; B> GET k           | "5"
            MULTI; SET k v          | DISCARD                                   | GET k                      | (nil)
            MULTI; SET k v          | EXEC                                      | B> GET k                   | "v"
                                    | WATCH k                                   | B> SET k v; MULTI; PING; EXEC | (nil)
            WATCH k                 | UNWATCH                                   | B> SET k v; MULTI; PING; EXEC | PONG
                                    | EVAL "redis.call('SET', KEYS[1], 'v')" 1 k | GET k                     | "v"
                                    | SCRIPT LOAD "return 'loaded'"             | EVALSHA b534286061d4b9e4026607613b95c06c06015ae8 0 | "loaded"
            SCRIPT LOAD "return redis.call('SET', KEYS[1], 'v')" | EVALSHA 219bb33e7c6773035c720850383aa2ebb63d9904 1 k | GET k | "v"
            SCRIPT LOAD "return 1"  | SCRIPT FLUSH                              | SCRIPT EXISTS e0e1f9fabfc9d4800c877a703b823ac0578ff8db | 0
            SCRIPT LOAD "return 1"  | SCRIPT FLUSH ASYNC                        | SCRIPT EXISTS e0e1f9fabfc9d4800c877a703b823ac0578ff8db | 0
                                    | FUNCTION LOAD "#!lua name=l\\nredis.register_function('f', function() return 'new' end)" | FCALL f 0 | "new"
            FUNCTION LOAD "#!lua name=l\\nredis.register_function('f', function() return 'old' end)" | FUNCTION LOAD REPLACE "#!lua name=l\\nredis.register_function('f', function() return 'new' end)" | FCALL f 0 | "new"
            FUNCTION LOAD "#!lua name=l\\nredis.register_function('f', function() return 'old' end)" | FUNCTION DELETE l | FCALL f 0 | Function not found
            FUNCTION LOAD "#!lua name=l\\nredis.register_function('f', function() return 'old' end)" | FUNCTION FLUSH | FCALL f 0 | Function not found
            FUNCTION LOAD "#!lua name=l\\nredis.register_function('f', function(k) redis.call('SET', k[1], 'v') end)" | FCALL f 1 k | GET k | "v"
                                    | SAVE                                      | INFO persistence           | rdb_saves:1
                                    | BGSAVE                                    | ... 300; INFO persistence  | rdb_saves:1
            BGREWRITEAOF            | BGSAVE SCHEDULE                           | ... 300; INFO persistence  | rdb_saves:1
                                    | BGREWRITEAOF                              | ... 300; INFO persistence  | aof_rewrites:1
            GET k                   | CONFIG RESETSTAT                          | INFO stats                 | keyspace_misses:0
            CONFIG SET slowlog-log-slower-than 0; GET k; CONFIG SET slowlog-log-slower-than -1 | SLOWLOG RESET | SLOWLOG LEN | (integer) 0
                                    | MONITOR                                   | B> GET k; ... 1; PING      | "GET"
                                    | REPLICAOF 127.0.0.1 1                     | INFO replication           | role:slave
                                    | SLAVEOF 127.0.0.1 1                       | INFO replication           | role:slave
            REPLICAOF 127.0.0.1 1   | REPLICAOF NO ONE                          | INFO replication           | role:master
            SET k v                 | DEBUG RELOAD                              | ... 1; INFO persistence    | rdb_last_load_keys_loaded:1
            SET k v; SAVE; SET k w  | DEBUG RELOAD NOSAVE                       | GET k                      | "v"
            SET k v; SAVE; FLUSHDB; SET l w | DEBUG RELOAD NOSAVE NOFLUSH MERGE | MGET k l                   | "v" 2) "w"
                                    | DEBUG POPULATE 3                          | DBSIZE                     | 3
                                    | DEBUG SET-ACTIVE-EXPIRE 0                 | SET k v PX 1; ... 300; DBSIZE | 1
            """;

    /// Rows for features that redis-server 7.0 lacks.
    private static final String ROWS_SINCE_7_2 =
            """
                                    | CLIENT NO-TOUCH ON                        | SET k v; ... 2000; GET k; OBJECT IDLETIME k | 2
                                    | CLIENT SETINFO lib-name jedis             | CLIENT INFO                | lib-name=jedis
                                    | CLIENT SETINFO lib-ver 5.1                | CLIENT INFO                | lib-ver=5.1
            """;

    /// Rows for features newer than Redis 7.2, each prefixed with a version that has them.
    private static final String VERSIONED_ROWS =
            """
            redis-8.4  | SET k old | SET k new IFEQ old     | GET k    | "new"
            redis-8.4  | XADD s 1 a b | XDELEX s IDS 1 1    | XLEN s   | 0
            redis-8.4  | XGROUP CREATE s g 0 MKSTREAM; XADD s 1 f v; XREADGROUP GROUP g c STREAMS s > | XACKDEL s g IDS 1 1 | XLEN s | 0
            redis-8.4  | SET k v   | DELEX k IFEQ v         | EXISTS k | 0
            redis-8.4  |           | MSETEX 2 a 1 b 2 EX 10 | TTL b    | 10
            redis-7.4  | HSET k f 5 | HEXPIRE k 10 FIELDS 1 f                 | HTTL k FIELDS 1 f        | 10
            redis-7.4  | HSET k f 5 | HPEXPIRE k 10000 FIELDS 1 f             | HTTL k FIELDS 1 f        | 10
            redis-7.4  | HSET k f 5 | HEXPIREAT k 4000000000 FIELDS 1 f       | HEXPIRETIME k FIELDS 1 f | 4000000000
            redis-7.4  | HSET k f 5 | HPEXPIREAT k 4000000000000 FIELDS 1 f   | HEXPIRETIME k FIELDS 1 f | 4000000000
            redis-7.4  | HSET k f 5; HEXPIRE k 10 FIELDS 1 f | HPERSIST k FIELDS 1 f | HTTL k FIELDS 1 f   | -1
            redis-8.4  | HSET k f 5 | HGETEX k EX 10 FIELDS 1 f               | HTTL k FIELDS 1 f        | 10
            redis-8.4  |            | HSETEX k EX 10 FIELDS 1 f 5             | HTTL k FIELDS 1 f        | 10
            redis-8.4  | HSET k f 5 | HGETDEL k FIELDS 1 f                    | EXISTS k                 | 0
            redis-8.4  | SET a A   | BITOP ONE k a          | GET k    | "A"
            valkey-9.0 | SET k old | SET k new IFEQ old     | GET k    | "new"
            valkey-9.0 | CONFIG SET commandlog-reply-larger-than 6; PING; CONFIG SET commandlog-reply-larger-than -1 | COMMANDLOG RESET large-reply | COMMANDLOG LEN large-reply | (integer) 0
            valkey-9.0 | SET k v   | DELIFEQ k v            | EXISTS k | 0
            valkey-8.0 | REPLICAOF 127.0.0.1 1 | CLIENT CAPA REDIRECT | GET k | REDIRECT 127.0.0.1:1
            """;

    /// Rows for nodes in cluster mode. They are not run against a redis-server.
    private static final String CLUSTER_ROWS =
            """
                                    | CLUSTER ADDSLOTS 1 2                      | CLUSTER INFO               | cluster_slots_assigned:2
                                    | CLUSTER ADDSLOTSRANGE 1 3 7 9             | CLUSTER INFO               | cluster_slots_assigned:6
            CLUSTER ADDSLOTS 1 2    | CLUSTER DELSLOTS 1                        | CLUSTER INFO               | cluster_slots_assigned:1
            CLUSTER ADDSLOTS 1 2    | CLUSTER DELSLOTSRANGE 1 2                 | CLUSTER INFO               | cluster_slots_assigned:0
            CLUSTER ADDSLOTS 1 2    | CLUSTER FLUSHSLOTS                        | CLUSTER INFO               | cluster_slots_assigned:0
                                    | CLUSTER BUMPEPOCH                         | CLUSTER INFO               | cluster_my_epoch:1
                                    | CLUSTER SET-CONFIG-EPOCH 7                | CLUSTER INFO               | cluster_my_epoch:7
            CLUSTER ADDSLOTS 1 2    | CLUSTER RESET                             | CLUSTER INFO               | cluster_slots_assigned:0
            CLUSTER SET-CONFIG-EPOCH 7 | CLUSTER RESET HARD                     | CLUSTER INFO               | cluster_current_epoch:0
                                    | CLUSTER MEET 127.0.0.1 7001               | ... 3000; CLUSTER INFO     | cluster_known_nodes:2
            """;

    /// Commands whose effects need a larger setup, listed by the test class that covers them.
    private static final String COVERED_ELSEWHERE =
            """
            AdmissionTest            AUTH
            AclCommandsTest          ACL_DELUSER ACL_LOAD ACL_LOG ACL_SAVE ACL_SETUSER
            CoordinatedFailoverTest  FAILOVER
            ConfigSetTest            CONFIG_SET
            ConfigCommandsTest       CONFIG_REWRITE
            ClientCommandsTest       CLIENT_UNBLOCK
            SlotMigrationTest        ASKING RESTORE-ASKING CLUSTER_SETSLOT
            ClientInClusterTest      READONLY READWRITE CLUSTER_REPLICATE
            ManualFailoverTest       CLUSTER_FAILOVER
            MigrateTest              MIGRATE
            MigrateSlotsTest         CLUSTER_MIGRATESLOTS CLUSTER_CANCELSLOTMIGRATIONS CLUSTER_SYNCSLOTS
            ClusterMigrationTest     CLUSTER_MIGRATION
            ValkeyOperatorCommandsTest CLUSTER_FLUSHSLOT
            DumpAndRestoreIT         RESTORE
            ReplicationTest          PSYNC SYNC REPLCONF WAIT WAITAOF
            ServerCommandsTest       SHUTDOWN
            SlowScriptsTest          SCRIPT_KILL FUNCTION_KILL
            FunctionsIT              FUNCTION_RESTORE
            MemoryCommandsTest       MEMORY_PURGE
            MonitoringCommandsTest   LATENCY_RESET
            ForgetAndResetTest       CLUSTER_FORGET
            SavedMembershipIT        CLUSTER_SAVECONFIG
            """;

    /// Commands that change nothing, although they are not flagged as read-only.
    private static final String COMMANDS_WITHOUT_EFFECT =
            """
            ACL ACL_CAT ACL_DRYRUN ACL_GENPASS ACL_GETUSER ACL_LIST ACL_USERS ACL_WHOAMI
            CLUSTER COMMAND CLIENT CONFIG FUNCTION LATENCY MEMORY OBJECT PUBSUB SCRIPT SLOWLOG XGROUP XINFO
            CLUSTER_COUNT-FAILURE-REPORTS CLUSTER_COUNTKEYSINSLOT CLUSTER_GETKEYSINSLOT CLUSTER_INFO
            CLUSTER_KEYSLOT CLUSTER_LINKS CLUSTER_MYID CLUSTER_MYSHARDID CLUSTER_NODES CLUSTER_REPLICAS
            CLUSTER_GETSLOTMIGRATIONS CLUSTER_SHARDS CLUSTER_SLAVES CLUSTER_SLOT-STATS CLUSTER_SLOTS
            COMMANDLOG COMMANDLOG_GET COMMANDLOG_LEN COMMAND_COUNT COMMAND_DOCS COMMAND_GETKEYS COMMAND_GETKEYSANDFLAGS COMMAND_INFO COMMAND_LIST
            CLIENT_GETNAME CLIENT_GETREDIR CLIENT_ID CLIENT_INFO CLIENT_LIST CLIENT_TRACKINGINFO
            CONFIG_GET ECHO FUNCTION_DUMP FUNCTION_LIST FUNCTION_STATS INFO LASTSAVE
            LATENCY_DOCTOR LATENCY_GRAPH LATENCY_HISTOGRAM LATENCY_HISTORY LATENCY_LATEST
            MEMORY_DOCTOR MEMORY_MALLOC-STATS MEMORY_STATS
            MODULE MODULE_LIST MODULE_LOAD MODULE_LOADEX MODULE_UNLOAD PFSELFTEST PING
            PUBSUB_CHANNELS PUBSUB_NUMPAT PUBSUB_NUMSUB PUBSUB_SHARDCHANNELS PUBSUB_SHARDNUMSUB
            ROLE SCRIPT_DEBUG SCRIPT_EXISTS SCRIPT_SHOW SLOWLOG_GET SLOWLOG_LEN TIME
            """;

    record Row(List<String> setup, String command, List<String> followUp, String expectedOutput) {

        static Row of(String line) {
            var cells = Stream.of(line.split("\\|", -1)).map(String::strip).toList();
            return new Row(
                    parseSteps(cells.get(0)), cells.get(1), parseSteps(cells.get(2)), cells.get(3));
        }

        private static List<String> parseSteps(String cell) {
            return cell.isEmpty() ? List.of() : List.of(cell.split("; ", -1));
        }

        /// Returns whether the output shows the command's effect.
        boolean matches(String output) {
            return expectedOutput.startsWith("!")
                    != output.contains(expectedOutput.replaceFirst("^!", ""));
        }

        @Override
        public String toString() {
            return command.length() > 80 ? command.substring(0, 80) + "…" : command;
        }
    }

    static Stream<Row> rows() {
        return Stream.of(ROWS, ROWS_SINCE_7_2).flatMap(String::lines).map(Row::of);
    }

    /// A row that applies to a specific version.
    record VersionedRow(String version, Row row) {

        static VersionedRow of(String line) {
            int separatorIndex = line.indexOf('|');
            return new VersionedRow(
                    line.substring(0, separatorIndex).strip(),
                    Row.of(line.substring(separatorIndex + 1)));
        }

        @Override
        public String toString() {
            return version + ": " + row;
        }
    }

    static Stream<VersionedRow> rowsOfVersions() {
        return VERSIONED_ROWS.lines().map(VersionedRow::of);
    }

    static Stream<Row> rowsOfClusters() {
        return CLUSTER_ROWS.lines().map(Row::of);
    }

    /// Named clients of one server.
    interface Clients {

        /// Sends a command and returns everything the client has received since the last call, as
        /// redis-cli shows it.
        String call(String client, String line) throws IOException;

        void advance(long millis);
    }

    /// @return the output of the follow-up commands
    static String runRow(Clients clients, Row row, boolean runCommand) throws IOException {
        for (var step : row.setup) assertThat(runStep(clients, step)).doesNotContain("(error)");
        if (runCommand) assertThat(runStep(clients, row.command)).doesNotContain("(error)");
        var output = new StringBuilder();
        for (var step : row.followUp) output.append(runStep(clients, step)).append(' ');
        return output.toString().replaceAll("\\s+", " ");
    }

    private static String runStep(Clients clients, String step) throws IOException {
        if (step.startsWith("... ")) {
            clients.advance(Long.parseLong(step.substring(4)));
            return "";
        }
        boolean isClientB = step.startsWith("B> ");
        return clients.call(isClientB ? "B" : "A", isClientB ? step.substring(3) : step);
    }

    @ParameterizedTest
    @MethodSource("rows")
    void effect_is_observable_on_standalone_node(Row row) throws IOException {
        assertThat(row.matches(runRow(nodeClients(false), row, false)))
                .as("control run without the change")
                .isFalse();
        var output = runRow(nodeClients(false), row, true);
        assertThat(row.matches(output)).as(output).isTrue();
    }

    @ParameterizedTest
    @MethodSource("rowsOfVersions")
    void effect_is_observable_in_newer_version(VersionedRow versionedRow) throws IOException {
        var row = versionedRow.row;
        assertThat(row.matches(runRow(nodeClients(versionedRow.version, false), row, false)))
                .isFalse();
        var output = runRow(nodeClients(versionedRow.version, false), row, true);
        assertThat(row.matches(output)).as(output).isTrue();
    }

    @ParameterizedTest
    @MethodSource("rowsOfClusters")
    void effect_is_observable_in_cluster_mode(Row row) throws IOException {
        assertThat(row.matches(runRow(nodeClients(true), row, false)))
                .as("control run without the change")
                .isFalse();
        var output = runRow(nodeClients(true), row, true);
        assertThat(row.matches(output)).as(output).isTrue();
    }

    private static Clients nodeClients(boolean clustered) {
        return nodeClients(ServerVersion.DEFAULT.id(), clustered);
    }

    private static Clients nodeClients(String version, boolean clustered) {
        var network = new TestNetwork(version);
        var host = clustered ? network.member(7000) : network.host(7000);
        if (clustered) network.member(7001);
        var clients = new TreeMap<String, TestNetwork.Client>();
        return new Clients() {

            @Override
            public String call(String name, String line) {
                return clients.computeIfAbsent(name, _ -> host.client()).call(line);
            }

            @Override
            public void advance(long millis) {
                network.advance(millis);
            }
        };
    }

    /// Fails if a new command has no test of its effect.
    @Test
    void every_mutating_command_has_an_effect_test() {
        var covered = new TreeSet<String>(List.of(COMMANDS_WITHOUT_EFFECT.strip().split("\\s+")));
        commandsByTestClass().values().forEach(covered::addAll);
        Stream.concat(rows(), rowsOfClusters())
                .forEach(row -> covered.add(commandName(row.command)));
        rowsOfVersions()
                .forEach(versionedRow -> covered.add(commandName(versionedRow.row.command)));
        var missing = new ArrayList<String>();
        for (var command : CommandCommandsTest.allCommands(Commands.allVersions())) {
            var name = command.fullName().toUpperCase(Locale.ROOT).replace('|', '_');
            boolean isReadOnly = command.is(Flag.READONLY) || name.endsWith("_HELP");
            if (!isReadOnly && !covered.contains(name)) missing.add(name);
        }
        assertThat(missing).isEmpty();
    }

    /// Returns the command name of a line, such as `CLIENT_NO-EVICT` for `CLIENT NO-EVICT ON`.
    static String commandName(String line) {
        var tokens = line.replaceFirst("^B> ", "").split(" ");
        var command = Commands.allVersions().findByFullName(tokens[0].toLowerCase(Locale.ROOT));
        boolean isContainer = command != null && command.isContainer();
        return isContainer ? tokens[0] + "_" + tokens[1] : tokens[0];
    }

    @Test
    void referenced_tests_exist_and_mention_their_commands() throws IOException {
        var sources = new TreeMap<String, Path>();
        for (var module : List.of("node", "simulations/simulator")) {
            try (var files = Files.walk(Path.of("..", module, "src/test/java"))) {
                files.forEach(file -> sources.put(file.getFileName().toString(), file));
            }
        }
        for (var entry : commandsByTestClass().entrySet()) {
            var file = entry.getKey() + ".java";
            assertThat(sources).containsKey(file);
            var text = Files.readString(sources.get(file)).replace("\", \"", " ");
            for (var command : entry.getValue()) {
                assertThat(text).as(file).contains(command.replace('_', ' '));
            }
        }
    }

    /// Maps each test class to the commands it covers.
    private static Map<String, List<String>> commandsByTestClass() {
        var commands = new TreeMap<String, List<String>>();
        for (var line : COVERED_ELSEWHERE.lines().toList()) {
            var tokens = List.of(line.split(" +"));
            commands.put(tokens.getFirst(), tokens.subList(1, tokens.size()));
        }
        return commands;
    }
}
