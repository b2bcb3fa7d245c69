// Waiting for descriptors. Sockets are looked up here; the kernel is asked about pipes, without
// waiting. A socket belongs to at most one epoll instance.
//
// The order of events decides what a server does after a stall, so it is that of Linux. A socket
// joins the end of a ready list when an event arrives. epoll_wait removes the sockets that are no
// longer ready, reports the others from the front, and moves those to the end.
#include "preload.h"

#include <errno.h>
#include <poll.h>
#include <sys/syscall.h>
#include <unistd.h>

// An event loop that never blocks would stop virtual time. After this many iterations at one
// instant, it has to sleep.
enum { MAX_SPINS = 64, SPIN_SLEEP_NANOS = 50000 };

enum { TIMER_SLACK_MICROS = 50 };

bool pipes_may_be_ready;

static int64_t last_ready_rank;

// Linux lets a timeout expire late by a thousandth of its length, and by at least the timer slack.
// So ten ticks of a cron take longer than a second, which decides the tick that detects a failure.
static int64_t deadline_after(int millis) {
    if (millis <= 0) return millis < 0 ? NEVER : monotonic_nanos;
    int64_t slack_micros = millis < TIMER_SLACK_MICROS ? TIMER_SLACK_MICROS : millis;
    return monotonic_nanos + millis * NANOS_PER_MILLI + slack_micros * NANOS_PER_MICRO;
}

// Errors and hang-ups are reported even if nobody has asked for them.
static uint32_t events_among(const struct socket *socket, uint32_t wanted) {
    return socket_events(socket) & (wanted | EPOLLERR | EPOLLHUP);
}

static void limit_spinning(void) {
    static int64_t instant;
    static int spins;
    if (instant != monotonic_nanos) spins = 0;
    instant = monotonic_nanos;
    if (++spins > MAX_SPINS) sleep_for(SPIN_SLEEP_NANOS);
}

// Asks the kernel without waiting. arm64 has no system calls named poll and epoll_wait.
static bool poll_kernel(struct pollfd *entry) {
    return syscall(SYS_ppoll, entry, 1, &(struct timespec){0}, NULL, 0) > 0;
}

struct poll_call {
    struct pollfd *entries;
    nfds_t entry_count;
    int ready_count;
};

static bool collect_poll_events(void *argument) {
    struct poll_call *call = argument;
    call->ready_count = 0;
    for (nfds_t i = 0; i < call->entry_count; i++) {
        struct pollfd *entry = &call->entries[i];
        struct socket *socket = socket_of(entry->fd);
        if (socket == NULL) poll_kernel(entry);
        else entry->revents = (short)events_among(socket, (uint16_t)entry->events);
        if (entry->revents != 0) call->ready_count++;
    }
    return call->ready_count > 0;
}

int poll(struct pollfd *entries, nfds_t entry_count, int timeout_millis) {
    struct poll_call call = {.entries = entries, .entry_count = entry_count};
    if (timeout_millis == 0) limit_spinning();
    await(collect_poll_events, &call, deadline_after(timeout_millis));
    return call.ready_count;
}

int __poll_chk(struct pollfd *entries, nfds_t entry_count, int timeout_millis, size_t capacity) {
    (void)capacity;
    return poll(entries, entry_count, timeout_millis);
}

static uint32_t events_of_interest(const struct socket *socket) {
    return socket->epoll < 0 ? 0 : events_among(socket, socket->interest.events);
}

void polling_on_change(struct socket *socket) {
    if (socket->ready_rank == 0 && events_of_interest(socket) != 0)
        socket->ready_rank = ++last_ready_rank;
}

int epoll_ctl(int epoll, int operation, int descriptor, struct epoll_event *event) {
    struct socket *socket = socket_of(descriptor);
    pipes_may_be_ready |= socket == NULL;
    if (socket == NULL) return (int)syscall(SYS_epoll_ctl, epoll, operation, descriptor, event);
    if (operation != EPOLL_CTL_ADD && socket->epoll != epoll) return fail_with(ENOENT);
    if (operation == EPOLL_CTL_ADD && socket->epoll == epoll) return fail_with(EEXIST);
    if (operation == EPOLL_CTL_DEL) {
        socket->epoll = -1;
        socket->ready_rank = 0;
        return 0;
    }
    if (socket->epoll >= 0 && socket->epoll != epoll)
        unsupported("a socket in two epoll instances");
    if (event->events & (EPOLLET | EPOLLONESHOT))
        unsupported("epoll_ctl with EPOLLET or EPOLLONESHOT");
    socket->epoll = epoll;
    socket->interest = *event;
    polling_on_change(socket);
    return 0;
}

static bool has_epoll_events(void *argument) {
    int epoll = *(int *)argument;
    bool has_events = pipes_may_be_ready && poll_kernel(&(struct pollfd){epoll, POLLIN, 0});
    pipes_may_be_ready = has_events || has_child();
    for (struct socket *socket = sockets; socket != NULL; socket = socket->next) {
        if (socket->epoll != epoll || socket->ready_rank == 0) continue;
        if (events_of_interest(socket) == 0) socket->ready_rank = 0;
        else has_events = true;
    }
    return has_events;
}

// Returns the front of an instance's ready list, or NULL.
static struct socket *first_ready(int epoll) {
    struct socket *first = NULL;
    for (struct socket *socket = sockets; socket != NULL; socket = socket->next)
        if (socket->epoll == epoll && socket->ready_rank != 0 &&
            (first == NULL || socket->ready_rank < first->ready_rank))
            first = socket;
    return first;
}

static int report_sockets(int epoll, struct epoll_event *events, int capacity) {
    int64_t last_unreported_rank = last_ready_rank;
    int count = 0;
    for (; count < capacity; count++) {
        struct socket *socket = first_ready(epoll);
        if (socket == NULL || socket->ready_rank > last_unreported_rank) break;
        events[count] = (struct epoll_event){events_of_interest(socket), socket->interest.data};
        socket->ready_rank = ++last_ready_rank;
    }
    return count;
}

static int report_pipes(int epoll, struct epoll_event *events, int capacity) {
    if (!pipes_may_be_ready) return 0;
    long count = syscall(SYS_epoll_pwait, epoll, events, capacity, 0, NULL, 0);
    return count < 0 ? 0 : (int)count;
}

int epoll_wait(int epoll, struct epoll_event *events, int capacity, int timeout_millis) {
    limit_spinning();
    if (!await(has_epoll_events, &epoll, deadline_after(timeout_millis))) return 0;
    // Other threads and processes write to the pipes, in a race with the network.
    bool pipes_first = pipes_may_be_ready && choose(2) == 0;
    int count = (pipes_first ? report_pipes : report_sockets)(epoll, events, capacity);
    return count +
           (pipes_first ? report_sockets : report_pipes)(epoll, events + count, capacity - count);
}
