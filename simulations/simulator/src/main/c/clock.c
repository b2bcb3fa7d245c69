// Time and sleeping. The simulator sets both clocks at the start of each turn.
#include "preload.h"

#include <sched.h>
#include <sys/resource.h>
#include <sys/select.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

int64_t monotonic_nanos;
int64_t wall_nanos;

int clock_gettime(clockid_t id, struct timespec *result) {
    bool is_wall = id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE;
    int64_t nanos = is_wall ? wall_nanos : monotonic_nanos;
    *result = (struct timespec){nanos / NANOS_PER_SECOND, nanos % NANOS_PER_SECOND};
    return 0;
}

int gettimeofday(struct timeval *result, void *zone) {
    (void)zone;
    result->tv_sec = wall_nanos / NANOS_PER_SECOND;
    result->tv_usec = wall_nanos % NANOS_PER_SECOND / NANOS_PER_MICRO;
    return 0;
}

time_t time(time_t *result) {
    time_t seconds = wall_nanos / NANOS_PER_SECOND;
    if (result != NULL) *result = seconds;
    return seconds;
}

// Computing takes no virtual time, so the process has used no CPU time.
clock_t clock(void) {
    return 0;
}

int getrusage(__rusage_who_t who, struct rusage *usage) {
    (void)who;
    *usage = (struct rusage){0};
    return 0;
}

static bool never(void *argument) {
    (void)argument;
    return false;
}

void sleep_for(int64_t nanos) {
    await(never, NULL, monotonic_nanos + nanos);
}

// The two clocks are decades apart, so the value shows which one is meant.
int64_t deadline_at(const struct timespec *time) {
    if (time->tv_sec >= NEVER / NANOS_PER_SECOND) return NEVER;
    int64_t nanos = time->tv_sec * NANOS_PER_SECOND + time->tv_nsec;
    return nanos > wall_nanos / 2 ? nanos - wall_nanos + monotonic_nanos : nanos;
}

int nanosleep(const struct timespec *duration, struct timespec *remaining) {
    (void)remaining;
    sleep_for(duration->tv_sec * NANOS_PER_SECOND + duration->tv_nsec);
    return 0;
}

int usleep(useconds_t micros) {
    sleep_for(micros * NANOS_PER_MICRO);
    return 0;
}

unsigned sleep(unsigned seconds) {
    sleep_for(seconds * NANOS_PER_SECOND);
    return 0;
}

// A crashing server sleeps with select, which is allowed in a signal handler.
int select(int count, fd_set *reads, fd_set *writes, fd_set *errors, struct timeval *timeout) {
    if (count != 0 || reads != NULL || writes != NULL || errors != NULL || timeout == NULL)
        unsupported("select");
    sleep_for(timeout->tv_sec * NANOS_PER_SECOND + timeout->tv_usec * NANOS_PER_MICRO);
    return 0;
}

// The caller is waiting for another thread, which can run only if this one blocks.
int sched_yield(void) {
    sleep_for(NANOS_PER_MICRO);
    return 0;
}

// The server's watchdog would fire in real time. Switching it off is harmless.
int setitimer(__itimer_which_t which, const struct itimerval *timer, struct itimerval *previous) {
    (void)which;
    (void)previous;
    if (timer->it_value.tv_sec != 0 || timer->it_value.tv_usec != 0) unsupported("setitimer");
    return 0;
}
