// Measures sleeps with the processor's counter, wherever a server might read it. KernelContractIT
// expects virtual time.

#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

#if defined(__x86_64__)

static unsigned long ticks(void) {
    return __builtin_ia32_rdtsc();
}

// x86-64 has no register for the frequency, so servers calibrate.
static unsigned long ticks_per_second(void) {
    unsigned processor;
    unsigned long start = __builtin_ia32_rdtscp(&processor);
    usleep(10000);
    return 100 * (__builtin_ia32_rdtscp(&processor) - start);
}

#else

static unsigned long ticks(void) {
    unsigned long value;
    __asm__ volatile("mrs %0, cntvct_el0" : "=r"(value));
    return value;
}

static unsigned long ticks_per_second(void) {
    unsigned long value;
    __asm__ volatile("mrs %0, cntfrq_el0" : "=r"(value));
    return value;
}

#endif

static unsigned long early_ticks = 1;

static void read_early(void) {
    early_ticks = ticks();
}

__attribute__((used, section(".preinit_array"))) static void (*early)(void) = read_early;

static void *measure(void *place) {
    unsigned long start = ticks();
    sleep(1);
    printf("%s: %lu\n", (char *)place, ticks() - start);
    fflush(stdout);
    return NULL;
}

static void on_signal(int number) {
    measure(number == SIGSEGV ? "while crashing" : "in a handler");
    if (number == SIGSEGV) _exit(0);
}

int main(void) {
    printf("before constructors: %lu\n", early_ticks);
    printf("frequency: %lu\n", ticks_per_second());
    signal(SIGSEGV, on_signal);
    measure("with a crash handler");

    struct sigaction action = {.sa_handler = on_signal};
    sigfillset(&action.sa_mask);
    sigaction(SIGUSR1, &action, NULL);
    raise(SIGUSR1);

    pthread_t thread;
    pthread_sigmask(SIG_BLOCK, &action.sa_mask, NULL);
    pthread_create(&thread, NULL, measure, "in a thread that blocks signals");
    pthread_sigmask(SIG_UNBLOCK, &action.sa_mask, NULL);
    pthread_join(thread, NULL);

    if (fork() == 0) _exit(measure("in a child") != NULL);
    waitpid(-1, NULL, 0);
    raise(SIGSEGV);
}
