package hearsay.simulations.clients.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.serve.http.ApiException;
import hearsay.simulations.serve.http.JsonReader;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A running driver. Threads of its own serve the three pipes, so a driver that hangs blocks no
/// caller. Thread-safe.
final class DriverProcess implements AutoCloseable {

    private static final int MAX_LINE_BYTES = 1 << 20;
    private static final int MAX_QUOTED_CHARS = 300;
    private static final int MAX_OUTPUT_CHARS = 8_000;

    private final Process process;
    private final Runnable kill;
    private final BlockingQueue<String> orders = new LinkedBlockingQueue<>();
    private final Map<Long, Consumer<Map<String, @Nullable Object>>> listeners =
            new ConcurrentHashMap<>();
    private final AtomicLong lastId = new AtomicLong();
    private final StringBuilder errorOutput = new StringBuilder();
    private final Thread writer;
    private final Thread errorReader;
    private volatile @Nullable String failure;

    /// @param kill ends the process without waiting for it
    DriverProcess(Process process, Runnable kill) {
        this.process = process;
        this.kill = kill;
        var threads = Thread.ofPlatform().daemon().name("hearsay-driver-" + process.pid());
        writer = threads.start(this::writeOrders);
        errorReader = threads.start(this::readErrorOutput);
        threads.start(this::readAnswers);
    }

    /// @param listener receives the answer and the events; throws [IllegalArgumentException] for a
    ///   line that violates the protocol
    void send(JsonObject order, Consumer<Map<String, @Nullable Object>> listener) {
        long id = lastId.incrementAndGet();
        listeners.put(id, listener);
        orders.add(new JsonObject().put("id", id).putAll(order) + "\n");
    }

    /// Returns why the driver is unusable: it has exited or violated the protocol.
    Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    /// Returns the end of the driver's standard error.
    String errorOutput() {
        synchronized (errorOutput) {
            return errorOutput.toString().strip();
        }
    }

    private void writeOrders() {
        try (OutputStream out = process.getOutputStream()) {
            while (true) {
                out.write(orders.take().getBytes(UTF_8));
                out.flush();
            }
        } catch (IOException | InterruptedException _) {
            // The process has exited or is being closed, which readAnswers reports.
        }
    }

    private void readErrorOutput() {
        try (InputStream in = process.getErrorStream()) {
            var buffer = new byte[MAX_OUTPUT_CHARS];
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                synchronized (errorOutput) {
                    errorOutput.append(new String(buffer, 0, length, UTF_8));
                    errorOutput.delete(0, Math.max(0, errorOutput.length() - MAX_OUTPUT_CHARS));
                }
            }
        } catch (IOException _) {
            // The process has exited.
        }
    }

    private void readAnswers() {
        var line = new ByteArrayOutputStream();
        try (InputStream in = new BufferedInputStream(process.getInputStream())) {
            for (int next = in.read(); next >= 0; next = in.read()) {
                if (next == '\n') {
                    dispatch(line.toByteArray());
                    line.reset();
                } else {
                    line.write(next);
                    if (line.size() > MAX_LINE_BYTES)
                        throw new IllegalArgumentException("a line of more than 1 MB");
                }
            }
            failure = describeExit();
        } catch (IllegalArgumentException e) {
            String text = line.toString(UTF_8);
            failure =
                    "the driver printed %s: %s"
                            .formatted(
                                    e.getMessage(),
                                    text.substring(0, Math.min(text.length(), MAX_QUOTED_CHARS)));
        } catch (IOException | InterruptedException e) {
            failure = "the driver's output cannot be read: " + e.getMessage();
        }
        close();
    }

    private void dispatch(byte[] line) {
        if (new String(line, UTF_8).isBlank()) return;
        Map<String, @Nullable Object> members;
        try {
            members = JsonReader.readObject(line);
        } catch (ApiException e) {
            throw new IllegalArgumentException("a line that is not a JSON object", e);
        }
        var listener =
                members.get("id") instanceof BigDecimal id ? listeners.get(id.longValue()) : null;
        if (listener == null)
            throw new IllegalArgumentException("a line without the id of an order");
        listener.accept(members);
    }

    private String describeExit() throws InterruptedException {
        if (!process.waitFor(2, TimeUnit.SECONDS)) return "the driver closed its standard output";
        errorReader.join(Duration.ofSeconds(1));
        return "the driver exited with code " + process.exitValue();
    }

    @Override
    public void close() {
        kill.run();
        writer.interrupt();
    }
}
