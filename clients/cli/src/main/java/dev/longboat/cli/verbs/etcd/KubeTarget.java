package dev.longboat.cli.verbs.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.cli.verbs.etcd.connection.EtcdConnection;
import dev.longboat.cli.verbs.etcd.connection.EtcdException;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.kube.Target;
import dev.longboat.kube.Version;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// The keys of Kubernetes in a running etcd, as the target of a restore. Safe for concurrent use.
///
/// @param prefix with a slash at the end
record KubeTarget(EtcdConnection connection, EtcdSource reader, String prefix) implements Target {
    @Override
    public List<Version> current(List<String> keys) {
        try {
            return keys.stream()
                    .map(this::absolute)
                    .gather(Gatherers.windowFixed(EtcdSource.VALUES_MAX))
                    .flatMap(some -> reader.read(some, 0).stream())
                    .map(this::version)
                    .toList();
        } catch (EtcdException e) {
            if (!e.isTooLarge() || keys.size() == 1) {
                throw e;
            }
            int half = keys.size() / 2;
            return Stream.concat(
                            current(keys.subList(0, half)).stream(), current(keys.subList(half, keys.size())).stream())
                    .toList();
        }
    }

    @Override
    public Stream<Version> currentIn(String folder) {
        return reader.scan(absolute(folder)).map(this::version);
    }

    @Override
    public Target.Outcome commit(List<Write> writes) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        for (Write write : writes) {
            ByteString key = absolute(write.key());
            request.addCompare(Compare.newBuilder()
                    .setKey(key)
                    .setTarget(Compare.CompareTarget.MOD)
                    .setResult(Compare.CompareResult.EQUAL)
                    .setModRevision(write.expectedRevision()));
            request.addSuccess(RequestOp.newBuilder()
                    .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(write.value()))));
        }
        try {
            return connection.call(KVGrpc.getTxnMethod(), request.build()).getSucceeded()
                    ? Target.Outcome.COMMITTED
                    : Target.Outcome.CONFLICT;
        } catch (EtcdException e) {
            if (e.isTooLarge()) {
                return Target.Outcome.TOO_LARGE;
            }
            throw e;
        }
    }

    private ByteString absolute(String key) {
        return ByteString.copyFromUtf8(prefix + key);
    }

    private Version version(KeyValue pair) {
        return new Version(
                pair.getKey().toStringUtf8().substring(prefix.length()),
                pair.getModRevision(),
                pair.getCreateRevision(),
                pair.getVersion(),
                0,
                pair.getValue().toByteArray());
    }
}
