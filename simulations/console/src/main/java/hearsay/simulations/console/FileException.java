package hearsay.simulations.console;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// An error of the file system, with a message of one line for the user.
///
/// It is no verdict, so a command that fails because of one exits with
/// [CommandFailedException#INTERNAL_ERROR], whichever exceptions wrap it.
public final class FileException extends IOException {

    private static final long serialVersionUID = 1L;

    /// Writes files.
    public interface Writing {
        void run() throws IOException;
    }

    private FileException(String verb, String subject, Throwable cause) {
        super(
                "Cannot %s %s: %s. Check the free space and the permissions, or choose another place."
                        .formatted(
                                verb,
                                cause instanceof FileSystemException named
                                                && named.getFile() != null
                                        ? named.getFile()
                                        : subject,
                                reasonOf(cause)),
                cause);
    }

    public static FileException ofWrite(Path path, IOException cause) {
        return cause instanceof FileException described
                ? described
                : new FileException("write", path.toString(), cause);
    }

    /// Runs an action and adds the path to its failure, because the JDK names no file when a disk
    /// is full.
    public static void naming(Path path, Writing action) throws FileException {
        try {
            action.run();
        } catch (IOException e) {
            throw ofWrite(path, e);
        } catch (UncheckedIOException e) {
            throw new FileException("write", path.toString(), e);
        }
    }

    /// Returns the error of the file system that caused a failure. An error of a socket is none.
    public static Optional<FileException> findIn(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof FileException described) return Optional.of(described);
            if (cause instanceof FileSystemException || isOfOpenFile(cause))
                return Optional.of(new FileException("read or write", "a file", cause));
        }
        return Optional.empty();
    }

    /// An error on an open file has no type of its own, and its text depends on the locale.
    private static boolean isOfOpenFile(Throwable cause) {
        return cause.getClass() == IOException.class
                && Stream.of(cause.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().contains("FileChannel"));
    }

    private static String reasonOf(Throwable error) {
        Throwable cause = error.getCause();
        if (cause != null) return reasonOf(cause);
        return switch (error) {
            case AccessDeniedException _ -> "Permission denied";
            case NoSuchFileException _ -> "No such file or directory";
            case FileAlreadyExistsException _ -> "File exists";
            case DirectoryNotEmptyException _ -> "Directory not empty";
            case FileSystemException other when other.getReason() != null -> other.getReason();
            default -> String.valueOf(error.getMessage());
        };
    }
}
