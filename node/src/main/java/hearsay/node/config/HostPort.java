package hearsay.node.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/// A server address: a host name or IP address, as written, and a port.
public record HostPort(String host, int port) {

    @Override
    public String toString() {
        return host + ":" + port;
    }

    /// The value of `replicaof`: `<host> <port>`, or `no one`.
    record ReplicaOfType() implements DirectiveType<Optional<HostPort>> {

        @Override
        public boolean isMultiArg() {
            return true;
        }

        @Override
        public Optional<HostPort> parse(List<String> args, Optional<HostPort> current) {
            if (args.size() != 2) throw new ConfigException("wrong number of arguments");
            if (ConfigTokenizer.toLowerCase(args.get(0)).equals("no")
                    && ConfigTokenizer.toLowerCase(args.get(1)).equals("one"))
                return Optional.empty();
            OptionalLong port = ConfigNumbers.parseLenient(args.get(1), 10);
            if (port.isEmpty() || port.getAsLong() < 0 || port.getAsLong() > 65535) {
                throw new ConfigException("Invalid master port");
            }
            return Optional.of(new HostPort(args.get(0), (int) port.getAsLong()));
        }

        @Override
        public String format(Optional<HostPort> value) {
            return value.map(master -> master.host + " " + master.port).orElse("");
        }

        @Override
        public List<Line> toConfigLines(
                String name, Optional<HostPort> value, Optional<HostPort> defaultValue) {
            return value.map(_ -> List.of(new Line(name + " " + format(value), true)))
                    .orElse(List.of());
        }
    }

    /// A list of `host:port` addresses, as in `hearsay-seed-nodes`.
    record ListType() implements DirectiveType<List<HostPort>> {

        @Override
        public boolean isMultiArg() {
            return true;
        }

        @Override
        public List<HostPort> parse(List<String> args, List<HostPort> current) {
            if (args.equals(List.of(""))) return List.of();
            List<HostPort> addresses = new ArrayList<>();
            for (String arg : args) {
                int colon = arg.lastIndexOf(':');
                OptionalLong port = ConfigNumbers.parseStrict(arg.substring(colon + 1));
                if (colon < 1
                        || port.isEmpty()
                        || port.getAsLong() < 1
                        || port.getAsLong() > 65535) {
                    throw new ConfigException("'" + arg + "' is invalid: expected host:port");
                }
                addresses.add(new HostPort(arg.substring(0, colon), (int) port.getAsLong()));
            }
            return List.copyOf(addresses);
        }

        @Override
        public String format(List<HostPort> value) {
            return value.stream().map(HostPort::toString).collect(Collectors.joining(" "));
        }

        @Override
        public List<Line> toConfigLines(
                String name, List<HostPort> value, List<HostPort> defaultValue) {
            if (value.isEmpty()) return List.of();
            return List.of(new Line(name + " " + format(value), true));
        }
    }
}
