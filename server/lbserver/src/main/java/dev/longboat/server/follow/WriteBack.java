package dev.longboat.server.follow;

import com.google.protobuf.ByteString;
import dev.longboat.access.Access;
import dev.longboat.access.Origin;
import dev.longboat.access.Principal;
import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.console.FollowedEtcd;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.copy.Checkpoint;
import dev.longboat.etcdproto.internal.copy.CopyCheck;
import dev.longboat.etcdproto.internal.copy.CopyLog;
import dev.longboat.etcdproto.internal.copy.CopyStatus;
import dev.longboat.etcdproto.internal.copy.EtcdEditor;
import dev.longboat.etcdproto.internal.copy.EtcdSource;
import dev.longboat.etcdproto.internal.copy.Sides;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.server.config.FollowConfig;
import java.io.IOException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads and writes the followed etcd for an administrator of all keys who has logged in. No caller
/// can name an address, delete a range, or reach a key that is not copied. Safe for concurrent use.
public final class WriteBack implements FollowedEtcd, AutoCloseable {
    private final FollowConfig config;
    private final ByteString prefix;
    private final EngineStore store;
    private final Access access;
    private final CopyLog log;

    /// Is opened when it is needed, and again after a failure.
    private @Nullable EtcdConnection connection;

    WriteBack(FollowConfig config, EngineStore store, Access access, CopyLog log) {
        this.config = config;
        this.prefix = ByteString.copyFromUtf8(config.prefix());
        this.store = store;
        this.access = access;
        this.log = log;
    }

    @Override
    public EtcdEditor open(Principal by, Origin from, String folder) {
        check(by, ByteString.copyFromUtf8(folder));
        return new EtcdEditor(request -> transact(by, from, request));
    }

    @Override
    public String prefix() {
        return config.prefix();
    }

    @Override
    public void admit(Principal by) {
        access.requireAdmin(by.hasCredentials() ? by : Principal.NOBODY, "write to the followed etcd");
    }

    /// Fails unless the copy has all that etcd has in a folder now.
    void check(Principal by, ByteString folder) {
        var _ = call(by, (_, sides) -> {
            new CopyCheck(sides, folder).run(() -> {});
            return folder;
        });
    }

    /// Passes on a transaction of an [EtcdEditor].
    ///
    /// @throws EtcdException only if it is too large, or reads a revision that etcd lacks; all else
    ///     is a refusal for the caller
    TxnResponse transact(Principal by, Origin from, TxnRequest request) {
        return call(by, (etcd, sides) -> {
            if (!EtcdEditor.isWithin(request, prefix)) {
                throw refusal(
                        "only reads and puts of the copied keys, and their compared deletes, are passed on to etcd");
            }
            EtcdEditor editor = EtcdEditor.of(etcd, sides.running());
            List<String> keys = request.getSuccessList().stream()
                    .filter(it -> !it.hasRequestRange())
                    .map(it -> it.hasRequestPut()
                            ? it.getRequestPut().getKey()
                            : it.getRequestDeleteRange().getKey())
                    .map(ByteString::toStringUtf8)
                    .toList();
            if (keys.isEmpty()) {
                return editor.etcd().apply(request);
            }
            new CopyCheck(sides, prefix).requireSource();
            String what = " at " + etcd.address() + ", keys: " + keys.size() + ", " + String.join(" ", keys);
            return write(etcd, editor, request, outcome -> access.noteEtcdWrite(by, from, outcome + what));
        });
    }

    /// The record comes first, so that a write whose answer never arrives has one too. If the
    /// connection has sent the transaction again, it may have failed on its own first attempt.
    private static TxnResponse write(
            EtcdConnection etcd, EtcdEditor editor, TxnRequest request, Consumer<String> audit) {
        boolean puts = request.getSuccessList().stream().anyMatch(RequestOp::hasRequestPut);
        boolean deletes = request.getSuccessList().stream().anyMatch(RequestOp::hasRequestDeleteRange);
        audit.accept(puts && deletes ? "puts and deletes" : puts ? "puts" : "deletes");
        try {
            int failovers = etcd.failovers();
            TxnResponse response = editor.etcd().apply(request);
            if (response.getSucceeded() || (etcd.failovers() != failovers && editor.isDone(request))) {
                return response.toBuilder().setSucceeded(true).build();
            }
            audit.accept("met a conflict");
            return response;
        } catch (EtcdException e) {
            boolean isUnknown = e.kind() == EtcdException.Kind.UNAVAILABLE;
            audit.accept(isUnknown ? "got no answer" : "was refused");
            Failure unknown = Failure.of(ErrorReason.CONFLICT, e.getMessage() + "; repeat it for a new plan");
            throw isUnknown ? new RefusedException(unknown.perhapsApplied()) : e;
        }
    }

    private <T> T call(Principal by, BiFunction<EtcdConnection, Sides, T> work) {
        admit(by);
        CopyStatus status = CopyStatus.read(store::get, prefix);
        if (status.isAt(Checkpoint.Stage.FINISHED)) {
            throw refusal("the import is finished, so etcd is no longer written to");
        } else if (status.isStopped()) {
            throw refusal("the copy has " + status.trouble().orElseThrow());
        }
        try {
            EtcdConnection etcd = connection();
            return work.apply(etcd, new Sides(log, new EtcdSource(etcd), store, prefix));
        } catch (IOException e) {
            throw refusal(String.valueOf(e.getMessage()));
        } catch (EtcdException e) {
            if (e.kind() == EtcdException.Kind.NOT_PERMITTED) {
                close(); // The password may have changed.
            }
            throw e.isTooLarge() || EtcdEditor.lacksRevision(e) ? e : refusal(String.valueOf(e.getMessage()));
        }
    }

    private static RefusedException refusal(String why) {
        return new RefusedException(ErrorReason.CONFLICT, why);
    }

    private synchronized EtcdConnection connection() throws IOException {
        if (connection == null) {
            connection = new EtcdFiles(config).connect();
        }
        return connection;
    }

    @Override
    public synchronized void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
