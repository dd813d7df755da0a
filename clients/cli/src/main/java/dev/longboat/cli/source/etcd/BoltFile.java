package dev.longboat.cli.source.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.BackupException;
import dev.longboat.disk.DamagedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A database of bbolt, open for reading: B+trees of pages, called buckets. No length or pointer of
/// the file is trusted. Safe for concurrent use.
///
/// ```
/// all numbers are little-endian
/// page     0 id (8)   8 kind (2)   10 elements (2)   12 further pages (4)   16 the elements
/// branch   0 distance to its key (4)   4 key bytes (4)   8 child page (8)
/// leaf     0 flags (4)   4 distance to its key (4)   8 key bytes (4)   12 value bytes (4)
/// bucket   0 root page (8)   8 sequence (8)   16 its only page, if the root is 0
/// meta     16 magic (4)   20 version (4)   24 page bytes (4)   32 the bucket of all buckets (16)
///          56 pages (8)   64 transaction (8)   72 FNV-1a of the bytes from 16 on (8)
/// ```
///
/// Pages 0 and 1 are meta pages, and the one of the later transaction counts. Others have no
/// checksum. Keys and values follow the elements of their page without gaps.
final class BoltFile {
    private static final int MAGIC = 0xED0CDAED;
    private static final int VERSION = 2;
    private static final int META_BYTES = 80;
    private static final int PAGE_BYTES_MIN = 512;
    private static final int USUAL_PAGE_BYTES = 4096;

    /// The size of an element, and of the header of a page or a bucket.
    private static final int SLOT_BYTES = 16;

    private static final short BRANCH = 1;
    private static final short LEAF = 2;
    private static final int KEY_BYTES_MAX = 32_768;
    private static final int DEPTH_MAX = 64;

    /// etcd allows 1.5 MiB unless it is told otherwise.
    private static final int VALUE_BYTES_MAX = 128 << 20;

    /// The JDK takes native memory for the whole of each read.
    static final int CHUNK_BYTES = 256 << 10;

    private final FileChannel channel;
    private final String name;
    private final Meta meta;

    private record Meta(int pageBytes, long root, long pages, long transaction) {}

    /// A key of a bucket, and where its value lies in the file.
    record Entry(byte[] key, long offset, int bytes) {}

    /// Takes the entries of a bucket, in the order of their keys.
    interface Visitor {
        void visit(Entry entry) throws IOException;
    }

    /// @param channel stays the caller's
    BoltFile(FileChannel channel, String name) throws IOException {
        this.channel = channel;
        this.name = name;
        this.meta = newestMeta();
        if (meta.pages() > channel.size() / meta.pageBytes()) {
            throw damaged(
                    channel.size(), "it is cut off, and should have " + meta.pages() * meta.pageBytes() + " bytes");
        }
    }

    /// Whether either meta page has the magic number. So a damaged file is recognised too.
    static boolean isIn(FileChannel channel) throws IOException {
        ByteBuffer start = ByteBuffer.allocate(USUAL_PAGE_BYTES + META_BYTES);
        channel.read(start, 0);
        return isStart(start.array());
    }

    /// Like [#isIn], for the first bytes of a file.
    static boolean isStart(byte[] bytes) {
        ByteBuffer start = ByteBuffer.wrap(Arrays.copyOf(bytes, USUAL_PAGE_BYTES + META_BYTES))
                .order(ByteOrder.LITTLE_ENDIAN);
        return start.getInt(16) == MAGIC
                || (start.getLong(USUAL_PAGE_BYTES) == 1 && start.getInt(USUAL_PAGE_BYTES + 16) == MAGIC);
    }

    /// bbolt would go on with one good meta page, but that may hide the last changes.
    private Meta newestMeta() throws IOException {
        Meta first = metaAt(0);
        Meta second = metaAt(first.pageBytes());
        return second.transaction() > first.transaction() ? second : first;
    }

    private Meta metaAt(long offset) throws IOException {
        ByteBuffer page = read(offset, META_BYTES);
        if (page.getInt(16) != MAGIC || page.getLong(72) != checksumOfMeta(page) || page.getInt(24) < PAGE_BYTES_MIN) {
            throw damaged(offset, "a meta page is not valid");
        } else if (page.getInt(20) != VERSION) {
            throw new BackupException(name + " has version " + page.getInt(20) + " of bbolt's format, and only "
                    + VERSION + " can be read");
        }
        return new Meta(page.getInt(24), page.getLong(32), page.getLong(56), page.getLong(64));
    }

    static long checksumOfMeta(ByteBuffer page) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 16; i < 72; i++) {
            hash = (hash ^ Byte.toUnsignedInt(page.get(i))) * 0x100000001b3L;
        }
        return hash;
    }

    /// Refuses a file that was written since it was opened, because its pages may have been reused.
    void requireUnchanged() throws IOException {
        if (!meta.equals(newestMeta())) {
            throw new BackupException(name + " is being written: stop its etcd, or use etcdctl snapshot save");
        }
    }

    /// Visits the entries of a bucket.
    ///
    /// @return false if there is no such bucket
    boolean forEach(String bucket, Visitor visitor) throws IOException {
        List<Entry> found = new ArrayList<>();
        Visitor search = entry -> {
            if (Arrays.equals(entry.key(), bucket.getBytes(UTF_8))) {
                found.add(entry);
            }
        };
        new Walk(search).page(meta.root(), 0, 0);
        for (Entry entry : found) {
            long root = read(entry.offset(), SLOT_BYTES).getLong();
            if (root == 0) {
                long start = entry.offset() + SLOT_BYTES;
                new Walk(visitor).elements(read(start, SLOT_BYTES), start, entry.offset() + entry.bytes(), 0);
            } else {
                new Walk(visitor).page(root, entry.offset(), 0);
            }
        }
        return !found.isEmpty();
    }

    ByteBuffer read(long offset, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
        for (int done = 0; done < bytes; ) {
            int count = channel.read(buffer.slice(done, Math.min(CHUNK_BYTES, bytes - done)), offset + done);
            if (count < 0) {
                throw damaged(channel.size(), "it is cut off");
            }
            done += count;
        }
        return buffer;
    }

    DamagedFileException damaged(long offset, String problem) {
        return new DamagedFileException(name, offset, problem);
    }

    /// One pass over a tree. It reads no more pages than the file has. Confined to one thread.
    private final class Walk {
        private final Visitor visitor;
        private long pagesLeft = meta.pages();
        private byte[] lastKey = {};

        Walk(Visitor visitor) {
            this.visitor = visitor;
        }

        /// @param pointer where the file names this page
        void page(long id, long pointer, int depth) throws IOException {
            if (id < 2 || id >= meta.pages()) {
                throw damaged(pointer, "there is no page " + id);
            }
            long start = id * meta.pageBytes();
            ByteBuffer header = read(start, SLOT_BYTES);
            long pages = 1 + Integer.toUnsignedLong(header.getInt(12));
            pagesLeft -= pages;
            if (header.getLong(0) != id || id + pages > meta.pages()) {
                throw damaged(start, "page " + id + " has a wrong header");
            } else if (pagesLeft < 0 || depth > DEPTH_MAX) {
                throw damaged(pointer, "the pages form no tree");
            }
            elements(header, start, start + pages * meta.pageBytes(), depth);
        }

        void elements(ByteBuffer header, long start, long end, int depth) throws IOException {
            short kind = header.getShort(8);
            int tableBytes = Short.toUnsignedInt(header.getShort(10)) * SLOT_BYTES;
            long next = start + SLOT_BYTES + tableBytes;
            boolean mayBeEmpty = kind == LEAF && depth == 0;
            if ((kind != LEAF && kind != BRANCH) || next > end || (tableBytes == 0 && !mayBeEmpty)) {
                throw damaged(start, "a page is neither a branch nor a leaf");
            }
            ByteBuffer table = read(start + SLOT_BYTES, tableBytes);
            for (int at = 0; at < tableBytes; at += SLOT_BYTES) {
                long element = start + SLOT_BYTES + at;
                int fields = kind == LEAF ? at + 4 : at;
                int keyBytes = table.getInt(fields + 4);
                int valueBytes = kind == LEAF ? table.getInt(at + 12) : 0;
                if (element + table.getInt(fields) != next
                        || keyBytes < 1
                        || keyBytes > KEY_BYTES_MAX
                        || valueBytes < 0
                        || next + keyBytes + valueBytes > end) {
                    throw damaged(element, "an entry does not fit into its page");
                }
                if (kind == LEAF) {
                    visit(new Entry(read(next, keyBytes).array(), next + keyBytes, valueBytes));
                } else {
                    page(table.getLong(at + 8), element, depth + 1);
                }
                next += (long) keyBytes + valueBytes;
            }
        }

        private void visit(Entry entry) throws IOException {
            if (Arrays.compareUnsigned(lastKey, entry.key()) >= 0) {
                throw damaged(entry.offset(), "the entries are out of order");
            } else if (entry.bytes() > VALUE_BYTES_MAX) {
                throw new BackupException(name + " has a value of " + entry.bytes() + " bytes, and at most "
                        + VALUE_BYTES_MAX + " can be read");
            }
            lastKey = entry.key();
            visitor.visit(entry);
        }
    }
}
