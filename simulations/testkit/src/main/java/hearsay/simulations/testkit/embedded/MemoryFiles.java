package hearsay.simulations.testkit.embedded;

import hearsay.node.config.ConfigFiles;
import hearsay.node.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The file system as seen by a process's configuration loader: its in-memory directory.
record MemoryFiles(Disk disk) implements ConfigFiles {

    @Override
    public String workingDirectory() {
        return NodeHome.DIRECTORY;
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
        if (!path.equals(NodeHome.DIRECTORY)) throw new IOException("No such file or directory");
        return path;
    }
}
