package dev.longboat.kube;

import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.internal.copy.EtcdEditor;
import java.util.List;
import java.util.stream.Stream;

/// The keys of Kubernetes in a running etcd, as the target of a restore. Safe for concurrent use.
///
/// @param prefix with a slash at the end
public record EtcdObjects(EtcdEditor etcd, String prefix) implements Target {
    @Override
    public List<Version> current(List<String> keys) {
        return etcd.read(keys.stream().map(prefix::concat).toList()).stream()
                .map(this::version)
                .toList();
    }

    @Override
    public Stream<Version> currentIn(String folder) {
        return etcd.scan(prefix + folder).map(this::version);
    }

    @Override
    public Target.Outcome commit(List<Write> writes) {
        return etcd.commit(writes.stream()
                        .map(it -> new EtcdEditor.Put(prefix + it.key(), it.expectedRevision(), it.value()))
                        .toList())
                .map(held -> held ? Target.Outcome.COMMITTED : Target.Outcome.CONFLICT)
                .orElse(Target.Outcome.TOO_LARGE);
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
