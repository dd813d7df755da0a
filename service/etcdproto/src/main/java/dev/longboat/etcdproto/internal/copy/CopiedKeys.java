package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.api.KeyRange;
import java.util.Arrays;
import java.util.List;

/// The keys that a live copy takes from etcd: those with a prefix, but for the state of imports.
/// Immutable.
public record CopiedKeys(ByteString prefix) {
    /// Returns the parts of a range that are copied, in their order.
    public List<KeyRange> within(KeyRange asked) {
        return underPrefix(asked).without(List.of(WireKeys.key(Sides.STATE)));
    }

    /// Whether all keys of a range have the prefix.
    public boolean spans(KeyRange asked) {
        return underPrefix(asked).equals(asked);
    }

    private KeyRange underPrefix(KeyRange asked) {
        KeyRange copied = KeyRange.prefix(prefix.toByteArray());
        KeyRange rest = asked.startingAt(copied.first());
        return Arrays.compareUnsigned(rest.storedTo(), copied.storedTo()) <= 0
                ? rest
                : KeyRange.ofStored(rest.storedFrom(), copied.storedTo());
    }

    /// Returns the key of the [Checkpoint].
    public ByteString checkpoint() {
        return Sides.stateKey("checkpoint", prefix);
    }

    /// Returns the key of the [ImportLock].
    public ByteString lock() {
        return Sides.stateKey("lock", prefix);
    }
}
