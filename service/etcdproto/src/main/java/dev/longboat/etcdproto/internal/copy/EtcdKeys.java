package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.KeyValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// The keys and leases of an etcd, which runs or has left a snapshot. Safe for concurrent use.
public interface EtcdKeys {
    /// How many values of unknown length are read at once. Each may have 1.5 MiB.
    int VALUES_MAX = 32;

    /// Returns the newest revision.
    ///
    /// @param prefix one that the user may read
    long revision(ByteString prefix);

    /// Lists the keys that had a prefix at a revision, in their order and without their values.
    /// From 3.7 on, etcd leaves out their leases too.
    void list(ByteString prefix, long revision, Consumer<KeyValue> each);

    /// Returns those of at most [#VALUES_MAX] keys that existed at a revision, in the same order.
    List<KeyValue> read(List<ByteString> keys, long revision);

    /// Returns two keys and all between them, with their values at a revision.
    List<KeyValue> readSpan(ByteString first, ByteString last, long revision);

    /// Returns the ids of all leases.
    List<Long> leases();

    /// Returns the time to live with which a lease was granted; empty when it has ended.
    Optional<Duration> timeToLive(long lease);

    /// Returns the leases that keys had at a revision, which are 0 for none.
    default Map<ByteString, Long> leasesOf(List<ByteString> keys, long revision) {
        return keys.stream()
                .gather(Gatherers.windowFixed(VALUES_MAX))
                .flatMap(some -> read(some, revision).stream())
                .collect(Collectors.toMap(KeyValue::getKey, KeyValue::getLease));
    }
}
