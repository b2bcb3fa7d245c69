package hearsay.simulations.launcher.process.reshard;

/// Thrown when a request to a node fails. The message names the node and includes its reply.
public final class NodeRequestException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean isErrorReply;

    private NodeRequestException(String message, boolean isErrorReply) {
        super(message, null, false, false);
        this.isErrorReply = isErrorReply;
    }

    static NodeRequestException errorReply(String address, String command, String error) {
        return new NodeRequestException(
                "%s replied to %s with: %s".formatted(address, command, error), true);
    }

    static NodeRequestException noReply(String address, String reason) {
        return new NodeRequestException("%s does not answer: %s".formatted(address, reason), false);
    }

    static NodeRequestException unsupported(String address, String reason) {
        return new NodeRequestException(
                "No slot was taken from %s: %s.".formatted(address, reason), true);
    }

    /// Returns whether the node replied with an error, which means that it is alive and did not
    /// execute the request.
    public boolean isErrorReply() {
        return isErrorReply;
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
