package hearsay.simulations.console.web;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The URL-encoded form fields of a request: `at=12000&fault=crash+%3D+7003`.
public final class FormData {

    private record Field(String name, String value) {}

    private final List<Field> fields = new ArrayList<>();

    /// @throws IllegalArgumentException if the encoding is invalid
    public FormData(String text) {
        for (String part : text.split("&", -1)) {
            int separatorIndex = part.indexOf('=');
            if (separatorIndex < 0) continue;
            fields.add(
                    new Field(
                            decode(part.substring(0, separatorIndex)),
                            decode(part.substring(separatorIndex + 1))));
        }
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /// Returns the names of the fields, in order and without duplicates.
    public List<String> names() {
        return fields.stream().map(Field::name).distinct().toList();
    }

    /// Returns all values of a field, in order.
    public List<String> values(String name) {
        return fields.stream().filter(field -> field.name.equals(name)).map(Field::value).toList();
    }

    /// Returns the first value of a field.
    ///
    /// @throws IllegalArgumentException if the field is missing
    public String required(String name) {
        return values(name).stream()
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " is missing"));
    }
}
