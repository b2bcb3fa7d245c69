// Mutexes, read-write locks and semaphores. They are those of the C library, but a thread that has
// to wait for one lets the others run.

#include "preload.h"

#include <errno.h>
#include <pthread.h>
#include <semaphore.h>

static bool is_unlocked(void *mutex) {
    return pthread_mutex_trylock(mutex) == 0 && pthread_mutex_unlock(mutex) == 0;
}

int pthread_mutex_lock(pthread_mutex_t *mutex) {
    int error = pthread_mutex_trylock(mutex);
    if (error != EBUSY) return error;
    await(is_unlocked, mutex, NEVER);
    return pthread_mutex_trylock(mutex);
}

static bool admits_reader(void *lock) {
    return pthread_rwlock_tryrdlock(lock) == 0 && pthread_rwlock_unlock(lock) == 0;
}

int pthread_rwlock_rdlock(pthread_rwlock_t *lock) {
    await(admits_reader, lock, NEVER);
    return pthread_rwlock_tryrdlock(lock);
}

static bool admits_writer(void *lock) {
    return pthread_rwlock_trywrlock(lock) == 0 && pthread_rwlock_unlock(lock) == 0;
}

int pthread_rwlock_wrlock(pthread_rwlock_t *lock) {
    await(admits_writer, lock, NEVER);
    return pthread_rwlock_trywrlock(lock);
}

static bool is_positive(void *semaphore) {
    int value = 0;
    return sem_getvalue(semaphore, &value) == 0 && value > 0;
}

int sem_wait(sem_t *semaphore) {
    await(is_positive, semaphore, NEVER);
    return sem_trywait(semaphore);
}

int sem_timedwait(sem_t *semaphore, const struct timespec *time) {
    return await(is_positive, semaphore, deadline_at(time)) ? sem_trywait(semaphore)
                                                            : fail_with(ETIMEDOUT);
}
