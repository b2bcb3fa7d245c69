// TCP over IPv4, and names. The simulator carries the bytes; a socket here is only a buffer for
// input. Its descriptor is one of /dev/null, which reserves the number and holds O_NONBLOCK.
#include "preload.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

enum { PORT_BITS = 16 };

// Linux's default maximum of tcp_rmem. With more unread input, the sender has to wait.
enum { RECEIVE_BUFFER_BYTES = 6 * 1024 * 1024 };

struct socket *sockets;
int64_t machine_address;
static struct socket *by_descriptor[MAX_DESCRIPTORS];
// The IDs of accepted connections come from the simulator, and are negative.
static int32_t last_id;

static struct socket *add_socket(int32_t id) {
    struct socket **link = &sockets;
    while (*link != NULL) link = &(*link)->next;
    *link = calloc(1, sizeof **link);
    if (*link == NULL) abort();
    (*link)->id = id;
    (*link)->descriptor = -1;
    (*link)->epoll = -1;
    return *link;
}

static int assign_descriptor(struct socket *socket, int flags) {
    int mode = O_RDWR | (flags & SOCK_NONBLOCK ? O_NONBLOCK : 0);
    int descriptor = (int)syscall(SYS_openat, AT_FDCWD, "/dev/null", mode);
    if (descriptor < 0 || descriptor >= MAX_DESCRIPTORS) unsupported("more sockets than fit");
    by_descriptor[descriptor] = socket;
    socket->descriptor = descriptor;
    return descriptor;
}

struct socket *socket_of(int descriptor) {
    return descriptor >= 0 && descriptor < MAX_DESCRIPTORS ? by_descriptor[descriptor] : NULL;
}

static size_t unread_bytes(const struct socket *socket) {
    return socket->input.end - socket->input.start;
}

static void update_window(struct socket *socket) {
    bool is_full = unread_bytes(socket) >= RECEIVE_BUFFER_BYTES;
    if (is_full == socket->is_window_closed) return;
    socket->is_window_closed = is_full;
    channel_emit((struct message){.kind = WINDOW, .id = socket->id, .first = !is_full}, NULL);
}

// Linux reports the error of a socket only once.
static int take_error(struct socket *socket) {
    int error = socket->error;
    socket->error = 0;
    return error;
}

void sockets_on_event(const struct message *event, const char *payload) {
    struct socket *socket = event->kind == ACCEPTED ? add_socket(event->id) : sockets;
    while (socket != NULL && socket->id != event->id) socket = socket->next;
    if (socket == NULL) return; // The server has closed it.
    switch (event->kind) {
    case ACCEPTED:
    case CONNECTED:
        socket->peer = event->first;
        socket->local = event->second;
        socket->is_connected = true;
        break;
    case RECEIVED:
        buffer_append(&socket->input, payload, (size_t)event->length);
        update_window(socket);
        break;
    case CREDIT: socket->credit += event->first; break;
    case DISCONNECTED:
        socket->is_at_end = true;
        if (socket->is_finished && event->first == EPIPE) break;
        socket->error = (int)event->first;
        socket->is_finished |= socket->error != 0;
        break;
    default: unsupported("an event of another version of the simulator");
    }
    polling_on_change(socket);
    if (event->kind != ACCEPTED) return;
    for (struct socket *listener = sockets; listener != NULL; listener = listener->next)
        if (listener->is_listening) polling_on_change(listener);
}

// ---- Addresses. ----

static int64_t pack(const struct sockaddr *address) {
    const struct sockaddr_in *ipv4 = (const struct sockaddr_in *)address;
    return (int64_t)ntohl(ipv4->sin_addr.s_addr) << PORT_BITS | ntohs(ipv4->sin_port);
}

static int unpack(int64_t packed, struct sockaddr *address, socklen_t *length) {
    if (address == NULL) return 0;
    struct sockaddr_in ipv4 = {.sin_family = AF_INET,
                               .sin_port = htons((uint16_t)packed),
                               .sin_addr = {htonl((uint32_t)(packed >> PORT_BITS))}};
    memcpy(address, &ipv4, *length < sizeof ipv4 ? *length : sizeof ipv4);
    *length = sizeof ipv4;
    return 0;
}

int getsockname(int descriptor, struct sockaddr *address, socklen_t *length) {
    struct socket *socket = socket_of(descriptor);
    return socket == NULL ? fail_with(ENOTSOCK) : unpack(socket->local, address, length);
}

int getpeername(int descriptor, struct sockaddr *address, socklen_t *length) {
    struct socket *socket = socket_of(descriptor);
    if (socket == NULL) return fail_with(ENOTSOCK);
    return socket->is_connected ? unpack(socket->peer, address, length) : fail_with(ENOTCONN);
}

int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints,
                struct addrinfo **result) {
    struct in_addr ip = {INADDR_ANY};
    if (hints != NULL && hints->ai_family == AF_INET6) return EAI_ADDRFAMILY;
    if (name != NULL && inet_pton(AF_INET, name, &ip) != 1) {
        if (hints != NULL && hints->ai_flags & AI_NUMERICHOST) return EAI_NONAME;
        struct message request = {.kind = RESOLVE, .length = (int64_t)strlen(name)};
        int64_t answer = call_simulator(request, name);
        if (answer < 0) return EAI_NONAME;
        ip.s_addr = htonl((uint32_t)(answer >> PORT_BITS));
    }
    struct addrinfo *info = calloc(1, sizeof *info + sizeof(struct sockaddr_in));
    if (info == NULL) return EAI_MEMORY;
    struct sockaddr_in *address = (struct sockaddr_in *)(info + 1);
    uint16_t port = service == NULL ? 0 : (uint16_t)strtol(service, NULL, 10);
    *address = (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = ip};
    *info = (struct addrinfo){.ai_family = AF_INET,
                              .ai_socktype = SOCK_STREAM,
                              .ai_addrlen = sizeof *address,
                              .ai_addr = (struct sockaddr *)address};
    *result = info;
    return 0;
}

void freeaddrinfo(struct addrinfo *info) {
    free(info);
}

// ---- Opening and closing. ----

// A server may listen on a Unix socket. No simulated client uses it, so it gets no file.
static struct sockaddr_un unix_address;

int chmod(const char *path, mode_t mode) {
    return strcmp(path, unix_address.sun_path) == 0 ? 0 : fchmodat(AT_FDCWD, path, mode, 0);
}

int chown(const char *path, uid_t owner, gid_t group) {
    return strcmp(path, unix_address.sun_path) == 0 ? 0 : fchownat(AT_FDCWD, path, owner, group, 0);
}

int socket(int domain, int type, int protocol) {
    (void)protocol;
    if (domain == AF_INET6) return fail_with(EAFNOSUPPORT);
    if ((domain != AF_INET && domain != AF_UNIX) ||
        (type & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) != SOCK_STREAM)
        unsupported("socket for anything but TCP");
    return assign_descriptor(add_socket(++last_id), type);
}

int bind(int descriptor, const struct sockaddr *address, socklen_t length) {
    (void)length;
    struct socket *socket = socket_of(descriptor);
    if (socket == NULL) return fail_with(ENOTSOCK);
    if (address->sa_family == AF_UNIX) unix_address = *(const struct sockaddr_un *)address;
    else socket->local = pack(address);
    return 0;
}

int listen(int descriptor, int backlog) {
    (void)backlog;
    struct socket *socket = socket_of(descriptor);
    if (socket == NULL) return fail_with(ENOTSOCK);
    socket->is_listening = true;
    if (socket->local != 0)
        channel_emit((struct message){.kind = LISTEN, .first = socket->local}, NULL);
    return 0;
}

// Returns the oldest connection that waits at a listening socket, or NULL.
static struct socket *first_pending(const struct socket *listener) {
    for (struct socket *socket = sockets; socket != NULL; socket = socket->next)
        if (socket->descriptor < 0 && (uint16_t)socket->local == (uint16_t)listener->local)
            return socket;
    return NULL;
}

int accept4(int descriptor, struct sockaddr *address, socklen_t *length, int flags) {
    struct socket *listener = socket_of(descriptor);
    if (listener == NULL) return fail_with(ENOTSOCK);
    if (is_blocking(descriptor)) poll(&(struct pollfd){descriptor, POLLIN, 0}, 1, -1);
    struct socket *socket = first_pending(listener);
    if (socket == NULL) return fail_with(EAGAIN);
    unpack(socket->peer, address, length);
    return assign_descriptor(socket, flags);
}

int accept(int descriptor, struct sockaddr *address, socklen_t *length) {
    return accept4(descriptor, address, length, 0);
}

int connect(int descriptor, const struct sockaddr *address, socklen_t length) {
    (void)length;
    struct socket *socket = socket_of(descriptor);
    if (socket == NULL) return fail_with(ENOTSOCK);
    if (address->sa_family != AF_INET) unsupported("connect to a Unix socket");
    // hiredis calls connect again to learn the result.
    if (socket->error != 0) return fail_with(take_error(socket));
    if (socket->is_at_end && !socket->is_connected) return fail_with(ECONNABORTED);
    if (socket->peer != 0) return fail_with(socket->is_connected ? EISCONN : EALREADY);
    if (is_blocking(descriptor)) unsupported("connect on a blocking socket");
    socket->peer = pack(address);
    // A Sentinel announces the local address of a connection that may still be opening.
    socket->local = machine_address;
    channel_emit((struct message){.kind = CONNECT, .id = socket->id, .first = socket->peer}, NULL);
    return fail_with(EINPROGRESS);
}

// A child closes only its own copy of a socket.
static void disconnect(struct socket *socket, bool resets) {
    if (!is_child)
        channel_emit((struct message){.kind = CLOSE, .id = socket->id, .first = resets}, NULL);
    socket->is_at_end = true;
}

int shutdown(int descriptor, int how) {
    struct socket *socket = socket_of(descriptor);
    if (socket == NULL) return fail_with(ENOTSOCK);
    if (how == SHUT_RD) unsupported("shutdown for reading only");
    if (how == SHUT_WR) channel_emit((struct message){.kind = FINISH, .id = socket->id}, NULL);
    else disconnect(socket, false);
    socket->is_finished = true;
    polling_on_change(socket);
    return 0;
}

void socket_close(struct socket *socket) {
    disconnect(socket, unread_bytes(socket) > 0);
    struct socket **link = &sockets;
    while (*link != socket) link = &(*link)->next;
    *link = socket->next;
    by_descriptor[socket->descriptor] = NULL;
    free(socket->input.bytes);
    free(socket);
}

// ---- Options. Only those that the server can observe have an effect. ----

static int64_t to_nanos(const struct timeval *time) {
    return time->tv_sec * NANOS_PER_SECOND + time->tv_usec * NANOS_PER_MICRO;
}

int setsockopt(int descriptor, int level, int option, const void *value, socklen_t length) {
    (void)length;
    struct socket *socket = socket_of(descriptor);
    if (socket == NULL) return fail_with(ENOTSOCK);
    if (level != SOL_SOCKET) return 0;
    if (option == SO_LINGER || option == SO_RCVLOWAT) unsupported("SO_LINGER or SO_RCVLOWAT");
    if (option == SO_RCVTIMEO) socket->receive_timeout_nanos = to_nanos(value);
    if (option == SO_SNDTIMEO) socket->send_timeout_nanos = to_nanos(value);
    return 0;
}

int getsockopt(int descriptor, int level, int option, void *value, socklen_t *length) {
    struct socket *socket = socket_of(descriptor);
    if (socket == NULL) return fail_with(ENOTSOCK);
    memset(value, 0, *length);
    if (level == SOL_SOCKET && option == SO_ERROR) *(int *)value = take_error(socket);
    return 0;
}

// ---- Data. ----

uint32_t socket_events(const struct socket *socket) {
    if (socket->is_listening) return first_pending(socket) == NULL ? 0 : EPOLLIN;
    uint32_t events = socket->error == 0 ? 0 : EPOLLERR;
    if (unread_bytes(socket) > 0) events |= EPOLLIN;
    if (socket->is_at_end) events |= EPOLLIN | EPOLLRDHUP;
    if (socket->credit > 0 || socket->is_finished) events |= EPOLLOUT;
    if (socket->is_at_end && socket->is_finished) events |= EPOLLHUP;
    return events;
}

// Takes a descriptor, because another thread may close the socket in the meantime.
static bool has_events(const int *descriptor, uint32_t events) {
    struct socket *socket = socket_of(*descriptor);
    if (socket == NULL) unsupported("close of a socket on which another thread is blocked");
    return socket_events(socket) & events;
}

static bool is_readable(void *descriptor) {
    return has_events(descriptor, EPOLLIN);
}

static bool is_writable(void *descriptor) {
    return has_events(descriptor, EPOLLOUT);
}

static int64_t deadline_of(int64_t timeout_nanos) {
    return timeout_nanos == 0 ? NEVER : monotonic_nanos + timeout_nanos;
}

// Waits only if the socket is in blocking mode.
static bool await_socket(predicate is_ready, int descriptor, int64_t deadline) {
    return is_ready(&descriptor) ||
           (is_blocking(descriptor) && await(is_ready, &descriptor, deadline));
}

ssize_t socket_read(struct socket *socket, void *bytes, size_t length) {
    if (!await_socket(is_readable, socket->descriptor, deadline_of(socket->receive_timeout_nanos)))
        return fail_with(EAGAIN);
    size_t available = unread_bytes(socket);
    // EPIPE is a reset that has followed the end of the stream.
    if (available == 0)
        return socket->error == 0 || socket->error == EPIPE ? 0 : fail_with(take_error(socket));
    if (length > available) length = available;
    memcpy(bytes, socket->input.bytes + socket->input.start, length);
    socket->input.start += length;
    update_window(socket);
    return (ssize_t)length;
}

ssize_t socket_write(struct socket *socket, const void *bytes, size_t length) {
    int64_t deadline = deadline_of(socket->send_timeout_nanos);
    int64_t written = 0;
    do {
        if (!await_socket(is_writable, socket->descriptor, deadline))
            return written > 0 ? written : fail_with(EAGAIN);
        if (socket->is_finished)
            return written > 0 ? written
                               : fail_with(socket->error == 0 ? EPIPE : take_error(socket));
        int64_t count = (int64_t)length - written;
        if (count > socket->credit) count = socket->credit;
        socket->credit -= count;
        channel_emit((struct message){.kind = SEND, .id = socket->id, .length = count},
                     (const char *)bytes + written);
        written += count;
    } while (written < (int64_t)length);
    return written;
}
