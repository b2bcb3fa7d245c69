package hearsay.simulations.simulator.load.usercode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.world.scheduler.SimulationBlockedException;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URL;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

@ComputeOnly
class SocketGuardIT {

    /// Connects as Jedis does, and swallows exceptions as many applications do.
    public static final class SocketUser implements Demonstration {
        private final int port;

        public SocketUser(Settings settings) {
            port = Integer.parseInt(settings.text("port", ""));
        }

        @Override
        public void work(Worker worker) {
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream().write(1);
            } catch (IOException | RuntimeException _) {
                worker.begins("fails", "to connect").close();
            }
        }

        @Override
        public List<Promise> promises() {
            return List.of();
        }
    }

    static final class NioUser {
        static SocketChannel open() throws IOException {
            return SocketChannel.open();
        }
    }

    @Test
    void blocks_sockets_only_on_simulated_threads() throws IOException {
        try (var server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            String text =
                    "about = x, lasts = 1s, workloads = [{ kind = class, name = \"%s\", with { port = %s } }]"
                            .formatted(SocketUser.class.getName(), server.getLocalPort());

            assertThatThrownBy(() ->
                            SeedRuns.of(QuickScenario.read(text, "x.conf", new TreeMap<>()), 1))
                    .isInstanceOf(SimulationBlockedException.class)
                    .hasMessageContaining("must not open real sockets");
            try (var client = new Socket(server.getInetAddress(), server.getLocalPort());
                    var accepted = server.accept()) {
                assertThat(accepted.getPort()).isEqualTo(client.getLocalPort());
            }
        }
    }

    @Test
    void rejects_class_that_uses_nio_sockets_on_load() throws IOException {
        URL[] classes = {getClass().getProtectionDomain().getCodeSource().getLocation()};
        try (var loader = new UserClassLoader(classes, ClassLoader.getPlatformClassLoader())) {
            assertThatThrownBy(() -> loader.loadClass(NioUser.class.getName()))
                    .hasMessageContaining("uses java.nio.channels.SocketChannel");
        }
    }
}
