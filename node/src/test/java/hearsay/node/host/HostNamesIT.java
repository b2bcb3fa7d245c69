package hearsay.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class HostNamesIT {

    private static final String HOST_NAME = "master.example";

    @Test
    @Timeout(300)
    void resolves_changed_address_without_caching(@TempDir Path directory) throws Exception {
        var hostsFile = Files.writeString(directory.resolve("hosts"), "127.0.0.1 other.example\n");
        var process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Djdk.net.hosts.file=" + hostsFile,
                                "-cp",
                                System.getProperty("java.class.path"),
                                LookupProcess.class.getName(),
                                hostsFile.toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        assertThat(process.inputReader().lines())
                .containsExactly("unknown", "127.0.0.1", "127.0.0.2");
    }

    /// Runs in its own JVM, because the DNS cache policy is fixed at the first lookup.
    static final class LookupProcess {

        private LookupProcess() {}

        public static void main(String[] arguments) throws IOException {
            var hostsFile = Path.of(arguments[0]);
            HostNames.disableDnsCache();
            System.out.println(resolve());
            Files.writeString(hostsFile, "127.0.0.1 " + HOST_NAME + "\n");
            System.out.println(resolve());
            Files.writeString(hostsFile, "127.0.0.2 " + HOST_NAME + "\n");
            System.out.println(resolve());
        }

        private static String resolve() {
            try {
                return InetAddress.getByName(HOST_NAME).getHostAddress();
            } catch (UnknownHostException _) {
                return "unknown";
            }
        }
    }
}
