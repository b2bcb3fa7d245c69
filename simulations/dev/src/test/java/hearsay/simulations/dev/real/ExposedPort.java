package hearsay.simulations.dev.real;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;

/// A Hearsay port, as seen by an unauthenticated client with neither a password nor a certificate.
///
/// @param oversizedHeader the start of a message whose declared length exceeds the limit
/// @param request a request that gets a reply, repeated as by a client that never reads its replies
/// @param authorizedCheck connects as an authorized client or peer and checks that it is served
record ExposedPort(
        SocketAddress address,
        byte[] oversizedHeader,
        byte[] request,
        ServiceCheck authorizedCheck) {

    /// A check that throws if the port does not serve.
    @FunctionalInterface
    interface ServiceCheck {
        void check() throws Exception;
    }

    static SocketAddress loopback(int port) {
        return new InetSocketAddress("127.0.0.1", port);
    }

    SocketChannel connect() throws IOException {
        return connect(address);
    }

    static SocketChannel connect(SocketAddress address) throws IOException {
        var family =
                address instanceof UnixDomainSocketAddress
                        ? StandardProtocolFamily.UNIX
                        : StandardProtocolFamily.INET;
        var channel = SocketChannel.open(family);
        channel.connect(address);
        return channel;
    }
}
