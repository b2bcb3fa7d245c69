package hearsay.simulations.simulator.load.usercode;

import hearsay.simulations.simulator.world.scheduler.SocketGuard;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Loads user classes and rewrites them to use the virtual time of their world.
final class UserClassLoader extends URLClassLoader {

    /// Socket APIs that bypass [SocketGuard], as they are named in class files.
    private static final Pattern UNGUARDED_SOCKET_APIS =
            Pattern.compile(
                    "java/nio/channels/(?:Asynchronous)?(?:Server)?(?:Socket|Datagram)Channel"
                            + "|java/nio/channels/spi/SelectorProvider|java/net/(?:Datagram|Multicast|Server)Socket"
                            + "|io/netty/bootstrap/\\w*Bootstrap|io/lettuce/core/(?:cluster/)?Redis(?:Cluster)?Client"
                            + "|hearsay/client/connection/NettyLoop");

    UserClassLoader(URL[] urls, ClassLoader parent) {
        super(urls, parent);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        URL url = findResource(name.replace('.', '/') + ".class");
        if (url == null) throw new ClassNotFoundException(name);
        try (var in = url.openStream()) {
            byte[] classBytes = in.readAllBytes();
            rejectSockets(name, classBytes);
            byte[] rewritten = JdkCallRewriter.rewrite(classBytes);
            return rewritten == classBytes
                    ? super.findClass(name)
                    : defineClass(name, rewritten, 0, rewritten.length);
        } catch (IOException | IllegalArgumentException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static void rejectSockets(String name, byte[] classBytes) {
        Matcher matcher =
                UNGUARDED_SOCKET_APIS.matcher(new String(classBytes, StandardCharsets.ISO_8859_1));
        if (matcher.find())
            throw new SocketGuard.RealSocketError(
                    name + " uses " + matcher.group().replace('/', '.'));
    }
}
