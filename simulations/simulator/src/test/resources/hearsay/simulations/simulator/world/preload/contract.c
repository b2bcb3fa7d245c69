// Does what servers do, and prints what it sees. KernelContractIT runs each case on Linux and in
// the simulator, and expects the same output. The arguments are a case and a port, or 0.

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { TIMEOUT_MILLIS = 50, LARGE = 128 * 1024 * 1024 };

struct pair {
    int near;
    int far;
};

static struct sockaddr_in address = {.sin_family = AF_INET};
static int listener;
static int epoll;
static char bytes[LARGE];

#define SHOW(call) show(#call, (long)(call))

static void show(const char *call, long result) {
    if (result < 0) printf("%s: %s\n", call, strerror(errno));
    else printf("%s = %ld\n", call, result);
}

static void require(int condition) {
    if (!condition) abort();
}

static long micros(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

static int poll_one(int descriptor, short wanted, int millis) {
    struct pollfd entries[] = {{descriptor, wanted, 0}};
    volatile nfds_t count = 1; // Makes a fortified build call __poll_chk.
    require(poll(entries, count, millis) >= 0);
    return entries[0].revents;
}

static void await(int descriptor, short wanted) {
    require(poll_one(descriptor, wanted, 60000));
}

static int state(int descriptor) {
    return poll_one(descriptor, POLLIN | POLLOUT | POLLRDHUP, 0);
}

static int error_of(int descriptor) {
    int error;
    getsockopt(descriptor, SOL_SOCKET, SO_ERROR, &error, &(socklen_t){sizeof error});
    return error;
}

static int dial(struct sockaddr_in *target) {
    int descriptor = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    require(connect(descriptor, (struct sockaddr *)target, sizeof *target) < 0 &&
            errno == EINPROGRESS);
    await(descriptor, POLLOUT);
    return descriptor;
}

static struct pair open_pair(void) {
    struct pair pair = {.far = dial(&address)};
    struct sockaddr_in peer;
    // The simulator asks for the status from port 1.
    do
        pair.near =
            accept4(listener, (struct sockaddr *)&peer, &(socklen_t){sizeof peer}, SOCK_NONBLOCK);
    while (ntohs(peer.sin_port) == 1);
    return pair;
}

static int watch(int operation, int descriptor, uint32_t events, char name) {
    return epoll_ctl(epoll, operation, descriptor, &(struct epoll_event){events, {.fd = name}});
}

static struct pair open_watched(char name) {
    struct pair pair = open_pair();
    watch(EPOLL_CTL_ADD, pair.near, EPOLLIN, name);
    return pair;
}

static void deliver(struct pair pair) {
    require(write(pair.far, "abc", 3) == 3);
    await(pair.near, POLLIN);
}

static void show_ready(int capacity) {
    struct epoll_event events[8];
    int count = epoll_wait(epoll, events, capacity, 0);
    printf("ready:");
    for (int i = 0; i < count; i++) printf(" %c/%x", events[i].data.fd, events[i].events);
    puts("");
}

static void order_of_arrival(void) {
    struct pair a = open_watched('a'), b = open_watched('b'), c = open_watched('c');
    watch(EPOLL_CTL_ADD, listener, EPOLLIN, 'l');
    deliver(c);
    dial(&address);
    await(listener, POLLIN);
    deliver(a);
    deliver(b);
    show_ready(8);
}

static void order_after_random_calls(void) {
    struct pair pairs[6];
    for (int i = 0; i < 6; i++) pairs[i] = open_watched((char)('a' + i));
    uint32_t seed = 1;
    for (int step = 0; step < 800; step++) {
        seed = seed * 1664525 + 1013904223;
        int index = (int)((seed >> 8) % 6), near = pairs[index].near;
        char name = (char)('a' + index);
        switch (seed >> 29) {
        case 0:
        case 1:
            if (!poll_one(near, POLLIN, 0)) deliver(pairs[index]);
            break;
        case 2:
        case 3: SHOW(read(near, bytes, 3)); break;
        case 4:
            SHOW(watch(EPOLL_CTL_MOD, near, step % 4 ? EPOLLIN : EPOLLIN | EPOLLOUT, name));
            break;
        case 5: SHOW(watch(step % 3 ? EPOLL_CTL_ADD : EPOLL_CTL_DEL, near, EPOLLIN, name)); break;
        default: show_ready(1 + index);
        }
    }
}

static void partial_writes(void) {
    struct pair pair = open_pair();
    long sent = write(pair.far, bytes, LARGE), received = 0, count;
    SHOW(sent > 0 && sent < LARGE);
    while (sent < LARGE && poll_one(pair.far, POLLOUT, TIMEOUT_MILLIS))
        if ((count = write(pair.far, bytes, LARGE)) > 0) sent += count;
    SHOW(sent < LARGE);
    while (received < sent) {
        await(pair.near, POLLIN);
        received += read(pair.near, bytes, LARGE);
    }
    SHOW(received == sent);
    SHOW(read(pair.near, bytes, 1));
    await(pair.far, POLLOUT);
    SHOW(write(pair.far, bytes, 1));
}

static void closed_peer(void) {
    struct pair pair = open_watched('a');
    deliver(pair);
    close(pair.far);
    await(pair.near, POLLRDHUP);
    SHOW(state(pair.near));
    SHOW(read(pair.near, bytes, 9));
    SHOW(read(pair.near, bytes, 9));
    SHOW(write(pair.near, bytes, 1));
    await(pair.near, POLLHUP);
    show_ready(8);
    SHOW(read(pair.near, bytes, 9));
    SHOW(write(pair.near, bytes, 1));
    SHOW(state(pair.near));
}

static void reset(void) {
    struct pair pair = open_watched('a');
    deliver(pair);
    deliver((struct pair){pair.far, pair.near});
    close(pair.far);
    await(pair.near, POLLHUP);
    show_ready(8);
    for (int i = 0; i < 3; i++) SHOW(read(pair.near, bytes, 9));
    SHOW(write(pair.near, bytes, 1));
    SHOW(state(pair.near));
}

static void half_close(void) {
    struct pair pair = open_pair();
    deliver(pair);
    SHOW(shutdown(pair.far, SHUT_WR));
    SHOW(write(pair.far, bytes, 1));
    await(pair.near, POLLRDHUP);
    SHOW(state(pair.near));
    SHOW(read(pair.near, bytes, 9));
    SHOW(read(pair.near, bytes, 9));
    deliver((struct pair){pair.far, pair.near});
    volatile size_t length = 9; // Makes a fortified build call __recv_chk.
    SHOW(recv(pair.far, bytes, length, 0));
    SHOW(shutdown(pair.near, SHUT_RDWR));
    await(pair.far, POLLHUP);
    SHOW(state(pair.near));
    SHOW(state(pair.far));
}

static void refusal(void) {
    // The port of a connection's end is taken, but nobody listens on it.
    struct sockaddr_in target;
    getsockname(open_pair().far, (struct sockaddr *)&target, &(socklen_t){sizeof target});
    int first = dial(&target), second = dial(&target);
    SHOW(state(first));
    SHOW(error_of(first));
    SHOW(error_of(first));
    SHOW(write(first, bytes, 1));
    SHOW(connect(second, (struct sockaddr *)&target, sizeof target));
}

static void timeouts(void) {
    struct pair pair = open_watched('a');
    struct timeval timeout = {0, TIMEOUT_MILLIS * 1000};
    fcntl(pair.near, F_SETFL, 0);
    setsockopt(pair.near, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    setsockopt(pair.near, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
    long start = micros(), count;
    SHOW(epoll_wait(epoll, &(struct epoll_event){0}, 1, TIMEOUT_MILLIS));
    SHOW(poll_one(pair.near, POLLIN, TIMEOUT_MILLIS));
    SHOW(micros() - start > 2 * timeout.tv_usec);
    SHOW(read(pair.near, bytes, 1));
    do count = write(pair.near, bytes, LARGE);
    while (count > 0 && count < LARGE);
    SHOW(count);
}

static void child_process(void) {
    struct pair pair = open_pair();
    int ends[2], status;
    require(pipe(ends) == 0);
    pid_t child = fork();
    if (child == 0) {
        require(write(pair.far, "abc", 3) == 3);
        close(pair.far);
        _exit(write(ends[1], bytes, 2000000) == 2000000 ? 7 : 1);
    }
    close(ends[1]);
    SHOW(waitpid(-1, &status, WNOHANG));
    long total = 0, count;
    while ((count = read(ends[0], bytes, LARGE)) > 0) total += count;
    SHOW(total);
    SHOW(waitpid(-1, &status, 0) == child);
    SHOW(status);
    await(pair.near, POLLIN);
    SHOW(read(pair.near, bytes, 9));
    SHOW(state(pair.near));
    if ((child = fork()) == 0) _exit((int)sleep(600));
    SHOW(kill(child, SIGUSR1));
    SHOW(waitpid(child, &status, 0) == child);
    SHOW(status);
    SHOW(waitpid(-1, &status, WNOHANG));
}

static pthread_rwlock_t lock = PTHREAD_RWLOCK_INITIALIZER;
static sem_t semaphore;

static void *read_when_unlocked(void *name) {
    sem_post(&semaphore);
    pthread_rwlock_rdlock(&lock);
    puts(name);
    pthread_rwlock_unlock(&lock);
    return NULL;
}

static void locks(void) {
    pthread_t thread;
    pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
    pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
    struct timespec deadline = {time(NULL) + 1, 0};
    pthread_rwlock_wrlock(&lock);
    pthread_create(&thread, NULL, read_when_unlocked, "the reader runs");
    SHOW(sem_wait(&semaphore));
    SHOW(sem_timedwait(&semaphore, &deadline));
    pthread_mutex_lock(&mutex);
    SHOW(pthread_cond_timedwait(&condition, &mutex, &deadline));
    pthread_rwlock_unlock(&lock);
    SHOW(pthread_join(thread, NULL));
}

static void file_calls(void) {
    int file = memfd_create("file", 0);
    char path[32];
    struct stat status;
    snprintf(path, sizeof path, "/proc/self/fd/%d", file);
    SHOW(chmod(path, 0640));
    SHOW(chown(path, getuid(), getgid()));
    SHOW(chown("/dev/null/absent", getuid(), getgid()));
    SHOW(dup2(file, 100));
    SHOW(dup2(100, 100));
    SHOW(dup2(101, 101));
    require(fstat(100, &status) == 0);
    SHOW(status.st_mode);
}

static void report_fault(int number, siginfo_t *info, void *context) {
    printf("signal %d at %p, with context: %d\n", number, info->si_addr, context != NULL);
    fflush(stdout);
}

// The handler runs once. The repeated instruction then kills the child.
static void crash_handler(void) {
    struct sigaction action = {.sa_sigaction = report_fault, .sa_flags = SA_SIGINFO | SA_RESETHAND};
    struct sigaction previous;
    int *volatile invalid = (int *)8, status;
    sigaction(SIGSEGV, &action, &previous);
    if (fork() == 0) {
        prctl(PR_SET_DUMPABLE, 0);
        _exit(*invalid);
    }
    require(waitpid(-1, &status, 0) > 0);
    SHOW(WTERMSIG(status));
    SHOW(previous.sa_handler == SIG_DFL);
    sigaction(SIGSEGV, NULL, &previous);
    SHOW(previous.sa_sigaction == report_fault);
}

// Linux allows both orders.
static void racing_threads(void) {
    pthread_t first, second;
    pthread_create(&first, NULL, read_when_unlocked, "first");
    pthread_create(&second, NULL, read_when_unlocked, "second");
    pthread_join(first, NULL);
    pthread_join(second, NULL);
}

#define CASE(name)                                                                                 \
    if (strcmp(arguments[1], #name) == 0) name()

int main(int count, char **arguments) {
    require(count == 3);
    signal(SIGPIPE, SIG_IGN);
    sem_init(&semaphore, 0, 0);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons((uint16_t)atoi(arguments[2]));
    listener = socket(AF_INET, SOCK_STREAM, 0);
    require(bind(listener, (struct sockaddr *)&address, sizeof address) == 0 &&
            listen(listener, 16) == 0);
    getsockname(listener, (struct sockaddr *)&address, &(socklen_t){sizeof address});
    epoll = epoll_create(1);
    CASE(order_of_arrival);
    CASE(order_after_random_calls);
    CASE(partial_writes);
    CASE(closed_peer);
    CASE(reset);
    CASE(half_close);
    CASE(refusal);
    CASE(timeouts);
    CASE(child_process);
    CASE(locks);
    CASE(file_calls);
    CASE(crash_handler);
    CASE(racing_threads);
}
