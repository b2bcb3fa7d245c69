package hearsay.simulations.dev.experiment.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A TCP proxy that can be cut")
class CuttableProxyIT {

    private static final int TIMEOUT_MILLIS = 10_000;

    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final CuttableProxy proxy = new CuttableProxy(server.getLocalPort());

    CuttableProxyIT() throws IOException {}

    @BeforeEach
    void setAcceptTimeout() throws IOException {
        server.setSoTimeout(TIMEOUT_MILLIS);
    }

    @AfterEach
    void close() throws IOException {
        proxy.close();
        server.close();
    }

    @Test
    void delivers_data_sent_during_cut_after_heal() throws IOException {
        try (var client = client();
                var accepted = server.accept()) {
            client.getOutputStream().write('a');
            assertThat(accepted.getInputStream().read()).isEqualTo('a');

            proxy.cut();
            client.getOutputStream().write('b');
            client.shutdownOutput();
            accepted.setSoTimeout(100);
            assertThatThrownBy(() -> accepted.getInputStream().read())
                    .isInstanceOf(SocketTimeoutException.class);

            proxy.heal();
            accepted.setSoTimeout(TIMEOUT_MILLIS);
            assertThat(accepted.getInputStream().read()).isEqualTo('b');
            assertThat(accepted.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void refuses_connections_until_listening_again_on_same_port() throws IOException {
        proxy.stopListening();
        assertThatThrownBy(this::client).isInstanceOf(ConnectException.class);

        proxy.startListening();
        try (var client = client();
                var accepted = server.accept()) {
            client.getOutputStream().write('a');
            assertThat(accepted.getInputStream().read()).isEqualTo('a');
        }
    }

    @Test
    void forwards_connection_opened_during_cut_after_heal() throws IOException {
        proxy.cut();
        try (var client = client()) {
            client.getOutputStream().write('a');
            server.setSoTimeout(100);
            assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);

            proxy.heal();
            server.setSoTimeout(TIMEOUT_MILLIS);
            try (var accepted = server.accept()) {
                assertThat(accepted.getInputStream().read()).isEqualTo('a');
            }
        }
    }

    private Socket client() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), proxy.port());
    }
}
