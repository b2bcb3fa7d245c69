package hearsay.simulations.serve.http;

import java.util.Map;
import java.util.Objects;

/// A request that has been matched to an [Endpoint].
///
/// @param pathParameters the values of the placeholders in the endpoint's path, by name
/// @param fields the body of a POST request, and the query parameters of any other
public record Request(Map<String, String> pathParameters, Fields fields, Exchange exchange) {

    public String pathParameter(String name) {
        return Objects.requireNonNull(pathParameters.get(name));
    }
}
