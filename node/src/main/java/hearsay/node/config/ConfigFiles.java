package hearsay.node.config;

import java.io.IOException;
import java.util.List;

/// File system access needed by the configuration. Paths are byte strings, absolute or relative to
/// [#workingDirectory].
///
/// Exceptions carry the operating system's message, such as `No such file or directory`.
public interface ConfigFiles {

    /// For checking directives: no file can be read, and every directory exists.
    ConfigFiles NONE =
            new ConfigFiles() {
                @Override
                public String workingDirectory() {
                    return "/";
                }

                @Override
                public String read(String path) throws IOException {
                    throw new IOException("No such file or directory");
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
                public String resolveDirectory(String path) {
                    return path;
                }
            };

    /// Returns the absolute path of the process's initial working directory.
    String workingDirectory();

    /// Returns the whole file as a byte string, decoded by [ConfigFileDecoder].
    String read(String path) throws IOException;

    /// Returns the files that match a glob pattern (`* ? [`), in alphabetical order. The list may
    /// be empty.
    List<String> glob(String pattern);

    /// Reads all of standard input.
    String readStandardInput() throws IOException;

    /// Checks that a directory is accessible and returns its absolute path.
    String resolveDirectory(String path) throws IOException;

    /// Checks that a file is writable, creating it if it is missing. The default, for
    /// implementations that never write, always succeeds.
    default void checkWritable(String path) throws IOException {}
}
