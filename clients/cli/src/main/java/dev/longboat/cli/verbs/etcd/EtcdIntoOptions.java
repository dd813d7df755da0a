package dev.longboat.cli.verbs.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.KeySource;
import dev.longboat.client.LongboatException;
import dev.longboat.client.internal.WriteBackCalls;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import dev.longboat.etcdproto.internal.copy.CopiedKeys;
import dev.longboat.etcdproto.internal.copy.CopyCheck;
import dev.longboat.etcdproto.internal.copy.CopyHistory;
import dev.longboat.etcdproto.internal.copy.EtcdEditor;
import dev.longboat.etcdproto.internal.copy.EtcdSource;
import dev.longboat.etcdproto.internal.copy.StandIns;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import dev.longboat.kube.CopyGap;
import dev.longboat.kube.CopyState;
import dev.longboat.kube.EtcdObjects;
import dev.longboat.kube.Storage;
import dev.longboat.kube.Target;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The part of `lbclient kube` that writes to an etcd, from its live copy or from a backup.
/// Confined to the main thread.
public final class EtcdIntoOptions {
    private static final int HISTORY_PAGE = 100;

    @Option(
            names = "--into",
            paramLabel = "URL",
            description = "Plan from this live copy or from --backup, and write to etcd: etcd://[USER@]HOST[:PORT].")
    private @Nullable String url;

    @Mixin
    private TargetOptions target = new TargetOptions();

    /// What is done with the etcd.
    public interface Work {
        /// Does the work.
        ///
        /// @param check fails unless a live copy is of this etcd, and has all that it has now
        ExitCode run(Target etcd, Runnable check) throws IOException;
    }

    public boolean isGiven() {
        return url != null || target.access().isGiven();
    }

    /// Connects to the etcd, and reports its failures.
    public ExitCode run(Call call, Storage copy, Work work) throws IOException {
        if (url == null) {
            throw new UsageException("--password-file and --target-... are for --into etcd:// only");
        }
        try (EtcdConnection connection = target.access().connect(call, url)) {
            EtcdSource reader = new EtcdSource(connection);
            Target etcd = new EtcdObjects(EtcdEditor.of(connection, reader), copy.prefix());
            return work.run(etcd, copy.isBackup() ? () -> {} : () -> check(call, reader, copy, etcd));
        } catch (EtcdException | CopyException e) {
            return CopyException.of(e).report(call);
        }
    }

    /// Whether these keys are a live copy whose server writes to etcd for its callers.
    public static boolean isWrittenBack(Call call, Storage server) {
        return CopyState.isLive(server)
                && WriteBackCalls.of(call.client().cluster()).isWritable();
    }

    /// Like [#run], for the etcd that the server follows.
    public static ExitCode runThroughServer(Call call, Storage source, Work work) throws IOException {
        WriteBackCalls server = WriteBackCalls.of(call.client().cluster());
        Target etcd = new EtcdObjects(editor(server), source.prefix());
        try {
            return work.run(etcd, () -> {
                if (!source.isBackup()) {
                    server.requireCurrent(source.prefix().getBytes(StandardCharsets.UTF_8));
                    CopyState.requireSameCluster(source, etcd);
                }
            });
        } catch (EtcdException e) {
            return CopyException.of(e).report(call);
        }
    }

    /// Returns the etcd that a server follows.
    public static EtcdEditor editor(WriteBackCalls server) {
        return new EtcdEditor(request -> transact(server, request));
    }

    /// Returns the past of a live copy, in the server or in a backup.
    public static CopyHistory history(KeySource source, CopiedKeys keys) {
        return new CopyHistory(keys, new SourceVersions(source), standIns(source));
    }

    private static StandIns standIns(KeySource source) {
        try (Stream<KeyValue> gaps = source.range(RangeQuery.prefix(CopyGap.FOLDER));
                Stream<KeyValue> losses = source.range(RangeQuery.prefix(StandIns.FOLDER))) {
            return new StandIns(
                    gaps.flatMap(pair -> CopyGap.decode(StoredKey.of(pair)).stream())
                            .map(CopyGap::revisions)
                            .toList(),
                    losses.map(StoredKey::of).flatMap(StandIns::decode).toList(),
                    (key, before) -> changes(source, key, before));
        }
    }

    private static List<StandIns.Change> changes(KeySource source, ByteString key, long before) {
        HistoryQuery query = new HistoryQuery(WireKeys.key(key), View.NEWEST, before, HISTORY_PAGE, true);
        return source.history(query).events().stream().map(StandIns.Change::of).toList();
    }

    /// Says what a failure of etcd means, and returns its exit code.
    public static ExitCode report(Call call, EtcdException failure) {
        return CopyException.of(failure).report(call);
    }

    private static TxnResponse transact(WriteBackCalls server, TxnRequest request) {
        try {
            return TxnResponse.parseFrom(server.transact(request.toByteArray()));
        } catch (InvalidProtocolBufferException | LongboatException.InvalidRequest e) {
            throw EtcdException.refused(Sentence.about(e));
        }
    }

    private static void check(Call call, EtcdSource reader, Storage copy, Target etcd) {
        byte[] followed =
                CopyState.checkpoint(copy).map(CopyState::prefixOf).orElse("").getBytes(StandardCharsets.UTF_8);
        new CopyCheck(ServerStore.sides(call, reader, followed), ByteString.copyFromUtf8(copy.prefix()))
                .run(() -> CopyState.requireSameCluster(copy, etcd));
    }
}
