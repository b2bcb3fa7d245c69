/* A Redis module that gives a server a small, steady capacity without using a core. It sleeps for
 * each read of a missing key, each write of a string, and each new connection. Unlike DEBUG SLEEP,
 * these commands have a key, so every library routes them in a cluster.
 *
 *     loadmodule slow.so COMMAND_MICROS CONNECTION_MICROS
 */
#include <stdint.h>
#include <unistd.h>

/* From redismodule.h. */
enum { NOTIFY_STRING = 1 << 3, NOTIFY_KEY_MISS = 1 << 11, CLIENT_CHANGE = 4, CLIENT_CONNECTED = 0 };
typedef struct {
    uint64_t id, version;
} Event;

static long long command_micros, connection_micros;

static int on_command(void *context, int type, const char *event, void *key) {
    usleep(command_micros);
    return 0;
}

static void on_client(void *context, Event event, uint64_t subevent, void *client) {
    if (subevent == CLIENT_CONNECTED && connection_micros > 0) usleep(connection_micros);
}

int RedisModule_OnLoad(void **context, void **arguments, int count) {
    int (*get_api)(const char *, void *) = context[0];
    void (*set_name)(void *, const char *, int, int);
    int (*parse)(void *, long long *);
    int (*watch_keys)(void *, int, void *);
    int (*watch_server)(void *, Event, void *);
    get_api("RedisModule_SetModuleAttribs", &set_name);
    get_api("RedisModule_StringToLongLong", &parse);
    get_api("RedisModule_SubscribeToKeyspaceEvents", &watch_keys);
    get_api("RedisModule_SubscribeToServerEvent", &watch_server);

    set_name(context, "slow", 1, 1);
    return count != 2 || parse(arguments[0], &command_micros) ||
           parse(arguments[1], &connection_micros) ||
           watch_keys(context, NOTIFY_STRING | NOTIFY_KEY_MISS, on_command) ||
           watch_server(context, (Event){CLIENT_CHANGE, 1}, on_client);
}
