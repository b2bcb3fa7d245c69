package hearsay.simulations.junit;

import java.util.Optional;

/// The server that the user has chosen for a whole suite.
final class RequestedServer {
    static final String PROPERTY = "hearsay.server";

    private RequestedServer() {}

    /// Returns the program's name, or the empty string for Hearsay's nodes, if one was chosen.
    static Optional<String> find() {
        return Optional.ofNullable(System.getProperty(PROPERTY))
                .or(() ->
                        Optional.ofNullable(System.getenv("HEARSAY_SERVER"))
                                .filter(name -> !name.isBlank()))
                .map(name -> name.equals("model") ? "" : name);
    }
}
