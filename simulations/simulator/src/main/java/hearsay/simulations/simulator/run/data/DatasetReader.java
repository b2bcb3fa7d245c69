package hearsay.simulations.simulator.run.data;

import static hearsay.simulations.simulator.run.data.Pipeline.bytesOf;

import hearsay.client.connection.Reply;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.simulator.run.data.Dataset.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the [Dataset] of a master or a replica.
public final class DatasetReader {
    private final Pipeline pipeline;
    private final String pattern;
    private final Dataset data = new Dataset();
    private String selectedDatabase = "0";

    private DatasetReader(Pipeline pipeline, String prefix) {
        this.pipeline = pipeline;
        pattern = prefix + "*";
    }

    /// Reads the keys and libraries whose names have a prefix. The result fails with a
    /// [DataException].
    public static CompletableFuture<Dataset> read(
            ScenarioTestbed testbed, int port, String prefix) {
        return new DatasetReader(new Pipeline(testbed, port), prefix).read();
    }

    private CompletableFuture<Dataset> read() {
        pipeline.add(List.of("READONLY"), _ -> {});
        pipeline.add(
                List.of("INFO", "keyspace"),
                info ->
                        bytesOf(info)
                                .lines()
                                .filter(line -> line.startsWith("db"))
                                .forEach(this::readDatabase));
        pipeline.add(
                List.of("FUNCTION", "LIST", "WITHCODE", "LIBRARYNAME", pattern),
                ifKnown(libraries -> libraries.items().forEach(this::putLibrary)));
        return pipeline.flush().thenApply(_ -> data).whenComplete((_, _) -> pipeline.close());
    }

    private void putLibrary(Reply library) {
        data.put(
                Kind.FUNCTION,
                "library " + nameOf(library),
                "the code",
                bytesOf(library.items().getLast()));
    }

    /// @param line as in `db0:keys=3,expires=1,avg_ttl=100`
    private void readDatabase(String line) {
        String[] words = line.substring("db".length()).split("[:,=]", -1);
        String database = words[0];
        for (int i = 1; i + 1 < words.length; i += 2)
            if (!words[i].equals("avg_ttl") && !words[i + 1].equals("0"))
                data.put(
                        Kind.COUNT,
                        "database " + database,
                        "the count of " + words[i],
                        words[i + 1]);
        select(database);
        pipeline.add(
                List.of("KEYS", pattern),
                keys -> sorted(keys).forEach(name -> new KeyReader(database, name).read()));
    }

    private void select(String database) {
        if (!database.equals(selectedDatabase))
            pipeline.add(List.of("SELECT", database), Reply::orThrow);
        selectedDatabase = database;
    }

    /// Skips a property that the server's release does not have.
    private static Consumer<Reply> ifKnown(Consumer<Reply> reader) {
        return reply -> {
            if (!(reply instanceof Reply.Failure(var text)
                    && text.startsWith("ERR unknown command"))) reader.accept(reply.orThrow());
        };
    }

    private static Stream<String> sorted(Reply array) {
        return array.orThrow().items().stream().map(Pipeline::bytesOf).sorted();
    }

    /// Returns the first value of a library, a group or a consumer.
    private static String nameOf(Reply pairs) {
        return bytesOf(pairs.items().get(1));
    }

    private static SortedMap<String, Reply> pairsOf(Reply array) {
        List<Reply> items = array.orThrow().items();
        SortedMap<String, Reply> pairs = new TreeMap<>();
        for (int i = 0; i + 1 < items.size(); i += 2)
            pairs.put(bytesOf(items.get(i)), items.get(i + 1));
        return pairs;
    }

    private static String textOf(Reply reply) {
        return switch (reply) {
            case Reply.Array(var items) ->
                    items.stream()
                            .map(DatasetReader::textOf)
                            .collect(Collectors.joining(" ", "[", "]"));
            case Reply.Nil _ -> "(nil)";
            default -> quoteElement(bytesOf(reply));
        };
    }

    /// Keeps the one element `a b` apart from the two elements `a` and `b`.
    private static String quoteElement(String bytes) {
        boolean isPlain = !bytes.isEmpty() && bytes.indexOf(' ') < 0 && bytes.indexOf('\'') < 0;
        return isPlain ? bytes : "'" + bytes.replace("'", "''") + "'";
    }

    private final class KeyReader {
        final String database;
        final String key;
        final String subject;

        KeyReader(String database, String key) {
            this.database = database;
            this.key = key;
            subject = "key " + key + (database.equals("0") ? "" : " in database " + database);
        }

        void read() {
            ask(type -> readValue(bytesOf(type)), "TYPE", key);
        }

        private void readValue(String type) {
            data.put(Kind.TYPE, subject, "the type", type);
            Consumer<Reply> putValue = value -> put("the " + type, textOf(value));
            switch (type) {
                case "string" -> ask(putValue, "GET", key);
                case "list" -> ask(putValue, "LRANGE", key, "0", "-1");
                case "zset" -> ask(putValue, "ZRANGE", key, "0", "-1", "WITHSCORES");
                case "set" -> ask(this::putMembers, "SMEMBERS", key);
                case "hash" -> ask(this::readFields, "HGETALL", key);
                case "stream" ->
                        ask(
                                info -> putStreamPart("", info),
                                "XINFO",
                                "STREAM",
                                key,
                                "FULL",
                                "COUNT",
                                "0");
                case "vectorset" ->
                        ask(
                                this::readVectors,
                                "VRANDMEMBER",
                                key,
                                Integer.toString(Integer.MAX_VALUE));
                case "array" -> ask(putValue, "ARSCAN", key, "0", Long.toString(Long.MAX_VALUE));
                default -> ask(putValue, "DUMP", key);
            }
            ask(
                    ifKnown(time -> putTime(Kind.KEY_EXPIRY, "the expiry time", time)),
                    "PEXPIRETIME",
                    key);
        }

        private void putMembers(Reply members) {
            put(
                    "the set",
                    sorted(members)
                            .map(DatasetReader::quoteElement)
                            .collect(Collectors.joining(" ", "[", "]")));
        }

        private void readFields(Reply hash) {
            SortedMap<String, Reply> fields = pairsOf(hash);
            fields.forEach((field, value) -> put("field " + field, bytesOf(value)));
            ask(count -> data.put(Kind.COUNT, subject, "HLEN", bytesOf(count)), "HLEN", key);
            if (fields.isEmpty()) return;
            List<String> names = List.copyOf(fields.keySet());
            var command =
                    new ArrayList<>(
                            List.of("HPEXPIRETIME", key, "FIELDS", Integer.toString(names.size())));
            command.addAll(names);
            ask(
                    ifKnown(times -> putFieldTimes(names, times.items())),
                    command.toArray(String[]::new));
        }

        private void putFieldTimes(List<String> fields, List<Reply> times) {
            for (int i = 0; i < fields.size(); i++)
                putTime(Kind.CONTENT, "the expiry time of field " + fields.get(i), times.get(i));
        }

        /// Stores the properties of a stream, a group or a consumer.
        private void putStreamPart(String owner, Reply info) {
            SortedMap<String, Reply> pairs = pairsOf(info);
            // Snapshots in the format of Redis 7.0, which the model writes, give each consumer an
            // active time.
            if (new Reply.Int(-1).equals(pairs.get("active-time")))
                pairs.put("active-time", pairs.getOrDefault("seen-time", Reply.Nil.NIL));
            pairs.forEach((name, value) -> {
                switch (name) {
                    case "groups" ->
                            value.items()
                                    .forEach(group ->
                                            putStreamPart(" of group " + nameOf(group), group));
                    case "consumers" ->
                            value.items()
                                    .forEach(each ->
                                            putStreamPart(
                                                    " of consumer " + nameOf(each) + owner, each));
                    case "seen-time", "active-time" ->
                            putTime(Kind.CONSUMER_TIME, name + owner, value);
                    // The size of the tree is a matter of encoding.
                    case "radix-tree-keys", "radix-tree-nodes" -> {}
                    default -> put(name + owner, textOf(value));
                }
            });
        }

        private void readVectors(Reply elements) {
            sorted(elements)
                    .forEach(element -> {
                        ask(
                                vector -> put("vector " + element, textOf(vector)),
                                "VEMB",
                                key,
                                element);
                        ask(
                                json -> put("the attribute of " + element, textOf(json)),
                                "VGETATTR",
                                key,
                                element);
                    });
        }

        private void putTime(Kind kind, String name, Reply time) {
            if (!time.text().equals("-1")) data.put(kind, subject, name, time.text());
        }

        private void put(String name, String value) {
            data.put(Kind.CONTENT, subject, name, value);
        }

        private void ask(Consumer<Reply> onReply, String... command) {
            select(database);
            pipeline.add(List.of(command), onReply);
        }
    }
}
