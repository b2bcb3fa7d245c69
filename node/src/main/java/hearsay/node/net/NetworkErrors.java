package hearsay.node.net;

import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.regex.Pattern;

/// Describes network failures in the operating system's wording.
public final class NetworkErrors {

    private static final String ADDRESS_IN_USE = "Address already in use";

    /// Matches the system call prefix that Netty adds: `bind(..) failed with error(-99): Cannot
    /// assign …`.
    private static final Pattern SYSCALL_PREFIX =
            Pattern.compile("^\\w+\\(\\.\\.\\) failed[^:]*: ");

    /// Matches the number of ECONNREFUSED on Linux and macOS, in that prefix.
    private static final Pattern REFUSED_ERRNO = Pattern.compile("error\\(-?(111|61)\\)");

    private NetworkErrors() {}

    /// Returns the message of the root cause.
    public static String of(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && cause.getCause() != cause) cause = cause.getCause();
        var description = describe(cause);
        if (isRefusal(cause, description)) return "Connection refused";
        if (description.contains(ADDRESS_IN_USE)) return ADDRESS_IN_USE;
        return SYSCALL_PREFIX.matcher(description).replaceFirst("");
    }

    /// Recognizes a refused connection, whose message the C library translates into the user's
    /// language. The JDK has the same exception for the kernel's timeout of about two minutes, but
    /// Netty's own timeout, which is a subclass, normally comes first.
    private static boolean isRefusal(Throwable cause, String description) {
        if (cause.getClass() != ConnectException.class) return false;
        return SYSCALL_PREFIX.matcher(description).find()
                ? REFUSED_ERRNO.matcher(description).find()
                : !description.contains("timed out");
    }

    /// Returns the exception's message, or a description of its type if it has no useful message.
    static String describe(Throwable failure) {
        if (failure instanceof UnresolvedAddressException
                || failure instanceof UnknownHostException) return "Name or service not known";
        if (failure instanceof UnsupportedAddressTypeException)
            return "Address family not supported by protocol";
        if (failure instanceof ClosedChannelException) return "Connection closed";
        var message = failure.getMessage();
        return message == null || message.isEmpty() ? failure.getClass().getSimpleName() : message;
    }
}
