package hearsay.simulations.virtual.jvm.rewrite;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The resources with which Mockito selects its plugins. Its default ones attach an agent and
/// redefine loaded classes, which would outlast a simulation.
final class MockitoSettings extends URLStreamHandler {

    private static final Map<String, String> PLUGINS =
            Map.of(
                    "mockito-extensions/org.mockito.plugins.MockMaker",
                    "org.mockito.internal.creation.bytebuddy.ByteBuddyMockMaker",
                    "mockito-extensions/org.mockito.plugins.MemberAccessor",
                    "org.mockito.internal.util.reflection.ReflectionMemberAccessor");

    private final String plugin;

    private MockitoSettings(String plugin) {
        this.plugin = plugin;
    }

    /// Returns the resource of that name; null if it is not one of the settings.
    static @Nullable URL find(String name) {
        String plugin = PLUGINS.get(name);
        if (plugin == null) return null;
        try {
            return URL.of(URI.create("hearsay:/" + name), new MockitoSettings(plugin));
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected URLConnection openConnection(URL url) {
        return new URLConnection(url) {
            @Override
            public void connect() {}

            @Override
            public InputStream getInputStream() {
                return new ByteArrayInputStream(plugin.getBytes(UTF_8));
            }
        };
    }
}
