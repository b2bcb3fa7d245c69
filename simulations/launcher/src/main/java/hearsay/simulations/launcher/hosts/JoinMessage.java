package hearsay.simulations.launcher.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A message to or from a [JoinServer]: a map of names to values. Readers ignore unknown names, so
/// that different versions of Hearsay can at least detect that they differ.
record JoinMessage(SortedMap<String, String> values) {

    /// Maximum size of a message from a joining machine, which may be a stranger.
    static final int MAX_REQUEST_BYTES = 4 * 1024;

    /// Maximum size of an agent's reply, which lists the hosts.
    static final int MAX_REPLY_BYTES = 1024 * 1024;

    /// @param namesAndValues alternating names and values
    static JoinMessage of(String... namesAndValues) {
        var values = new TreeMap<String, String>();
        for (int i = 0; i < namesAndValues.length; i += 2)
            values.put(namesAndValues[i], namesAndValues[i + 1]);
        return new JoinMessage(values);
    }

    Optional<String> find(String name) {
        return Optional.ofNullable(values.get(name));
    }

    /// @throws IOException if the message has no such value
    String get(String name) throws IOException {
        return find(name).orElseThrow(() -> new IOException("a response without '" + name + "'"));
    }

    /// @throws IOException if the value is missing or not a number
    long getLong(String name) throws IOException {
        String text = get(name);
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new IOException("a response whose '" + name + "' is not a number", e);
        }
    }

    void write(DataOutputStream out) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var content = new DataOutputStream(bytes);
        for (var entry : values.entrySet()) {
            writeText(entry.getKey(), content);
            writeText(entry.getValue(), content);
        }
        out.writeInt(bytes.size());
        bytes.writeTo(out);
        out.flush();
    }

    static JoinMessage read(DataInputStream in, int maxBytes) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > maxBytes)
            throw new IOException("a message of " + length + " bytes");
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        var content = new DataInputStream(new ByteArrayInputStream(bytes));
        var values = new TreeMap<String, String>();
        while (content.available() > 0) values.put(readText(content), readText(content));
        return new JoinMessage(values);
    }

    private static void writeText(String text, DataOutputStream out) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static String readText(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > in.available()) throw new IOException("a malformed message");
        return new String(in.readNBytes(length), UTF_8);
    }
}
