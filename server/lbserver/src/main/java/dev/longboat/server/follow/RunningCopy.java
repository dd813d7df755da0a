package dev.longboat.server.follow;

import com.google.protobuf.ByteString;
import dev.longboat.access.Access;
import dev.longboat.api.StoreException;
import dev.longboat.calls.Membership;
import dev.longboat.engine.Store;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdTls;
import dev.longboat.etcdproto.internal.copy.Checkpoint;
import dev.longboat.etcdproto.internal.copy.CopyLog;
import dev.longboat.etcdproto.internal.copy.CopyStatus;
import dev.longboat.etcdproto.internal.copy.ServerFollower;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.FollowConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.ServerConfig.TlsFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// The live copy of `--follow`, from the start of a store to its end. Safe for concurrent use.
public final class RunningCopy implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.RunningCopy");
    private static final Duration STOP_MAX = Duration.ofSeconds(3);
    private static final CopyLog LOG = sentence -> LOGGER.log(System.Logger.Level.INFO, "live copy: " + sentence);

    private final FollowConfig config;
    private final EngineStore store;
    private final Access access;
    private final Optional<WriteBack> writeBack;

    /// Why nothing is copied until there are users; empty if the copy needs none, or is sure to
    /// get them.
    private final Optional<String> lackOfUsers;

    private volatile Optional<Thread> thread = Optional.empty();
    private volatile boolean isClosed;

    private RunningCopy(FollowConfig config, EngineStore store, Access access, Optional<String> lackOfUsers) {
        this.config = config;
        this.store = store;
        this.access = access;
        this.lackOfUsers = lackOfUsers;
        this.writeBack =
                config.writesBack() ? Optional.of(new WriteBack(config, store, access, LOG)) : Optional.empty();
    }

    /// Protects all copies, before anything listens. Returns nothing if no etcd is to be followed.
    ///
    /// A node may not know its users or its copy yet. So it is not refused, but admits nobody and
    /// copies nothing without users.
    ///
    /// @throws ConfigException when the copy would be open to everybody, or a first start has files
    ///     that cannot be used. Later ones go on, because the history may be needed
    public static Optional<RunningCopy> prepare(ServerConfig server, Store whole, Access access)
            throws ConfigException {
        access.writeFilter().set(new UnfinishedCopies(whole, server.follow()));
        if (server.follow().isEmpty()) {
            return Optional.empty();
        }
        FollowConfig config = server.follow().get();
        EngineStore store = new EngineStore(whole);
        CopyStatus status = store.localStatus(ByteString.copyFromUtf8(config.prefix()));
        if (status.isAt(Checkpoint.Stage.FINISHED)) {
            LOG.say("the import is finished, so etcd is neither followed nor written to");
            return Optional.empty();
        }
        Optional<String> need = needOfUsers(server, config);
        Optional<String> lack = need.filter(_ -> access.needsNoLogin());
        Optional<String> fault =
                lack.or(() -> status.stored().isEmpty() ? new EtcdFiles(config).fault() : Optional.empty());
        if (fault.isPresent() && server.node().isEmpty()) {
            throw new ConfigException(fault.get());
        }
        need.ifPresent(_ -> access.requireUsers());
        return Optional.of(new RunningCopy(config, store, access, lack));
    }

    private static Optional<String> needOfUsers(ServerConfig server, FollowConfig config) {
        String advice = ". Give --secure or --root-password-file; both make the user root";
        if (config.writesBack()) {
            return Optional.of(
                    "follow-write: no users are enforced, so anybody could become an administrator and write to etcd"
                            + advice);
        }
        boolean wantsCertificates =
                server.tls().filter(TlsFiles::requiresClient).isPresent();
        return config.hasCredentials() && !config.isOpen() && !wantsCertificates
                ? Optional.of(
                        "follow: etcd is read with a login or a certificate, but anybody could read the copy, with all its Secrets"
                                + advice + ". --follow-open allows it as it is")
                : Optional.empty();
    }

    /// Returns the way to write to etcd, if the operator allows that.
    public Optional<WriteBack> writeBack() {
        return writeBack;
    }

    /// Reads the certificates that the next connection to etcd would use; none after the finish.
    public EtcdTls certificates() throws IOException {
        return isFinished() ? EtcdTls.NONE : new EtcdFiles(config).tls();
    }

    private boolean isFinished() {
        try {
            return store.localStatus(ByteString.copyFromUtf8(config.prefix())).isAt(Checkpoint.Stage.FINISHED);
        } catch (StoreException _) {
            return false; // A store that cannot be read is another condition.
        }
    }

    /// Begins to follow, whenever this node leads.
    public void start(Membership membership) {
        Set<NodeState.Role> leading = Set.of(NodeState.Role.ALONE, NodeState.Role.LEADER);
        BooleanSupplier leads =
                () -> !isClosed && leading.contains(membership.here().getRole());
        ServerFollower follower =
                new ServerFollower(LOG, store, ByteString.copyFromUtf8(config.prefix()), this::connect, leads);
        thread = Optional.of(Thread.ofPlatform().daemon().name("lb-follow").start(() -> {
            try {
                follower.run();
            } catch (InterruptedException _) {
                // The server stops.
            }
        }));
    }

    private EtcdConnection connect() throws IOException {
        if (lackOfUsers.isPresent() && !access.isOn()) {
            throw new IOException(lackOfUsers.get());
        }
        return new EtcdFiles(config).connect();
    }

    @Override
    public void close() {
        isClosed = true;
        writeBack.ifPresent(WriteBack::close);
        thread.ifPresent(running -> {
            running.interrupt();
            try {
                boolean _ = running.join(STOP_MAX); // A commit without a quorum ends with the store.
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }
}
