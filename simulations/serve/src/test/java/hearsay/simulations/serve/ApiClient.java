package hearsay.simulations.serve;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.console.web.FormData;
import hearsay.simulations.serve.http.ApiServer;
import hearsay.simulations.serve.http.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.everit.json.schema.Schema;
import org.everit.json.schema.ValidationException;
import org.everit.json.schema.loader.SchemaLoader;
import org.json.JSONObject;

/// A server in this JVM, and a client that checks every response, and every request that succeeds,
/// against the OpenAPI document. Bodies are written in org.json's lenient syntax, without quotes.
final class ApiClient implements AutoCloseable {

    record Response(int status, JSONObject json) {}

    final List<Endpoint> endpoints;
    final ApiServer server;
    final JSONObject document;

    private final GroupRegistry groups = new GroupRegistry();
    private final HttpClient http =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .executor(Runnable::run)
                    .build();
    private final Map<String, Schema> schemas = new ConcurrentHashMap<>();

    ApiClient() {
        try {
            endpoints = new Api(groups).endpoints();
            server = new ApiServer(0, endpoints);
            document = new JSONObject(text("/openapi.json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    TestGroup create(String body) {
        return new TestGroup(this, succeed("POST", "/groups", body));
    }

    JSONObject succeed(String method, String path, String body) {
        Response response = send(method, path, body);
        assertThat(response.status)
                .as("%s %s %s: %s", method, path, body, response)
                .isLessThan(300);
        return response.json;
    }

    Response send(String method, String path, String body) {
        var json = new JSONObject("{" + body + "}");
        var content = HttpRequest.BodyPublishers.ofString(body.isEmpty() ? "" : json.toString());
        var raw =
                exchange(
                        request(path).method(method, content),
                        HttpResponse.BodyHandlers.ofString());
        var response = new Response(raw.statusCode(), new JSONObject(raw.body()));
        if (response.status >= 400) validate("#/components/schemas/Error", response.json);
        else validate(method, URI.create(path), json, response);
        return response;
    }

    String text(String path) {
        return exchange(request(path), HttpResponse.BodyHandlers.ofString()).body();
    }

    Stream<String> lines(String path) {
        return exchange(request(path), HttpResponse.BodyHandlers.ofLines()).body();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(server.url() + path))
                .header("Authorization", "Bearer " + server.token());
    }

    private <T> HttpResponse<T> exchange(
            HttpRequest.Builder request, HttpResponse.BodyHandler<T> handler) {
        try {
            return http.send(request.build(), handler);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void validate(String method, URI uri, JSONObject body, Response response) {
        String template =
                endpoints.stream()
                        .filter(endpoint -> endpoint.match(uri.getPath()).isPresent())
                        .findFirst()
                        .orElseThrow()
                        .path();
        var operation =
                document.getJSONObject("paths")
                        .getJSONObject(template)
                        .getJSONObject(method.toLowerCase(Locale.ROOT));
        String schema = "/content/application~1json/schema";
        if (method.equals("POST")) validate(operation.query("/requestBody" + schema), body);
        validate(operation.query("/responses/" + response.status + schema), response.json);
        if (uri.getQuery() == null) return;
        var documented = new ArrayList<Object>();
        for (Object each : operation.getJSONArray("parameters")) {
            var parameter = (JSONObject) each;
            if (parameter.has("$ref"))
                parameter = (JSONObject) document.query(parameter.getString("$ref"));
            documented.add(parameter.get("name"));
        }
        assertThat(documented).containsAll(new FormData(uri.getRawQuery()).names());
    }

    /// @param schema a schema, or a reference to one
    void validate(Object schema, JSONObject value) {
        assertThat(schema).as("the documented schema of %s", value).isNotNull();
        var root = schema instanceof JSONObject ? schema : new JSONObject().put("$ref", schema);
        try {
            schemas.computeIfAbsent(root.toString(), this::load).validate(value);
        } catch (ValidationException e) {
            throw new AssertionError(value + " is not as documented: " + e.getAllMessages(), e);
        }
    }

    /// The document uses only keywords that OpenAPI 3.1 shares with draft 7 of JSON Schema.
    private Schema load(String schema) {
        var root = new JSONObject(schema).put("components", document.get("components"));
        return SchemaLoader.builder().draftV7Support().schemaJson(root).build().load().build();
    }

    @Override
    public void close() {
        groups.close();
        server.close();
        http.shutdownNow();
    }
}
