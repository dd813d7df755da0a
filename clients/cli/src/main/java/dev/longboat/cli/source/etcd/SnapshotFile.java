package dev.longboat.cli.source.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.api.BackupException;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Value;
import dev.longboat.api.internal.Sha256;
import dev.longboat.disk.Crc32c;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// What etcd keeps in a [BoltFile]. Safe for concurrent use.
///
/// | bucket | key | value |
/// |---|---|---|
/// | `key` | a revision, and `t` for a delete | an `mvccpb.KeyValue` |
/// | `meta` | `scheduledCompactRev`, `finishedCompactRev` | a revision |
/// | `lease` | its id | a message whose field 2 is the time to live in seconds |
///
/// A revision is a big-endian number of 8 bytes, `_`, and another for the place within it. The
/// SHA-256 of the database follows it in a snapshot, but not in a member's own `member/snap/db`.
final class SnapshotFile {
    private static final int REVISION_BYTES = 17;
    private static final int HASH_BYTES = 32;

    /// A database is a multiple of this size, by which etcd too tells whether a hash follows.
    private static final int SECTOR_BYTES = 512;

    /// This leaves space for the revisions that an import adds.
    private static final long REVISION_MAX = Long.MAX_VALUE / 2;

    private static final int TTL_FIELD = 2;
    private static final long TTL_SECONDS_MAX = 9_000_000_000L;
    private static final Set<String> COMPACTIONS = Set.of("scheduledCompactRev", "finishedCompactRev");

    private final BoltFile bolt;
    private final String name;
    private final long bytes;

    /// The revisions at which the keys can be read.
    record Revisions(long oldest, long newest) {}

    SnapshotFile(FileChannel channel, String name) throws IOException {
        this.bolt = new BoltFile(channel, name);
        this.name = name;
        this.bytes = channel.size();
    }

    boolean hasChecksum() {
        return bytes % SECTOR_BYTES != 0;
    }

    /// Checks the whole file, and hands on its changes in the order of their revisions.
    ///
    /// @param progress is told the percentage that is done
    Revisions scan(Consumer<KeyChange> sink, LongConsumer progress) throws IOException {
        AtomicLong read = new AtomicLong();
        LongConsumer counting = count -> progress.accept(read.addAndGet(count) * (hasChecksum() ? 50 : 100) / bytes);
        if (hasChecksum()) {
            verifyChecksum(counting);
        }
        try {
            long oldest = compactedRevision();
            AtomicLong newest = new AtomicLong(oldest);
            forEach("key", entry -> {
                long revision = revision(entry.key(), entry);
                newest.accumulateAndGet(revision, Math::max);
                if (entry.bytes() > 0) { // etcdutl raises the revision by an empty record.
                    sink.accept(change(entry, revision));
                }
                counting.accept(entry.bytes());
            });
            return new Revisions(oldest, newest.get());
        } finally {
            bolt.requireUnchanged(); // That would also explain any damage.
        }
    }

    private void verifyChecksum(LongConsumer counting) throws IOException {
        if (bytes % SECTOR_BYTES != HASH_BYTES) {
            throw bolt.damaged(bytes, "its end is cut off, or something was appended");
        }
        long end = bytes - HASH_BYTES;
        MessageDigest digest = Sha256.begin();
        for (long at = 0; at < end; at += BoltFile.CHUNK_BYTES) {
            int count = (int) Math.min(BoltFile.CHUNK_BYTES, end - at);
            digest.update(bolt.read(at, count));
            counting.accept(count);
        }
        if (!Arrays.equals(digest.digest(), bolt.read(end, HASH_BYTES).array())) {
            throw bolt.damaged(end, "the file does not match this checksum");
        }
    }

    /// A compaction that is only scheduled may have removed some changes already.
    private long compactedRevision() throws IOException {
        AtomicLong compacted = new AtomicLong(1);
        forEach("meta", entry -> {
            if (COMPACTIONS.contains(new String(entry.key(), UTF_8))) {
                compacted.accumulateAndGet(revision(valueOf(entry), entry), Math::max);
            }
        });
        return compacted.get();
    }

    private void forEach(String bucket, BoltFile.Visitor visitor) throws IOException {
        boolean exists = bolt.forEach(bucket, entry -> {
            try {
                visitor.visit(entry);
            } catch (InvalidProtocolBufferException _) {
                throw bolt.damaged(entry.offset(), "a record cannot be decoded");
            }
        });
        if (!exists) {
            throw new BackupException(
                    name + " is a database of bbolt, but not of etcd: it has no bucket '" + bucket + "'");
        }
    }

    private byte[] valueOf(BoltFile.Entry entry) throws IOException {
        return bolt.read(entry.offset(), entry.bytes()).array();
    }

    private long revision(byte[] encoded, BoltFile.Entry entry) throws IOException {
        boolean isShaped = (encoded.length == REVISION_BYTES || isDelete(encoded)) && encoded[Long.BYTES] == '_';
        long revision = isShaped ? ByteBuffer.wrap(encoded).getLong() : -1;
        if (revision < 0 || revision > REVISION_MAX) {
            throw bolt.damaged(entry.offset(), "a revision cannot be decoded");
        }
        return revision;
    }

    private static boolean isDelete(byte[] revision) {
        return revision.length == REVISION_BYTES + 1 && revision[REVISION_BYTES] == 't';
    }

    private KeyChange change(BoltFile.Entry entry, long revision) throws IOException {
        byte[] record = valueOf(entry);
        KeyValue pair = decode(record);
        boolean fits = isDelete(entry.key())
                ? pair.getVersion() == 0
                : pair.getVersion() > 0 && pair.getModRevision() == revision;
        if (!fits || revision == 0 || pair.getKey().isEmpty()) {
            throw bolt.damaged(entry.offset(), "a record is no change of revision " + revision);
        }
        int subRevision = (int) ByteBuffer.wrap(entry.key()).getLong(Long.BYTES + 1);
        KeyVersion version = new KeyVersion(
                WireKeys.key(pair.getKey()),
                revision,
                subRevision,
                pair.getCreateRevision(),
                pair.getVersion(),
                0,
                0,
                pair.getLease(),
                "",
                pair.getValue().size());
        return new KeyChange(version, entry.offset(), entry.bytes(), Crc32c.of(record, record.length));
    }

    /// The value shares the bytes of the record.
    private static KeyValue decode(byte[] record) throws IOException {
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(record).newCodedInput();
        in.enableAliasing(true);
        return KeyValue.parseFrom(in);
    }

    /// Reads the value of a put.
    Value value(KeyChange put) throws IOException {
        byte[] record = bolt.read(put.offset(), put.bytes()).array();
        if (Crc32c.of(record, record.length) != put.crc32c()) {
            throw bolt.damaged(put.offset(), "it has changed since it was opened");
        }
        return Value.wrap(decode(record).getValue().toByteArray());
    }

    /// Returns the time to live with which each lease was granted, by its id.
    Map<Long, Duration> leases() throws IOException {
        Map<Long, Duration> leases = new HashMap<>();
        forEach("lease", entry -> {
            List<Long> seconds = UnknownFieldSet.parseFrom(valueOf(entry))
                    .getField(TTL_FIELD)
                    .getVarintList();
            if (entry.key().length != Long.BYTES || seconds.size() != 1) {
                throw bolt.damaged(entry.offset(), "a lease cannot be decoded");
            }
            leases.put(
                    ByteBuffer.wrap(entry.key()).getLong(),
                    Duration.ofSeconds(Math.clamp(seconds.getFirst(), 1, TTL_SECONDS_MAX)));
        });
        bolt.requireUnchanged();
        return leases;
    }
}
