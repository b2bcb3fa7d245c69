package hearsay.simulations.simulator.world;

import hearsay.node.config.ConfigFiles;
import hearsay.node.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The file system of a simulated machine as seen by the configuration loader: the process's
/// directory and the files on its disk. Cluster nodes are configured by directives rather than
/// files.
record SimulatedConfigFiles(Disk disk) implements ConfigFiles {

    static final String DATA_DIR = "/data";

    @Override
    public String workingDirectory() {
        return DATA_DIR;
    }

    @Override
    public String read(String path) throws IOException {
        return new String(disk.read(path), StandardCharsets.ISO_8859_1);
    }

    @Override
    public List<String> glob(String pattern) {
        return List.of();
    }

    @Override
    public String readStandardInput() {
        return "";
    }

    @Override
    public String resolveDirectory(String path) throws IOException {
        if (!path.equals(DATA_DIR)) throw new IOException("No such file or directory");
        return path;
    }
}
