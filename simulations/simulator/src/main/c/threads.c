// Runs one thread at a time, so that the order of their effects does not depend on the kernel.
//
// A thread runs until it blocks in `await`. It then hands over to a thread that can
// continue, which the seed chooses. If there is none, it ends the turn. All other threads wait on
// their semaphores.
#include "preload.h"

#include <errno.h>
#include <pthread.h>
#include <semaphore.h>

enum { MAX_THREADS = 64 };

struct thread {
    pthread_t handle;
    sem_t may_run;
    void *(*start)(void *);
    void *start_argument;

    // The arguments of `await`. A thread that has not started yet has the deadline 0.
    predicate is_ready;
    void *argument;
    int64_t deadline;

    pthread_cond_t *condition; // NULL once it has been signalled
    int64_t result;
    bool has_result;
    bool is_finished;
};

static struct thread threads[MAX_THREADS];
static int thread_count = 1;
static struct thread *current = threads;
static int (*real_sem_wait)(sem_t *);

// Returns a thread that can continue, after as many turns as that takes.
static struct thread *next_thread(void) {
    for (;;) {
        int64_t deadline = NEVER;
        int first = choose(thread_count);
        for (int i = 0; i < thread_count; i++) {
            struct thread *thread = &threads[(first + i) % thread_count];
            if (thread->is_finished) continue;
            if (thread->deadline <= monotonic_nanos) return thread;
            if (thread->is_ready(thread->argument)) return thread;
            if (thread->deadline < deadline) deadline = thread->deadline;
        }
        channel_exchange(deadline);
    }
}

static void hand_over(struct thread *next) {
    current = next;
    sem_post(&next->may_run);
}

static void wait_for_hand_over(struct thread *self) {
    while (real_sem_wait(&self->may_run) != 0) continue; // A signal has interrupted it.
}

bool await(predicate is_ready, void *argument, int64_t deadline) {
    if (is_ready(argument)) return true;
    struct thread *self = current;
    self->is_ready = is_ready;
    self->argument = argument;
    self->deadline = deadline;
    struct thread *next = next_thread();
    if (next != self) {
        hand_over(next);
        wait_for_hand_over(self);
    }
    return is_ready(argument);
}

// ---- Calls to the simulator. ----

static bool has_result(void *thread) {
    return ((struct thread *)thread)->has_result;
}

int64_t call_simulator(struct message request, const void *payload) {
    struct thread *self = current;
    self->has_result = false;
    request.id = (int32_t)(self - threads);
    channel_emit(request, payload);
    await(has_result, self, NEVER);
    return self->result;
}

void threads_on_result(const struct message *event) {
    threads[event->id].result = event->first;
    threads[event->id].has_result = true;
}

// ---- The life of a thread. ----

static void *run_thread(void *argument) {
    struct thread *self = argument;
    wait_for_hand_over(self);
    void *result = self->start(self->start_argument);
    self->is_finished = true;
    hand_over(next_thread());
    return result;
}

int pthread_create(pthread_t *handle, const pthread_attr_t *attributes, void *(*start)(void *),
                   void *argument) {
    if (thread_count == MAX_THREADS) unsupported("pthread_create for more than 64 threads");
    struct thread *thread = &threads[thread_count];
    *thread = (struct thread){.start = start, .start_argument = argument};
    if (thread_count == 1) {
        real_sem_wait = REAL(sem_wait);
        sem_init(&threads[0].may_run, 0, 0);
    }
    sem_init(&thread->may_run, 0, 0);
    int error = REAL(pthread_create)(&thread->handle, attributes, run_thread, thread);
    if (error != 0) return error;
    thread_count++;
    *handle = thread->handle;
    return 0;
}

// Searches from the newest thread, because the handle of one that has been joined is reused.
static struct thread *thread_of(pthread_t handle) {
    struct thread *thread = &threads[thread_count - 1];
    while (thread > threads && !pthread_equal(thread->handle, handle)) thread--;
    return thread;
}

static bool is_finished(void *thread) {
    return ((struct thread *)thread)->is_finished;
}

int pthread_join(pthread_t handle, void **result) {
    await(is_finished, thread_of(handle), NEVER);
    return REAL(pthread_join)(handle, result);
}

// A crashing server cancels its threads. They end in `sem_wait`, which is a cancellation point.
int pthread_cancel(pthread_t handle) {
    thread_of(handle)->is_finished = true;
    return REAL(pthread_cancel)(handle);
}

// Only the thread that called fork exists in the child.
void threads_on_fork(void) {
    for (int i = 0; i < thread_count; i++) threads[i].is_finished = &threads[i] != current;
}

// ---- Condition variables. ----

static bool is_signalled(void *thread) {
    return ((struct thread *)thread)->condition == NULL;
}

static int await_signal(pthread_cond_t *condition, pthread_mutex_t *mutex, int64_t deadline) {
    current->condition = condition;
    pthread_mutex_unlock(mutex);
    bool is_in_time = await(is_signalled, current, deadline);
    pthread_mutex_lock(mutex);
    return is_in_time ? 0 : ETIMEDOUT;
}

int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex) {
    return await_signal(condition, mutex, NEVER);
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex,
                           const struct timespec *time) {
    return await_signal(condition, mutex, deadline_at(time));
}

int pthread_cond_broadcast(pthread_cond_t *condition) {
    for (int i = 0; i < thread_count; i++)
        if (threads[i].condition == condition) threads[i].condition = NULL;
    return 0;
}

// POSIX allows a signal to wake more than one thread.
int pthread_cond_signal(pthread_cond_t *condition) {
    return pthread_cond_broadcast(condition);
}
