package hearsay.node.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NativeLibrariesTest {

    @ParameterizedTest
    @ValueSource(strings = {"x86_64", "aarch_64"})
    void transport_and_tls_are_included_for_linux_and_macos(String processor) {
        for (String library :
                List.of(
                        "transport_native_epoll_CPU.so",
                        "transport_native_kqueue_CPU.jnilib",
                        "tcnative_linux_CPU.so",
                        "tcnative_osx_CPU.jnilib")) {
            String file = "/META-INF/native/libnetty_" + library.replace("CPU", processor);
            assertThat(NativeLibrariesTest.class.getResource(file)).as(file).isNotNull();
        }
    }
}
