package dev.longboat.cli.verbs.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.cli.source.etcd.EtcdSnapshot;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.internal.copy.EtcdKeys;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Lets an import read a snapshot file like a running etcd. Safe for concurrent use.
final class SnapshotKeys implements EtcdKeys {
    private final EtcdSnapshot snapshot;
    private final Map<Long, Duration> leases;

    SnapshotKeys(EtcdSnapshot snapshot) {
        this.snapshot = snapshot;
        this.leases = snapshot.leases();
    }

    @Override
    public long revision(ByteString prefix) {
        return snapshot.revision();
    }

    @Override
    public void list(ByteString prefix, long revision, Consumer<KeyValue> each) {
        range(RangeQuery.of(KeyRange.prefix(prefix.toByteArray())).withoutValues(), revision)
                .forEach(each);
    }

    @Override
    public List<KeyValue> read(List<ByteString> keys, long revision) {
        return keys.stream()
                .flatMap(key -> readSpan(key, key, revision).stream())
                .toList();
    }

    @Override
    public List<KeyValue> readSpan(ByteString first, ByteString last, long revision) {

        return range(RangeQuery.of(GivenKeys.through(WireKeys.key(first), WireKeys.key(last))), revision)
                .toList();
    }

    private Stream<KeyValue> range(RangeQuery query, long revision) {
        return snapshot.range(query.in(View.at(revision)))
                .map(StoredKey::listed)
                .map(it -> KeyValue.newBuilder()
                        .setKey(it.key())
                        .setCreateRevision(it.createRevision())
                        .setModRevision(it.revision())
                        .setVersion(it.version())
                        .setLease(it.lease())
                        .setValue(it.value())
                        .build());
    }

    @Override
    public List<Long> leases() {
        return List.copyOf(leases.keySet());
    }

    @Override
    public Optional<Duration> timeToLive(long lease) {
        return Optional.ofNullable(leases.get(lease));
    }
}
