package example.table;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// The main class of a driver on a simulated thread, with its standard streams as a [Process]. The
/// streams are those of the whole JVM, so the caller must restore them afterwards.
final class InProcessDriver extends Process {

    private final Pipe orders = new Pipe();
    private final Pipe answers = new Pipe();

    InProcessDriver(String mainClass) {
        System.setIn(orders.in);
        System.setOut(new PrintStream(answers.out, true, StandardCharsets.UTF_8));
        new Thread(() -> runMain(mainClass), "driver").start();
    }

    private static void runMain(String mainClass) {
        try {
            var main = Class.forName(mainClass).getMethod("main", String[].class);
            main.setAccessible(true);
            main.invoke(null, (Object) new String[0]);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public OutputStream getOutputStream() {
        return orders.out;
    }

    @Override
    public InputStream getInputStream() {
        return answers.in;
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public long pid() {
        return 0;
    }

    @Override
    public int waitFor() {
        throw new UnsupportedOperationException("the driver runs until the simulation ends");
    }

    @Override
    public int exitValue() {
        throw new IllegalThreadStateException();
    }

    /// The end of the simulation drops the driver's threads.
    @Override
    public void destroy() {}

    /// An unbounded pipe that never ends, because a driver halts the JVM at the end of its input.
    private static final class Pipe {

        private final BlockingQueue<Integer> bytes = new LinkedBlockingQueue<>();

        final OutputStream out =
                new OutputStream() {
                    @Override
                    public void write(int value) {
                        bytes.add(value & 0xff);
                    }
                };

        final InputStream in =
                new InputStream() {
                    @Override
                    public int read() {
                        try {
                            return bytes.take();
                        } catch (InterruptedException e) {
                            throw new IllegalStateException(e);
                        }
                    }

                    @Override
                    public int read(byte[] buffer, int offset, int length) {
                        int count = 0;
                        while (count < length && (count == 0 || !bytes.isEmpty()))
                            buffer[offset + count++] = (byte) read();
                        return count;
                    }
                };
    }
}
