// Reading, writing and closing, which depend on the kind of descriptor.
//
// Pipes are real. That is deterministic, because only one thread of one process runs at a time.
// But a call must not block in the kernel, and the simulator must learn when the process at the
// other end has a reason to run.
#include "preload.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

static bool pipes[MAX_DESCRIPTORS];

int fail_with(int error) {
    errno = error;
    return -1;
}

bool is_blocking(int descriptor) {
    return !(fcntl(descriptor, F_GETFL) & O_NONBLOCK);
}

// ---- Pipes. ----

static bool is_pipe(int descriptor) {
    return descriptor >= 0 && descriptor < MAX_DESCRIPTORS && pipes[descriptor];
}

static int add_pipe(int descriptor) {
    if (descriptor >= MAX_DESCRIPTORS) unsupported("more pipes than fit");
    if (descriptor >= 0) pipes[descriptor] = true;
    return descriptor;
}

int pipe2(int ends[2], int flags) {
    if (syscall(SYS_pipe2, ends, flags) != 0) return -1;
    add_pipe(ends[0]);
    add_pipe(ends[1]);
    return 0;
}

int pipe(int ends[2]) {
    return pipe2(ends, 0);
}

int eventfd(unsigned count, int flags) {
    return add_pipe((int)syscall(SYS_eventfd2, count, flags));
}

static void report_pipe_change(void) {
    pipes_may_be_ready = true;
    channel_emit((struct message){.kind = PIPE_CHANGED}, NULL);
}

static ssize_t pipe_read(int descriptor, void *bytes, size_t length) {
    if (is_blocking(descriptor)) poll(&(struct pollfd){descriptor, POLLIN, 0}, 1, -1);
    ssize_t count = syscall(SYS_read, descriptor, bytes, length);
    if (count > 0) report_pipe_change();
    return count;
}

// A pipe that is writable has room for PIPE_BUF bytes.
static ssize_t pipe_write(int descriptor, const char *bytes, size_t length) {
    bool blocks = is_blocking(descriptor);
    size_t written = 0;
    do {
        size_t part = blocks && length - written > PIPE_BUF ? PIPE_BUF : length - written;
        if (blocks) poll(&(struct pollfd){descriptor, POLLOUT, 0}, 1, -1);
        ssize_t count = syscall(SYS_write, descriptor, bytes + written, part);
        if (count < 0) return written > 0 ? (ssize_t)written : -1;
        report_pipe_change();
        written += (size_t)count;
    } while (blocks && written < length);
    return (ssize_t)written;
}

// ---- All descriptors. ----

ssize_t read(int descriptor, void *bytes, size_t length) {
    struct socket *socket = socket_of(descriptor);
    if (socket != NULL) return socket_read(socket, bytes, length);
    if (is_pipe(descriptor)) return pipe_read(descriptor, bytes, length);
    return syscall(SYS_read, descriptor, bytes, length);
}

// A server that was compiled with _FORTIFY_SOURCE calls this in place of read.
ssize_t __read_chk(int descriptor, void *bytes, size_t length, size_t capacity) {
    return read(descriptor, bytes, length < capacity ? length : capacity);
}

ssize_t write(int descriptor, const void *bytes, size_t length) {
    struct socket *socket = socket_of(descriptor);
    if (socket != NULL) return socket_write(socket, bytes, length);
    if (is_pipe(descriptor)) return pipe_write(descriptor, bytes, length);
    if (descriptor > STDERR_FILENO) return file_write(descriptor, bytes, length);
    channel_emit((struct message){.kind = LOGGED}, NULL);
    return syscall(SYS_write, descriptor, bytes, length);
}

// The server flushes each line of its log, so the simulator need not read the log after each turn.
int fflush(FILE *stream) {
    if (stream == stdout) channel_emit((struct message){.kind = LOGGED}, NULL);
    return fflush_unlocked(stream); // Only one thread runs at a time.
}

ssize_t writev(int descriptor, const struct iovec *parts, int part_count) {
    ssize_t total = 0;
    for (int i = 0; i < part_count; i++) {
        ssize_t count = write(descriptor, parts[i].iov_base, parts[i].iov_len);
        if (count < 0) return total > 0 ? total : -1;
        total += count;
        if ((size_t)count < parts[i].iov_len) break;
    }
    return total;
}

ssize_t recv(int descriptor, void *bytes, size_t length, int flags) {
    if (flags != 0) unsupported("recv with flags");
    return read(descriptor, bytes, length);
}

ssize_t __recv_chk(int descriptor, void *bytes, size_t length, size_t capacity, int flags) {
    return recv(descriptor, bytes, length < capacity ? length : capacity, flags);
}

ssize_t send(int descriptor, const void *bytes, size_t length, int flags) {
    if (flags & ~MSG_NOSIGNAL) unsupported("send with flags");
    return write(descriptor, bytes, length);
}

int close(int descriptor) {
    struct socket *socket = socket_of(descriptor);
    if (socket != NULL) socket_close(socket);
    if (is_pipe(descriptor)) {
        pipes[descriptor] = false;
        report_pipe_change();
    }
    return (int)syscall(SYS_close, descriptor);
}

int dup(int descriptor) {
    if (socket_of(descriptor) != NULL || is_pipe(descriptor)) unsupported("dup of a connection");
    return (int)syscall(SYS_dup, descriptor);
}

int dup2(int from, int to) {
    if (socket_of(from) != NULL || socket_of(to) != NULL || is_pipe(from) || is_pipe(to))
        unsupported("dup2 of a connection");
    if (from == to) return fcntl(from, F_GETFD) < 0 ? -1 : to;
    return (int)syscall(SYS_dup3, from, to, 0);
}

int ioctl(int descriptor, unsigned long request, ...) {
    if (socket_of(descriptor) != NULL) unsupported("ioctl on a socket");
    va_list arguments;
    va_start(arguments, request);
    // NOLINTNEXTLINE(clang-analyzer-valist.Uninitialized): wrong when several files are analyzed
    void *argument = va_arg(arguments, void *);
    va_end(arguments);
    return (int)syscall(SYS_ioctl, descriptor, request, argument);
}
