package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class SharedPortIT {

    @Test
    void listener_at_another_address_gives_a_warning_and_its_port_is_not_chosen()
            throws IOException {
        int port = FreePorts.reserve();
        assertThat(PortInspector.sharedPortWarning(port)).isEmpty();

        try (var other = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.2"))) {
            assertThat(PortInspector.isFree("127.0.0.1", other.getLocalPort())).isTrue();
            assertThat(PortInspector.sharedPortWarning(port).orElseThrow())
                    .contains("pid " + ProcessHandle.current().pid(), "port " + port);
            FreePorts.release(port);
            assertThat(FreePorts.reserveRangeBetween(port, port, 1)).isEmpty();
        }
    }
}
