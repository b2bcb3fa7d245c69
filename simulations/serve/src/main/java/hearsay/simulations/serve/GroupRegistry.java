package hearsay.simulations.serve;

import hearsay.simulations.serve.http.ApiException;
import hearsay.simulations.testkit.embedded.EmbeddedHosting;
import hearsay.simulations.testkit.hosting.Hosting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The groups of one server, by ID. Thread-safe.
final class GroupRegistry implements AutoCloseable {

    static final int MAX_GROUPS = 64;

    /// Every node has a thread, and a few file descriptors for each of its connections.
    static final int MAX_NODES = 256;

    private final Hosting hosting = new EmbeddedHosting();
    private final Map<String, ServedGroup> groups = new LinkedHashMap<>();
    private long lastId;

    /// The counts include groups that are starting or stopping.
    private int groupCount;

    private int nodeCount;

    /// The file descriptors that the groups which are starting will need.
    private int promisedDescriptors;

    ServedGroup create(GroupSpec spec) {
        String id = reserve(spec);
        try {
            var group = new ServedGroup(id, spec, spec.start(hosting));
            synchronized (this) {
                groups.put(id, group);
            }
            return group;
        } catch (RuntimeException | Error e) {
            release(spec);
            throw e;
        } finally {
            synchronized (this) {
                promisedDescriptors -= FileDescriptors.neededBy(spec.topology());
            }
        }
    }

    synchronized List<ServedGroup> list() {
        return List.copyOf(groups.values());
    }

    synchronized ServedGroup get(String id) {
        var group = groups.get(id);
        if (group != null) return group;
        throw ApiException.notFound("There is no group '" + id + "'. GET /groups lists them.");
    }

    /// Stops a group's nodes, and returns when its threads and ports have been released.
    ServedGroup remove(String id) {
        ServedGroup group;
        synchronized (this) {
            group = get(id);
            groups.remove(id);
        }
        try {
            group.close();
        } finally {
            release(group.spec());
        }
        return group;
    }

    private synchronized String reserve(GroupSpec spec) {
        int nodes = spec.topology().nodeCount();
        if (groupCount == MAX_GROUPS || nodeCount + nodes > MAX_NODES)
            throw ApiException.conflict(
                    "A server holds at most %s groups and %s nodes, and has %s and %s. Remove a group first."
                            .formatted(MAX_GROUPS, MAX_NODES, groupCount, nodeCount));
        int descriptors = FileDescriptors.neededBy(spec.topology());
        FileDescriptors.require(descriptors, promisedDescriptors);
        promisedDescriptors += descriptors;
        groupCount++;
        nodeCount += nodes;
        return Long.toString(++lastId);
    }

    private synchronized void release(GroupSpec spec) {
        groupCount--;
        nodeCount -= spec.topology().nodeCount();
    }

    @Override
    public void close() {
        for (var group : list()) remove(group.id());
    }
}
