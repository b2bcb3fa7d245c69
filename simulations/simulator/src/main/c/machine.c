// Describes the same machine everywhere. A server logs these answers and reports them in INFO,
// whose length affects the run, so the real ones would tie a seed to one machine.

#include "preload.h"

#include <errno.h>
#include <sched.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/utsname.h>
#include <unistd.h>

enum { PROCESSORS = 2, OPEN_FILES = 1024 * 1024 };

#define MEMORY_BYTES (16L * 1024 * 1024 * 1024)

#if defined(__aarch64__)
#define ARCHITECTURE "aarch64"
#else
#define ARCHITECTURE "x86_64"
#endif

// The C library's second name for sysconf. The allocator calls it before dlsym can work.
long __sysconf(int name);

long sysconf(int name) {
    if (name == _SC_NPROCESSORS_CONF || name == _SC_NPROCESSORS_ONLN) return PROCESSORS;
    return name == _SC_PHYS_PAGES ? MEMORY_BYTES / __sysconf(_SC_PAGESIZE) : __sysconf(name);
}

int sched_getaffinity(pid_t pid, size_t size, cpu_set_t *processors) {
    (void)pid;
    CPU_ZERO_S(size, processors);
    for (size_t i = 0; i < PROCESSORS; i++) CPU_SET_S(i, size, processors);
    return 0;
}

int sched_getcpu(void) {
    return 0;
}

int uname(struct utsname *system) {
    *system = (struct utsname){
        .sysname = "Linux", .nodename = "simulated", .release = "6.1.0", .machine = ARCHITECTURE};
    return 0;
}

int getrlimit64(__rlimit_resource_t resource, struct rlimit64 *limit) {
    if (resource != RLIMIT_NOFILE) return (int)syscall(SYS_getrlimit, resource, limit);
    *limit = (struct rlimit64){OPEN_FILES, OPEN_FILES};
    return 0;
}

char *getcwd(char *path, size_t size) {
    if (path == NULL) return strdup(WORKING_DIRECTORY);
    if (size >= sizeof WORKING_DIRECTORY)
        return memcpy(path, WORKING_DIRECTORY, sizeof WORKING_DIRECTORY);
    errno = ERANGE;
    return NULL;
}
