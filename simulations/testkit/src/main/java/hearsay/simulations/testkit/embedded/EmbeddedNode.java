package hearsay.simulations.testkit.embedded;

import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.testkit.group.GroupNode;
import hearsay.simulations.testkit.group.KitUser;
import hearsay.simulations.testkit.group.MemberView;
import hearsay.simulations.testkit.group.ProcessView;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// A node of a group, identified by its port across all restarts and role changes.
final class EmbeddedNode implements GroupNode {

    enum Kind {
        CLUSTER_NODE,
        SERVER,
        SENTINEL
    }

    private final Kind kind;
    private final Set<String> allIds = ConcurrentHashMap.newKeySet();
    private final AtomicLong startCount = new AtomicLong();
    private volatile NodeHome home;
    private volatile String initialConf = "";
    private volatile @Nullable NodeId id;
    private volatile @Nullable EmbeddedProcess<?> process;

    EmbeddedNode(int port, Kind kind) {
        home = new NodeHome(port);
        this.kind = kind;
    }

    @Override
    public int port() {
        return home.port();
    }

    NodeHome home() {
        return home;
    }

    /// Returns the name of the node's thread.
    String loopName() {
        return home.loopName();
    }

    Address address(AccessSettings access) {
        return home.address(access.hasTls());
    }

    @Override
    public NodeId id() {
        // A cluster node that has lost its nodes.conf chooses a new ID.
        if (view() instanceof MemberView member && !member.id().equals(id)) setId(member.id());
        var currentId = id;
        if (currentId == null) throw new IllegalStateException(this + " has no id yet");
        return currentId;
    }

    private void setId(NodeId newId) {
        allIds.add(newId.hex());
        id = newId;
    }

    @Override
    public boolean hasId(String hex) {
        return allIds.contains(hex) || (id != null && id().hex().equals(hex));
    }

    @Override
    public KitUser kitUser() {
        var current = process();
        return current == null ? KitUser.NONE : current.kitUser();
    }

    /// Gives the node a new disk that contains only its configuration.
    void install(NodeId newId, String redisConf) {
        allIds.clear();
        setId(newId);
        home = new NodeHome(home.port());
        write(NodeHome.REDIS_CONF, redisConf);
    }

    /// Deletes all files except the initial configuration. A cluster node comes back with a new ID.
    void replaceDisk() {
        home = new NodeHome(home.port(), new MemoryDisk(NodeHome.DIRECTORY), home.clock());
        write(NodeHome.REDIS_CONF, initialConf);
    }

    void write(String path, String text) {
        if (path.equals(NodeHome.REDIS_CONF)) initialConf = text;
        home.write(path, text);
    }

    /// @param fresh true if the whole group is new, false if the node is rejoining it
    EmbeddedProcess<?> begin(GroupContext context, boolean fresh) {
        var started = createProcess(context, fresh);
        started.begin();
        return started;
    }

    /// Like [#begin], but leaves it to the caller to start the process.
    EmbeddedProcess<?> createProcess(GroupContext context, boolean fresh) {
        var created =
                kind == Kind.SENTINEL
                        ? new SentinelProcess(home, context, fresh)
                        : new NodeProcess(home, context, kind == Kind.CLUSTER_NODE, fresh);
        process = created;
        startCount.incrementAndGet();
        return created;
    }

    /// Returns how often the node has been started.
    long startCount() {
        return startCount.get();
    }

    void kill() {
        var previous = process();
        process = null;
        if (previous != null) previous.kill();
    }

    /// Returns the running process, or null while the node is down.
    @Nullable EmbeddedProcess<?> process() {
        var last = process;
        return last == null || last.hasExited() ? null : last;
    }

    /// @throws IllegalStateException if the node is down
    EmbeddedProcess<?> requireProcess() {
        var current = process();
        if (current == null) throw new IllegalStateException(this + " is down");
        return current;
    }

    @Override
    public boolean isUp() {
        return process() != null;
    }

    @Override
    public boolean isPaused() {
        var current = process();
        return current != null && current.isPaused();
    }

    @Override
    public @Nullable ProcessView view() {
        var current = process();
        return current == null ? null : current.view();
    }

    @Override
    public String toString() {
        return home.toString();
    }
}
