package hearsay.simulations.console.web;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Accepts only requests from pages that this server has served.
///
/// Any site that the user visits can make the local browser send requests to this server. Such
/// requests are detected by their `Origin` header or, if the site resolves its own name to
/// 127.0.0.1 (DNS rebinding), by their `Host` header. State-changing requests also need a token
/// that only our page has.
public final class RequestGuard {

    static final String TOKEN_HEADER = "X-Hearsay-Token";
    private static final String TOKEN_FIELD = "token=";

    private final List<String> hosts;
    private final String token;

    public RequestGuard(int port) {
        hosts = List.of("127.0.0.1:" + port, "localhost:" + port, "[::1]:" + port);
        var bytes = new byte[16];
        new SecureRandom().nextBytes(bytes);
        token = HexFormat.of().formatHex(bytes);
    }

    public String token() {
        return token;
    }

    /// Returns the reason for rejecting a request, or null if it is allowed.
    @Nullable String rejectionReason(Headers headers, boolean isMutating) {
        if (!isOwnHost(headers.getFirst("Host")))
            return "Open this page by its own address: http://" + hosts.getFirst() + "/";
        String origin = headers.getFirst("Origin");
        if (origin != null && !hosts.stream().map("http://"::concat).toList().contains(origin))
            return "Requests from other sites are refused.";
        if (!isMutating) return null;
        String providedToken = headers.getFirst(TOKEN_HEADER);
        if (providedToken == null || !matchesToken(providedToken))
            return "This page is older than its server: reload it.";
        return null;
    }

    /// Returns whether a request has the token in its header or in its query. A browser can put no
    /// header into a navigation or an event stream, and would send a cookie to every other port of
    /// this machine too.
    boolean hasToken(HttpExchange exchange) {
        String header = exchange.getRequestHeaders().getFirst(TOKEN_HEADER);
        if (header != null) return matchesToken(header);
        String query = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
        return Stream.of(query.split("&", -1))
                .filter(field -> field.startsWith(TOKEN_FIELD))
                .anyMatch(field -> matchesToken(field.substring(TOKEN_FIELD.length())));
    }

    /// Returns whether a request names this server by a loopback address or as `localhost`.
    public boolean isOwnHost(@Nullable String host) {
        return host != null && hosts.contains(host);
    }

    /// Compares the token in constant time.
    public boolean matchesToken(String providedToken) {
        return MessageDigest.isEqual(
                providedToken.getBytes(StandardCharsets.UTF_8),
                token.getBytes(StandardCharsets.UTF_8));
    }
}
