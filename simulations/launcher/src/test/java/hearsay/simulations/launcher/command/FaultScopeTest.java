package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class FaultScopeTest {

    @Test
    void port_of_the_server_is_not_a_target_in_its_proxy() {
        var ports = List.of("16379", "16380");

        FaultScope.requireProxyPorts(Set.of(16380), ports);
        assertThatThrownBy(() -> FaultScope.requireProxyPorts(Set.of(16379, 6379), ports))
                .hasMessage("6379 is not a port of the proxy. Its ports are: 16379, 16380.");
    }
}
