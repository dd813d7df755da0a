package dev.longboat.table;

import dev.longboat.disk.Disk;
import dev.longboat.disk.WriteMode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Writes one table, row by row, and ends it with a footer that proves the rest. Memory does not
/// grow with the rows.
///
/// Each block of rows is written when it is full, and pieces of the index follow between the
/// blocks. If a writer is closed before [#finish], it leaves a file that no reader accepts.
/// Confined to one thread at a time.
///
/// ```java
/// try (TableWriter writer = TableWriter.create(disk, name, store, id, TableOptions.defaults())) {
///     writer.add(key, revision, ordinal, stamp, payload);
///     TableSummary summary = writer.finish();
/// }
/// ```
public final class TableWriter implements Closeable {
    /// The length of the longest key: the longest key of a store, with room for a prefix.
    public static final int KEY_BYTES_MAX = 65_535 + 257;

    /// The length of the longest payload in bytes.
    public static final int PAYLOAD_BYTES_MAX = 16 << 20;

    private final TableIdentity identity;
    private final TableOptions options;
    private final FileOutput output;
    private final BlockBuilder block;
    private final ContentsTally contents = new ContentsTally();
    private final IndexWriter index;
    private final SortedMap<Integer, Long> bytesPerSegment = new TreeMap<>();

    /// Whether the last key is already in the filter that is being built.
    private boolean lastKeyFiltered;

    /// The length of the block after the newest row of the last key was added, and the number of
    /// bytes that the older rows of the key before it took.
    private int newestEnd;

    private int bytesOfOlder;

    /// Whether the next row may have higher clocks than the one before it.
    private boolean clocksMayRise;

    private long rows;
    private byte[] firstKey = new byte[0];
    private byte[] lastKey = new byte[0];
    private long lastRevision;
    private long lastOrdinal;
    private long lastStamp;
    private long revisionMin = Long.MAX_VALUE;
    private long revisionMax = Long.MIN_VALUE;
    private boolean ended;

    private TableWriter(TableIdentity identity, TableOptions options, FileOutput output) {
        this.identity = identity;
        this.options = options;
        this.output = output;
        this.block = new BlockBuilder(options.restartRows());
        this.index = new IndexWriter(output, options);
    }

    /// Creates the file `name`, which must not exist, for the table `tableId` of `store`.
    public static TableWriter create(Disk disk, String name, UUID store, long tableId, TableOptions options)
            throws IOException {
        TableIdentity identity = new TableIdentity(name, store, tableId);
        FileOutput output = new FileOutput(disk.create(name, WriteMode.BUFFERED), identity, options.bufferBytes());
        try {
            output.append(HeaderLayout.encode(identity), HeaderLayout.BYTES);
            return new TableWriter(identity, options, output);
        } catch (IOException | RuntimeException | Error failure) {
            output.close();
            throw failure;
        }
    }

    /// Adds a row after all others.
    ///
    /// @param payload its remaining bytes are copied; its position does not change
    /// @throws IllegalArgumentException when the row does not come strictly after the one before it
    ///     (T1), or has the same key and a higher ordinal or stamp (T2)
    public void add(byte[] key, long revision, long ordinal, long stamp, ByteBuffer payload) throws IOException {
        byte[] bytes = new byte[payload.remaining()];
        payload.get(payload.position(), bytes);
        add(key.clone(), revision, ordinal, stamp, bytes, bytes.length);
    }

    /// Like [#add(byte[], long, long, long, ByteBuffer)], without copies on the way.
    ///
    /// @param key an array that is not changed any more
    /// @param payload begins with the payload, and is lent for this call
    public void add(byte[] key, long revision, long ordinal, long stamp, byte[] payload, int payloadBytes)
            throws IOException {
        boolean newest = check(key, revision, ordinal, stamp, payloadBytes);
        if (newest) {
            bytesOfOlder = Math.max(0, block.bytes() - newestEnd);
        }
        try {
            if (!block.isEmpty() && !hasRoom(key, newest, payloadBytes)) {
                cutBlock(key);
            }
        } catch (IOException failure) {
            ended = true;
            throw failure;
        }
        if (rows == 0) {
            firstKey = key;
        }
        if (newest) {
            lastKey = key;
            lastKeyFiltered = false;
        }
        if (!lastKeyFiltered) {
            index.addKey(key);
            lastKeyFiltered = true;
        }
        contents.add(revision, newest);
        block.add(key, revision, ordinal, stamp, payload, payloadBytes);
        if (newest) {
            newestEnd = block.bytes();
        }
        clocksMayRise = false;
        lastRevision = revision;
        lastOrdinal = ordinal;
        lastStamp = stamp;
        revisionMin = Math.min(revisionMin, revision);
        revisionMax = Math.max(revisionMax, revision);
        rows++;
    }

    /// Whether the block has room for a row. For the newest row of a key, there must also be room
    /// for older rows, judging by what those of the key before took. So most keys are in one block
    /// as a whole, and the index can say that they have ended.
    private boolean hasRoom(byte[] key, boolean newest, int payloadBytes) {
        int older = newest ? Math.min(2 * bytesOfOlder, options.blockBytes() / 8) : 0;
        return block.bytesWith(key, payloadBytes) + older <= block.bytesMax(options.blockBytes());
    }

    /// Checks a row, and returns whether it is the first of its key.
    private boolean check(byte[] key, long revision, long ordinal, long stamp, int payloadBytes) {
        requireOpen();
        if (key.length > KEY_BYTES_MAX || payloadBytes > PAYLOAD_BYTES_MAX) {
            throw new IllegalArgumentException(identity.file() + ": a key of " + key.length + " bytes (at most "
                    + KEY_BYTES_MAX + ") with a payload of " + payloadBytes + " (at most " + PAYLOAD_BYTES_MAX
                    + ")");
        }
        if (rows == 0) {
            return true;
        }
        int order = Arrays.compareUnsigned(lastKey, key);
        if (order > 0 || (order == 0 && revision >= lastRevision)) {
            throw new IllegalArgumentException(identity.file() + ": row " + rows + " of revision " + revision
                    + " is not behind the row before it, of revision " + lastRevision);
        }
        if (order == 0 && !clocksMayRise && (ordinal > lastOrdinal || stamp > lastStamp)) {
            throw new IllegalArgumentException(identity.file() + ": row " + rows + " has ordinal " + ordinal
                    + " and stamp " + stamp + ", above the newer row's " + lastOrdinal + " and " + lastStamp);
        }
        return order != 0;
    }

    /// Exempts the next row from T2, because the clocks of its key may have begun anew since. A
    /// seek by ordinal or stamp may then miss a newer row, and end at this one or behind it.
    public void clocksMayRise() {
        clocksMayRise = true;
    }

    /// Says that the last row added ends its key: a view at the revision of the key's newest row or
    /// later does not find the key alive, unless another table has a newer one. Not to be called
    /// for a row behind one in which the key is alive.
    public void ends() {
        contents.ends();
    }

    /// Says that nothing older than the last row added is left of its key, in this table or
    /// another. If that is so for keys that have ended, cursors that look for living keys skip
    /// them; see [Interest].
    public void isOldest() {
        contents.isOldest();
    }

    /// Adds to the number of bytes in a journal segment to which the rows refer.
    public void refers(int segment, long bytes) {
        requireOpen();
        if (bytes < 0) {
            throw new IllegalArgumentException("negative: " + bytes);
        }
        bytesPerSegment.merge(segment, bytes, Math::addExact);
    }

    /// The approximate number of bytes that the rows so far take in the file.
    public long bytes() {
        return output.position() + block.bytes();
    }

    /// The number of bytes that are in the file already.
    public long bytesWritten() {
        return output.written();
    }

    /// Writes what is left and makes the file durable (T5). The caller must sync its name. A table
    /// without rows is valid.
    public TableSummary finish() throws IOException {
        requireOpen();
        ended = true;
        if (!block.isEmpty()) {
            cutBlock(null);
        }
        index.settle();
        TableFacts facts = new TableFacts(firstKey, lastKey, bytesPerSegment);
        byte[] factsBytes = facts.encode();
        Span factsSpan = output.write(factsBytes, factsBytes.length);
        Span rootSpan = index.writeRoot();
        output.padToBlock();
        Footer footer = new Footer(
                output.position() + FooterLayout.BYTES,
                rows,
                rows == 0 ? 0 : revisionMin,
                rows == 0 ? 0 : revisionMax,
                rootSpan,
                factsSpan,
                index.levels());
        byte[] encoded = FooterLayout.encode(identity, footer);
        output.append(encoded, encoded.length);
        output.finish();
        return TableSummary.of(identity, footer, facts, FooterLayout.crc32c(encoded));
    }

    /// Ends the block and adds it to the index.
    ///
    /// @param next the key of the row that follows; null when there is none
    private void cutBlock(byte @Nullable [] next) throws IOException {
        Separator separator = Separator.behind(lastKey, lastRevision, lastOrdinal, lastStamp, next);
        if (index.add(separator, contents.take(), output.write(block))) {
            lastKeyFiltered = false;
        }
    }

    private void requireOpen() {
        if (ended) {
            throw new IllegalStateException(identity.file() + ": the writer has finished, failed or been closed");
        }
    }

    /// Closes the file and releases the buffer. The file is not deleted, whatever state it is in.
    @Override
    public void close() throws IOException {
        ended = true;
        output.close();
    }
}
