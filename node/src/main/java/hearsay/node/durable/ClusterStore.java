package hearsay.node.durable;

import akka.Done;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.persistence.state.DurableStateStoreProvider;
import akka.persistence.state.DurableStateStoreRegistry;
import akka.persistence.state.javadsl.DurableStateStore;
import akka.persistence.state.javadsl.DurableStateUpdateStore;
import akka.persistence.state.javadsl.GetObjectResult;
import akka.persistence.typed.PersistenceId;
import akka.util.ByteString;
import com.typesafe.config.Config;
import hearsay.node.disk.AtomicFile;
import hearsay.node.disk.BackgroundIo;
import hearsay.node.disk.BackgroundIo.Step;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/// An Akka Persistence store plugin for nodes.conf and sentinel.conf. The durable state is the
/// file's content, kept in Redis' format and location so that operators and Redis' tools can read
/// it. A persistence ID identifies one file on one disk for one run of one node; see [#open].
///
/// Redis' format has no field for Akka's revision, which guards against concurrent writers;
/// [NodesConfLock] does that instead. An existing file has revision 1.
public final class ClusterStore
        implements DurableStateStoreProvider, DurableStateUpdateStore<Object> {

    static final String PLUGIN = "hearsay.cluster-store";

    private record FileLocation(AtomicFile file, BackgroundIo io) {}

    private final Map<String, FileLocation> locations = new ConcurrentHashMap<>();
    private long openCount;

    /// Called by Akka through reflection. Plugins are created only with the classic system.
    public ClusterStore(ExtendedActorSystem system, Config config) {}

    /// Returns the store configured for an actor system.
    static ClusterStore of(ActorSystem<?> system) {
        return DurableStateStoreRegistry.get(system)
                .getDurableStateStoreFor(ClusterStore.class, PLUGIN);
    }

    /// @param io runs the blocking operations
    /// @return the ID of a state stored in the file, valid until [#close]
    synchronized PersistenceId open(AtomicFile file, BackgroundIo io) {
        var id = PersistenceId.ofUniqueId("nodes.conf|" + ++openCount + "|" + file.path());
        locations.put(id.id(), new FileLocation(file, io));
        return id;
    }

    void close(PersistenceId id) {
        locations.remove(id.id());
    }

    @Override
    public CompletionStage<GetObjectResult<Object>> getObject(String persistenceId) {
        var content = new AtomicReference<>(new byte[0]);
        return runOnFile(persistenceId, file -> List.of(() -> content.set(file.readIfExists())))
                .thenApply(_ -> toResult(content.get()));
    }

    private static GetObjectResult<Object> toResult(byte[] content) {
        return content.length == 0
                ? new GetObjectResult<>(Optional.empty(), 0)
                : new GetObjectResult<>(Optional.of(ByteString.fromArrayUnsafe(content)), 1);
    }

    @Override
    public CompletionStage<Done> upsertObject(
            String persistenceId, long revision, Object value, String tag) {
        var bytes = ((ByteString) value).toArrayUnsafe();
        return runOnFile(persistenceId, file -> file.replaceSteps(bytes))
                .thenApply(_ -> Done.getInstance());
    }

    @Override
    @Deprecated
    public CompletionStage<Done> deleteObject(String persistenceId) {
        return deleteObject(persistenceId, 0);
    }

    @Override
    public CompletionStage<Done> deleteObject(String persistenceId, long revision) {
        return runOnFile(persistenceId, file -> List.of(() -> file.disk().delete(file.path())))
                .thenApply(_ -> Done.getInstance());
    }

    private CompletionStage<Void> runOnFile(
            String persistenceId, Function<AtomicFile, List<Step>> steps) {
        var location = locations.get(persistenceId);
        if (location == null) {
            return CompletableFuture.failedFuture(
                    new IOException("no file is open for " + persistenceId));
        }
        return location.io.submitBlocking(steps.apply(location.file));
    }

    @Override
    public DurableStateStore<Object> javadslDurableStateStore() {
        return this;
    }

    @Override
    public akka.persistence.state.scaladsl.DurableStateStore<Object> scaladslDurableStateStore() {
        return new ScalaAdapter(this);
    }

    /// Adapter to the Scala API, which Akka uses internally.
    private record ScalaAdapter(ClusterStore store)
            implements akka.persistence.state.scaladsl.DurableStateUpdateStore<Object> {

        @Override
        public Future<akka.persistence.state.scaladsl.GetObjectResult<Object>> getObject(
                String persistenceId) {
            return FutureConverters.asScala(
                    store.getObject(persistenceId).thenApply(GetObjectResult::toScala));
        }

        @Override
        public Future<Done> upsertObject(
                String persistenceId, long revision, Object value, String tag) {
            return FutureConverters.asScala(
                    store.upsertObject(persistenceId, revision, value, tag));
        }

        @Override
        @Deprecated
        public Future<Done> deleteObject(String persistenceId) {
            return deleteObject(persistenceId, 0);
        }

        @Override
        public Future<Done> deleteObject(String persistenceId, long revision) {
            return FutureConverters.asScala(store.deleteObject(persistenceId, revision));
        }
    }
}
