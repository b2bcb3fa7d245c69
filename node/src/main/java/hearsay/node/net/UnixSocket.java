package hearsay.node.net;

import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.kqueue.KQueueServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.net.SocketAddress;

/// Isolates the Netty classes for Unix domain sockets, so that they load only on first use. The
/// test kit's nodes have no such sockets and ship without the native transport.
final class UnixSocket {

    private UnixSocket() {}

    static Class<? extends ServerChannel> serverChannelClass() {
        return EventLoops.USE_EPOLL
                ? EpollServerDomainSocketChannel.class
                : KQueueServerDomainSocketChannel.class;
    }

    static SocketAddress address(String file) {
        return new DomainSocketAddress(file);
    }
}
