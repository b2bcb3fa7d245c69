// The exchange of messages with the simulator, over two pipes.
#include "preload.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

enum { READ_BYTES = 65536 };

static int input = -1;
static int output = -1;
static struct buffer effects;
static struct buffer events;

// Makes room for `length` more bytes.
static void reserve(struct buffer *buffer, size_t length) {
    if (buffer->start == buffer->end) buffer->start = buffer->end = 0;
    if (buffer->end + length <= buffer->capacity) return;
    size_t used = buffer->end - buffer->start;
    size_t capacity = 2 * (used + length);
    char *bytes = malloc(capacity);
    if (bytes == NULL) abort();
    if (used > 0) memcpy(bytes, buffer->bytes + buffer->start, used);
    free(buffer->bytes);
    *buffer = (struct buffer){.bytes = bytes, .end = used, .capacity = capacity};
}

void buffer_append(struct buffer *buffer, const void *bytes, size_t length) {
    if (length == 0) return;
    reserve(buffer, length);
    memcpy(buffer->bytes + buffer->end, bytes, length);
    buffer->end += length;
}

// Exits without running any code of the server, because the simulator is gone.
static _Noreturn void abandon(void) {
    for (;;) syscall(SYS_exit_group, EXIT_FAILURE);
}

// Consumes the next bytes from the simulator. They are valid until the next call.
static const char *receive(size_t length) {
    while (events.end - events.start < length) {
        reserve(&events, READ_BYTES);
        long count = syscall(SYS_read, input, events.bytes + events.end, READ_BYTES);
        if (count > 0) events.end += (size_t)count;
        else if (count == 0 || errno != EINTR) abandon();
    }
    events.start += length;
    return events.bytes + events.start - length;
}

// Applies events until the simulator starts the turn.
static void receive_events(void) {
    int pending_signal = 0;
    for (;;) {
        struct message event;
        memcpy(&event, receive(sizeof event), sizeof event);
        const char *payload = receive((size_t)event.length);
        switch (event.kind) {
        case RUN:
            monotonic_nanos = event.first;
            wall_nanos = event.second;
            if (pending_signal != 0) (void)raise(pending_signal);
            return;
        case ADDRESS: machine_address = event.first; break;
        case RESULT: threads_on_result(&event); break;
        case SIGNAL: pending_signal = (int)event.first; break;
        case CHILD_EXITED: process_on_child_exited(); break;
        default: sockets_on_event(&event, payload);
        }
    }
}

// An exchange over pipes takes 40 % less time than over a socket. The socket only tells the
// simulator where in /proc to open their other ends, and is closed when it has done so.
void channel_open(const char *path) {
    // A forked child has inherited its parent's pipes and effects.
    if (channel_is_open()) {
        syscall(SYS_close, input);
        syscall(SYS_close, output);
    }
    effects.start = effects.end;

    int inbound[2];
    int outbound[2];
    if (syscall(SYS_pipe2, inbound, 0) != 0 || syscall(SYS_pipe2, outbound, 0) != 0) abandon();
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    (void)snprintf(address.sun_path, sizeof address.sun_path, "%s", path);
    int simulator = (int)syscall(SYS_socket, AF_UNIX, SOCK_STREAM, 0);
    if (syscall(SYS_connect, simulator, &address, sizeof address) != 0) abandon();
    int32_t greeting[] = {(int32_t)syscall(SYS_getpid), inbound[1], outbound[0]};
    syscall(SYS_write, simulator, greeting, sizeof greeting);
    while (syscall(SYS_read, simulator, greeting, 1) < 0 && errno == EINTR) continue;
    syscall(SYS_close, simulator);
    syscall(SYS_close, inbound[1]);
    syscall(SYS_close, outbound[0]);
    input = inbound[0];
    output = outbound[1];
    receive_events();
}

bool channel_is_open(void) {
    return output >= 0;
}

void channel_emit(struct message effect, const void *payload) {
    buffer_append(&effects, &effect, sizeof effect);
    if (payload != NULL) buffer_append(&effects, payload, (size_t)effect.length);
}

void channel_flush(void) {
    while (effects.start < effects.end) {
        size_t length = effects.end - effects.start;
        long count = syscall(SYS_write, output, effects.bytes + effects.start, length);
        if (count > 0) effects.start += (size_t)count;
        else if (errno != EINTR) abandon();
    }
}

void channel_exchange(int64_t deadline) {
    counter_check(); // The turn may have loaded a module.
    channel_emit((struct message){.kind = WAIT, .first = deadline}, NULL);
    channel_flush();
    receive_events();
}

_Noreturn void unsupported(const char *call) {
    channel_emit((struct message){.kind = UNSUPPORTED, .length = (int64_t)strlen(call)}, call);
    channel_flush();
    abandon();
}
