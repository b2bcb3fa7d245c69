package hearsay.simulations.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.program.NodeKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PathRelocationTest {

    private Path clusterDirectory;

    /// The space makes the paths need quotes on every machine, whatever its temporary folder is.
    @BeforeEach
    void chooseDirectory(@TempDir Path parent) {
        clusterDirectory = parent.resolve("new shop");
    }

    @Test
    void plain_path_gets_no_quotes() {
        assertThat(new PathRelocation("/my shop", "/shop").rewrite("dir '/my shop/7000'"))
                .isEqualTo("dir /shop/7000");
    }

    @Test
    void rewrites_paths_written_by_first_release() throws IOException {
        assertThat(
                        correctPaths(
                                """
                                # Written by ./hearsay up. To change it: edit, then ./hearsay restart 7000
                                port 7000
                                bind 127.0.0.1
                                dir /home/ada/shop/.hearsay/7000
                                pidfile /home/ada/shop/.hearsay/7000/pid
                                logfile /home/ada/shop/.hearsay/7000/node.log
                                cluster-enabled yes
                                cluster-config-file nodes.conf
                                save ""
                                """))
                .isEqualTo(
                        """
                        # Written by ./hearsay up. To change it: edit, then ./hearsay restart 7000
                        port 7000
                        bind 127.0.0.1
                        dir "HERE/7000"
                        pidfile "HERE/7000/pid"
                        logfile "HERE/7000/node.log"
                        cluster-enabled yes
                        cluster-config-file nodes.conf
                        save ""
                        """);
    }

    @Test
    void rewrites_quoted_paths_and_cluster_level_files() throws IOException {
        assertThat(
                        correctPaths(
                                """
                                dir "/home/ada/my shop/7000"
                                pidfile "/home/ada/my shop/7000/pid"
                                aclfile "/home/ada/my shop/users of all.acl"
                                """))
                .isEqualTo(
                        """
                        dir "HERE/7000"
                        pidfile "HERE/7000/pid"
                        aclfile "HERE/users of all.acl"
                        """);
    }

    @Test
    void keeps_paths_outside_cluster_directory() throws IOException {
        assertThat(correctPaths("dir /disk/7000\npidfile /home/ada/7000/pid\n"))
                .isEqualTo("dir /disk/7000\npidfile \"HERE/7000/pid\"\n");
    }

    @Test
    void leaves_unmoved_configuration_unchanged() throws IOException {
        String text = "dir   '%1$s/7000'\npidfile  '%1$s/7000/pid'".formatted(clusterDirectory);
        assertThat(correctPaths(text)).isEqualTo(text.replace(clusterDirectory.toString(), "HERE"));
    }

    private String correctPaths(String redisConf) throws IOException {
        var node = new ProcessDirectory(Files.createDirectories(clusterDirectory.resolve("7000")));
        Files.writeString(node.configFile(), redisConf);
        node.correctPaths(NodeKind.HEARSAY);
        return Files.readString(node.configFile()).replace(clusterDirectory.toString(), "HERE");
    }
}
