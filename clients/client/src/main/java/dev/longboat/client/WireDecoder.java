package dev.longboat.client;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.OperationResult;
import dev.longboat.client.internal.ScrubReport;
import dev.longboat.proto.v1.GetResponse;
import dev.longboat.proto.v1.ScrubFinding;
import dev.longboat.proto.v1.ScrubResponse;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.proto.v1.StatResponse;
import io.grpc.Status.Code;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Converts messages of the server into the caller's types. Immutable.
final class WireDecoder {
    /// What comes before the bytes of a key in its stored form.
    private static final byte[] BEFORE_KEYS = KeyRange.all().storedFrom();

    private WireDecoder() {}

    static <W, T> List<T> each(List<W> wire, Function<W, T> decoder) {
        return wire.stream().map(decoder).toList();
    }

    /// Returns the constant that has the name of a message's one; empty if this client has none.
    static <E extends Enum<E>> Optional<E> named(Enum<?> wire, E[] constants) {
        for (E constant : constants) {
            if (constant.name().equals(wire.name())) {
                return Optional.of(constant);
            }
        }
        return Optional.empty();
    }

    /// Returns the constant that has the name of a message's one, or throws [#notUnderstood].
    static <E extends Enum<E>> E named(Enum<?> wire, E[] constants, String what) {
        return named(wire, constants).orElseThrow(() -> notUnderstood(what));
    }

    static KeyVersion version(dev.longboat.proto.v1.KeyVersion wire) {
        return new KeyVersion(
                key(wire.getKey()),
                wire.getRevision(),
                wire.getSubRevision(),
                wire.getCreateRevision(),
                wire.getVersion(),
                wire.getOrdinal(),
                wire.getStampMs(),
                wire.getLease(),
                wire.getAuthor(),
                wire.getValueBytes());
    }

    static Key key(ByteString wire) {
        byte[] stored = Arrays.copyOf(BEFORE_KEYS, wire.size() + 1);
        wire.copyTo(stored, 1);
        return Key.ofStored(stored);
    }

    /// Returns nothing for no bytes.
    static Optional<Key> optionalKey(ByteString wire) {
        return wire.isEmpty() ? Optional.empty() : Optional.of(key(wire));
    }

    static KeyValue pair(CallDriver calls, KeyVersion version, ByteString value, boolean isOmitted) {
        return new KeyValue(
                version,
                isOmitted && version.valueBytes() > 0 ? new OmittedValue(calls, version) : new ReceivedValue(value));
    }

    static KeyValue pair(CallDriver calls, dev.longboat.proto.v1.KeyValue wire) {
        return pair(calls, version(wire.getVersion()), wire.getValue(), wire.getValueOmitted());
    }

    static Optional<KeyValue> pair(CallDriver calls, boolean isSet, dev.longboat.proto.v1.KeyValue wire) {
        return isSet ? Optional.of(pair(calls, wire)) : Optional.empty();
    }

    static OperationResult.Put set(SetResponse wire) {
        return new OperationResult.Put(version(wire.getWritten()));
    }

    static Optional<KeyValue> get(CallDriver calls, GetResponse wire) {
        return wire.hasVersion()
                ? Optional.of(pair(calls, version(wire.getVersion()), wire.getValue(), wire.getValueOmitted()))
                : Optional.empty();
    }

    static ServerStat stat(StatResponse wire) {
        return new ServerStat(
                wire.getServerVersion(),
                wire.getStoreId(),
                Instant.ofEpochMilli(wire.getStartTimeMs()),
                Duration.ofMillis(wire.getUptimeMs()),
                new ServerStat.Totals(
                        wire.getSets(),
                        wire.getGets(),
                        wire.getPrefixes(),
                        wire.getRanges(),
                        wire.getDeletes(),
                        wire.getTransactions(),
                        wire.getErrors()),
                wire.getKeys(),
                wire.getRevision(),
                wire.getOldestRevision(),
                wire.getDiskBytes(),
                wire.getJournalSyncs(),
                new ServerStat.Cache(
                        wire.getCacheBytes(), wire.getCacheBytesMax(), wire.getCacheHits(), wire.getCacheMisses()),
                new ServerStat.Scrub(
                        wire.getScrubPasses(), wire.getScrubBytes(), wire.getScrubFindings(), wire.getScrubHealed()),
                new ServerStat.Space(alarm(wire), wire.getQuotaBytes(), wire.getBallastBytes(), wire.getFreeBytes()),
                wire.getLeases(),
                new ServerStat.Watches(wire.getWatches(), wire.getWatchEvents()),
                new ServerStat.Settings(wire.getRetention(), wire.getLeasesMax(), wire.getCompression()),
                ClusterCalls.node(wire.getNode()));
    }

    static ScrubReport scrub(ScrubResponse wire) {
        return new ScrubReport(
                named(wire.getState(), ScrubReport.State.values(), "a state of the scrub"),
                wire.getPasses(),
                wire.getFile(),
                wire.getPassBytes(),
                wire.getPassBytesTotal(),
                wire.getLastPassMs() == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(wire.getLastPassMs())),
                wire.getBytesPerSecond(),
                each(wire.getFindingsList(), WireDecoder::finding),
                wire.getHealed());
    }

    static ScrubReport.Finding finding(ScrubFinding wire) {
        return new ScrubReport.Finding(
                wire.getFile(),
                wire.getOffset(),
                wire.getProblem(),
                wire.getKeys(),
                Instant.ofEpochMilli(wire.getFoundMs()));
    }

    private static String alarm(StatResponse wire) {
        return switch (wire.getSpaceAlarm()) {
            case SPACE_ALARM_NONE -> "none";
            case SPACE_ALARM_DISK_FULL -> "disk_full";
            case SPACE_ALARM_OVER_QUOTA -> "over_quota";
            case UNRECOGNIZED -> "alarm_" + wire.getSpaceAlarmValue();
        };
    }

    /// Returns the exception for the answer to a read that this client does not understand, because
    /// the server is newer or faulty.
    static LongboatException notUnderstood(String what) {
        return Failures.local(Code.INTERNAL, "the server sent " + what + " that is not understood");
    }
}
