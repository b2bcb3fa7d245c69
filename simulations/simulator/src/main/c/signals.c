// Shares SIGSEGV between counter.c and the server, which handles it to write its bug report.
//
// The kernel always calls the handler of this file, which passes real faults on. The signal is
// never blocked, because the kernel would kill a thread that then reads the counter.
#include "preload.h"

#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <sys/syscall.h>
#include <unistd.h>

// The C library's second name for sigaction. It is needed before dlsym can work.
int __sigaction(int number, const struct sigaction *action, struct sigaction *previous);

// The action that the server has set for SIGSEGV.
static struct sigaction server_action;

static void on_fault(int number, siginfo_t *info, void *context) {
    if (info->si_code == SI_KERNEL && counter_emulate(&((ucontext_t *)context)->uc_mcontext))
        return;
    struct sigaction action = server_action;
    if ((unsigned)action.sa_flags & SA_RESETHAND) server_action.sa_handler = SIG_DFL;
    if (action.sa_handler == SIG_DFL || action.sa_handler == SIG_IGN) {
        __sigaction(number, &(struct sigaction){.sa_handler = SIG_DFL}, NULL);
        (void)raise(number);
    } else if (action.sa_flags & SA_SIGINFO) {
        action.sa_sigaction(number, info, context);
    } else {
        action.sa_handler(number);
    }
}

void signals_install_handler(void) {
    int flags = SA_SIGINFO | SA_NODEFER | (server_action.sa_flags & SA_ONSTACK);
    struct sigaction action = {
        .sa_sigaction = on_fault, .sa_mask = server_action.sa_mask, .sa_flags = flags};
    __sigaction(SIGSEGV, &action, NULL);
}

int sigaction(int number, const struct sigaction *action, struct sigaction *previous) {
    struct sigaction allowed = action == NULL ? server_action : *action;
    sigdelset(&allowed.sa_mask, SIGSEGV);
    if (number != SIGSEGV) return __sigaction(number, action == NULL ? NULL : &allowed, previous);
    if (previous != NULL) *previous = server_action;
    server_action = allowed;
    signals_install_handler();
    return 0;
}

sighandler_t signal(int number, sighandler_t handler) {
    struct sigaction action = {.sa_handler = handler, .sa_flags = SA_RESTART};
    struct sigaction previous;
    return sigaction(number, &action, &previous) == 0 ? previous.sa_handler : SIG_ERR;
}

int sigprocmask(int how, const sigset_t *signals, sigset_t *previous) {
    sigset_t allowed;
    if (signals != NULL) {
        allowed = *signals;
        sigdelset(&allowed, SIGSEGV);
        signals = &allowed;
    }
    return (int)syscall(SYS_rt_sigprocmask, how, signals, previous, (size_t)NSIG / CHAR_BIT);
}

int pthread_sigmask(int how, const sigset_t *signals, sigset_t *previous) {
    return sigprocmask(how, signals, previous) == 0 ? 0 : errno;
}
