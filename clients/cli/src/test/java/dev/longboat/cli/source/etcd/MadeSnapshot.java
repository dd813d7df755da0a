package dev.longboat.cli.source.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.longboat.api.internal.Sha256;
import dev.longboat.etcdproto.KeyValue;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/// Makes a snapshot file for a test, with small pages and deep trees. `SnapshotSuiteTest` reads
/// those of a real etcd. Confined to its test's thread.
public final class MadeSnapshot {
    static final int PAGE_BYTES = 512;
    private static final int FAN_OUT = 4;

    private final List<Item> changes = new ArrayList<>();
    private final List<Item> leases = new ArrayList<>();
    private final List<Item> meta = new ArrayList<>();
    private final Map<String, KeyValue> live = new HashMap<>();
    private final ByteArrayOutputStream pages = new ByteArrayOutputStream();
    private long revision = 1;

    /// In a branch, the value is the id of the child.
    private record Item(byte[] key, byte[] value) {}

    public MadeSnapshot put(String key, String value) {
        return put(key, value, 0);
    }

    public MadeSnapshot put(String key, String value, long lease) {
        revision++;
        KeyValue before =
                live.getOrDefault(key, named(key).setCreateRevision(revision).build());
        KeyValue pair = before.toBuilder()
                .setModRevision(revision)
                .setVersion(before.getVersion() + 1)
                .setValue(ByteString.copyFromUtf8(value))
                .setLease(lease)
                .build();
        live.put(key, pair);
        changes.add(new Item(encoded(revision, ""), pair.toByteArray()));
        return this;
    }

    public MadeSnapshot delete(String key) {
        live.remove(key);
        changes.add(new Item(encoded(++revision, "t"), named(key).build().toByteArray()));
        return this;
    }

    /// Adds a lease. Both numbers are below 128, and the ids must ascend.
    public MadeSnapshot grant(int id, int seconds) {
        leases.add(new Item(ByteBuffer.allocate(8).putLong(id).array(), new byte[] {8, (byte) id, 16, (byte) seconds}));
        return this;
    }

    /// Does what `etcdutl snapshot restore --bump-revision --mark-compacted` does, once.
    MadeSnapshot bump(long revisions) {
        revision += revisions;
        changes.add(new Item(encoded(revision, ""), new byte[0]));
        meta.add(new Item("scheduledCompactRev".getBytes(UTF_8), encoded(revision, "")));
        return this;
    }

    private static KeyValue.Builder named(String key) {
        return KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key));
    }

    private static byte[] encoded(long revision, String mark) {
        return ByteBuffer.allocate(17 + mark.length())
                .putLong(revision)
                .put((byte) '_')
                .putLong(0)
                .put(mark.getBytes(UTF_8))
                .array();
    }

    /// Returns the database with its checksum.
    public byte[] snapshot() {
        byte[] database = database();
        return buffer(database.length + 32)
                .put(database)
                .put(Sha256.begin().digest(database))
                .array();
    }

    public byte[] database() {
        pages.reset();
        pages.writeBytes(new byte[2 * PAGE_BYTES]);
        byte[] root = tree(List.of(bucket("key", changes), bucket("lease", leases), bucket("meta", meta)), true);
        ByteBuffer file = ByteBuffer.wrap(pages.toByteArray()).order(ByteOrder.LITTLE_ENDIAN);
        for (int id = 0; id < 2; id++) {
            file.position(id * PAGE_BYTES).putLong(id).putLong(4);
            file.putInt(0xED0CDAED).putInt(2).putLong(PAGE_BYTES);
            file.put(root)
                    .putLong(0)
                    .putLong(-1)
                    .putLong(pages.size() / PAGE_BYTES)
                    .putLong(9L - id);
        }
        return sealed(file.array());
    }

    /// Corrects the checksums of the meta pages.
    static byte[] sealed(byte[] database) {
        for (int id = 0; id < 2; id++) {
            ByteBuffer page = ByteBuffer.wrap(database).slice(id * PAGE_BYTES, PAGE_BYTES);
            page.order(ByteOrder.LITTLE_ENDIAN).putLong(72, BoltFile.checksumOfMeta(page));
        }
        return database;
    }

    private Item bucket(String name, List<Item> items) {
        if (items.size() > FAN_OUT) {
            return new Item(name.getBytes(UTF_8), Arrays.copyOf(tree(items, true), 16));
        }
        byte[] inline = node(items, true).array();
        return new Item(
                name.getBytes(UTF_8), buffer(16 + inline.length).put(16, inline).array());
    }

    /// Writes a level and those above it, and returns the id of the root.
    private byte[] tree(List<Item> items, boolean isLeaf) {
        List<Item> above = new ArrayList<>();
        for (List<Item> some :
                items.stream().gather(Gatherers.windowFixed(FAN_OUT)).toList()) {
            ByteBuffer node = ByteBuffer.wrap(node(some, isLeaf).array()).order(ByteOrder.LITTLE_ENDIAN);
            int count = Math.ceilDiv(node.capacity(), PAGE_BYTES);
            node.putLong(0, pages.size() / PAGE_BYTES).putInt(12, count - 1);
            pages.writeBytes(Arrays.copyOf(node.array(), count * PAGE_BYTES));
            above.add(new Item(some.getFirst().key(), Arrays.copyOf(node.array(), 8)));
        }
        return above.size() == 1 ? above.getFirst().value() : tree(above, false);
    }

    private static ByteBuffer node(List<Item> items, boolean isLeaf) {
        ByteBuffer node = buffer(16
                + items.stream()
                        .mapToInt(item -> 16 + item.key().length + item.value().length)
                        .sum());
        node.putLong(0)
                .putShort((short) (isLeaf ? 2 : 1))
                .putShort((short) items.size())
                .putInt(0);
        int next = 16 + 16 * items.size();
        for (Item item : items) {
            int distance = next - node.position();
            node.put(next, item.key());
            next += item.key().length;
            if (isLeaf) {
                node.putInt(0).putInt(distance).putInt(item.key().length).putInt(item.value().length);
                node.put(next, item.value());
                next += item.value().length;
            } else {
                node.putInt(distance).putInt(item.key().length).put(item.value());
            }
        }
        return node;
    }

    private static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
