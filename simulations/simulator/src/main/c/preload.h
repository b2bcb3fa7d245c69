// A library that is preloaded into an unmodified Redis or Valkey server, so that it runs in the
// simulator's virtual time.
//
// The process runs only between two exchanges with the simulator, which is called a turn:
//
//   simulator -- events, then RUN (the time) ------> process: runs until every thread is blocked
//   simulator <- effects, then WAIT (a deadline) --- process: waits for the next RUN
//
// The clock does not advance during a turn. The library makes no decisions: it answers the calls
// of the C library from the events that it has received, and reports everything else.
//
//   channel.c      the exchange
//   threads.c      one thread at a time
//   locks.c        mutexes, read-write locks and semaphores
//   clock.c        time and sleeping
//   counter.c      the processor's counter
//   signals.c      SIGSEGV, which both counter.c and the server handle
//   sockets.c      TCP and names
//   descriptors.c  read, write and close, for sockets, pipes and files
//   polling.c      poll and epoll
//   files.c        changes to files
//   machine.c      answers that would differ between machines
//   process.c      startup, fork, signals and exit
//   unsupported.c  calls that end the run
#pragma once

#include <dlfcn.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/epoll.h>
#include <sys/types.h>
#include <sys/ucontext.h>

// Only the functions that replace those of the C library are visible to the server.
#pragma GCC visibility push(hidden)

// The C library's own version of a function that this library replaces.
#define REAL(function) ((__typeof__(&(function)))dlsym(RTLD_NEXT, #function))

#define NANOS_PER_MICRO INT64_C(1000)
#define NANOS_PER_MILLI INT64_C(1000000)
#define NANOS_PER_SECOND INT64_C(1000000000)
#define NEVER INT64_MAX

// ---- channel.c ----

// The kinds of messages, in the order of MessageKind.java, which documents their fields.
enum kind {
    // Events, from the simulator.
    RUN,
    ADDRESS,
    ACCEPTED,
    CONNECTED,
    RECEIVED,
    DISCONNECTED,
    CREDIT,
    RESULT,
    SIGNAL,
    CHILD_EXITED,
    // Effects, from the process.
    WAIT,
    LISTEN,
    CONNECT,
    SEND,
    CLOSE,
    FINISH,
    WINDOW,
    FORKED,
    SIGNAL_CHILD,
    PIPE_CHANGED,
    LOGGED,
    UNSUPPORTED,
    // Effects that block their thread until a RESULT arrives.
    RESOLVE,
    OPEN_FILE,
    WRITE_FILE,
    SYNC_FILE,
    RENAME_FILE,
    DELETE_FILE,
};

// The header of a message. It is followed by `length` bytes.
struct message {
    int32_t kind;
    int32_t id;
    int64_t first;
    int64_t second;
    int64_t length;
};

// A queue of bytes. Those from `start` to `end` have not been consumed yet.
struct buffer {
    char *bytes;
    size_t start;
    size_t end;
    size_t capacity;
};

void buffer_append(struct buffer *buffer, const void *bytes, size_t length);

// Connects to the simulator and waits for the first turn.
void channel_open(const char *path);
bool channel_is_open(void);
void channel_emit(struct message effect, const void *payload);
void channel_flush(void);
// Ends the turn, and returns when the next one begins.
void channel_exchange(int64_t deadline);
_Noreturn void unsupported(const char *call);

// ---- threads.c ----

typedef bool (*predicate)(void *argument);

// Blocks the calling thread until the predicate holds or the monotonic deadline has passed.
// Returns whether the predicate holds.
bool await(predicate is_ready, void *argument, int64_t deadline);
// Emits an effect and blocks until its RESULT, which is negative for an errno.
int64_t call_simulator(struct message request, const void *payload);
void threads_on_result(const struct message *event);
void threads_on_fork(void);

// ---- clock.c ----

extern int64_t monotonic_nanos;
extern int64_t wall_nanos;

void sleep_for(int64_t nanos);
// Returns the monotonic time of an absolute timeout on either clock.
int64_t deadline_at(const struct timespec *time);

// ---- counter.c ----

// Executes the interrupted instruction if it reads the counter, and returns whether it does.
bool counter_emulate(mcontext_t *processor);
// Ends the run if the code that has been loaded so far could read the real counter.
void counter_check(void);
// The trap outlasts execve but its handler does not, and the loader reads the counter.
void counter_remove_trap(void);

// ---- signals.c ----

void signals_install_handler(void);

// ---- sockets.c ----

struct socket {
    struct socket *next;
    int32_t id;
    int descriptor; // -1 until it is accepted
    int64_t local;  // the IPv4 address, shifted left by 16 bits, and the port
    int64_t peer;
    bool is_listening;
    bool is_connected;
    bool is_at_end;   // nothing will arrive after `input`
    bool is_finished; // nothing more can be sent
    bool is_window_closed;
    int error; // until a call reports it
    struct buffer input;
    int64_t credit; // the free space in the send buffer
    int64_t receive_timeout_nanos;
    int64_t send_timeout_nanos;
    int epoll; // the instance that has the interest, or -1
    struct epoll_event interest;
    int64_t ready_rank; // the position in the instance's ready list, or 0
};

// All sockets, oldest first.
extern struct socket *sockets;
extern int64_t machine_address;

// Returns NULL if the descriptor is not a socket.
struct socket *socket_of(int descriptor);
// Returns the poll events that are pending, which have the same values as those of epoll.
uint32_t socket_events(const struct socket *socket);
ssize_t socket_read(struct socket *socket, void *bytes, size_t length);
ssize_t socket_write(struct socket *socket, const void *bytes, size_t length);
void socket_close(struct socket *socket);
void sockets_on_event(const struct message *event, const char *payload);

// ---- descriptors.c ----

enum { MAX_DESCRIPTORS = 16384 };

bool is_blocking(int descriptor);
// Sets errno and returns -1.
int fail_with(int error);

// ---- polling.c ----

// False while the kernel is known to have no event for a pipe, which saves most system calls.
extern bool pipes_may_be_ready;

// Appends a socket to the ready list if it has an event of interest, and is not listed yet.
void polling_on_change(struct socket *socket);

// ---- files.c ----

extern uint64_t random_state;

// Lets the seed choose among several orders that Linux allows. Returns a number below `count`.
int choose(int count);

ssize_t file_write(int descriptor, const void *bytes, size_t length);

// ---- machine.c ----

// The name under which the server knows its directory. It is valid, and the same everywhere.
#define WORKING_DIRECTORY "/proc/self/cwd"

// ---- process.c ----

// True in a process that the server has forked.
extern bool is_child;

bool has_child(void);
void process_on_child_exited(void);

#pragma GCC visibility pop
