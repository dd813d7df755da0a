package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.StoreOptions;
import dev.longboat.raft.internal.DamageReport;
import dev.longboat.testkit.AtRest;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Fills the stores of a [Trio] with values that can be found in its files, and damages them.
/// Confined to the test's thread.
record Damage(Trio trio) implements AutoCloseable {
    static final int KEYS = 40;

    /// A key whose value lies in its row, in the middle of a table.
    static final String IN_A_TABLE = key(10) + "/short";

    private static final String SHORT = "<in a row>";

    /// Every snapshot has several ranges, and a node that lags needs one.
    static final NodeOptions OPTIONS =
            new NodeOptions(StoreOptions.tiny().toBuilder().zeroAheadBytes(0).build(), 64 << 10, 32 << 10);

    /// Returns a cluster whose first values are in tables and old segments, and in no cache.
    static Damage withOldValues() throws IOException {
        Damage cluster = new Damage(new Trio(OPTIONS));
        cluster.trio.store(cluster.trio.leader()).put(IN_A_TABLE, SHORT);
        for (int i = 0; i < KEYS; i++) {
            cluster.put(i);
        }
        for (NodeId node : cluster.trio.all()) {
            cluster.trio.restart(node);
        }
        cluster.awaitLeader();
        return cluster;
    }

    static String key(int number) {
        return "key/" + (100 + number);
    }

    /// Every fifth value has three pieces. All have sectors of zeros, as a torn write leaves them.
    static String value(int number) {
        return mark(number) + "\0".repeat(number % 5 == 0 ? 10_000 : 3500);
    }

    /// The text by which a value is found in the files.
    static String mark(int number) {
        return "<value " + number + ">";
    }

    void put(int number) {
        trio.store(trio.leader()).put(key(number), value(number));
    }

    String get(NodeId node, int number) {
        return new String(
                trio.store(node).get(key(number)).orElseThrow().value().bytes(), StandardCharsets.UTF_8);
    }

    void awaitLeader() {
        trio.runUntil(() -> trio.all().stream().anyMatch(trio::leads));
        trio.pass(Duration.ofSeconds(1));
    }

    /// Flips a bit of a value, and returns the name of its segment.
    String ofValue(NodeId node, int number) {
        return ofValue(trio.disk(node).atRest(), number);
    }

    static String ofValue(AtRest disk, int number) {
        List<String> files = new ArrayList<>();
        for (String name : disk.files()) {
            int at = new String(disk.bytes(name), StandardCharsets.ISO_8859_1).indexOf(mark(number));
            if (at >= 0 && name.startsWith("store-")) {
                disk.flipBit(name, (long) Byte.SIZE * at);
                files.add(name);
            }
        }
        return files.getLast();
    }

    /// Flips a bit in the map of a value with several pieces, which says where they lie.
    void ofMap(NodeId node, int number) {
        AtRest disk = trio.disk(node).atRest();
        ByteBuffer length = ByteBuffer.allocate(2 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        String head = new String(length.putLong(0, value(number).length()).array(), StandardCharsets.ISO_8859_1);
        boolean hasSeenValue = false;
        for (String name : files(node, ".seg")) {
            String bytes = new String(disk.bytes(name), StandardCharsets.ISO_8859_1);
            int from = hasSeenValue ? 0 : bytes.indexOf(mark(number));
            hasSeenValue = from >= 0;
            int at = hasSeenValue ? bytes.indexOf(head, from) : -1;
            if (at >= 0) {
                disk.flipBit(name, (long) Byte.SIZE * (at + head.length()));
                return;
            }
        }
        throw new AssertionError("no segment has the map");
    }

    /// Flips a bit in the block with [#IN_A_TABLE].
    void ofTable(NodeId node) {
        ofTable(node, SHORT);
    }

    /// Flips a bit in the first block of a table that has a text.
    void ofTable(NodeId node, String text) {
        AtRest disk = trio.disk(node).atRest();
        for (String name : files(node, ".tbl")) {
            int at = new String(disk.bytes(name), StandardCharsets.ISO_8859_1).indexOf(text);
            if (at >= 0) {
                disk.flipBit(name, (long) Byte.SIZE * at);
                return;
            }
        }
        throw new AssertionError("no table has the key");
    }

    /// Shrinks a disk until it has this much space left.
    static void leaveFree(SimDisk disk, long bytes) {
        disk.capacityBytes(disk.atRest().size() + bytes);
    }

    List<String> files(NodeId node, String part) {
        return trio.disk(node).atRest().files().stream()
                .filter(name -> name.contains(part))
                .toList();
    }

    DamageReport report(NodeId node) {
        return trio.node(node).damage();
    }

    void await(NodeId node, DamageReport.State state) {
        try {
            trio.runUntil(() -> report(node).state() == state);
        } catch (AssertionError e) {
            throw new AssertionError(report(node).toString(), e);
        }
    }

    /// Waits until no node knows of damage. Then each must have whole files with so many values,
    /// without the help of the others.
    void assertHeals(int keys) {
        trio.pass(Duration.ofSeconds(1));
        trio.all().forEach(node -> await(node, DamageReport.State.NONE));
        awaitLeader();
        trio.lose(envelope -> envelope.message() instanceof Message.Repair);
        for (NodeId node : trio.all()) {
            trio.catchUp(node, trio.leader());
            trio.store(node).core().scrub().start();
            assertThat(trio.store(node).core().scrub().status().findings()).isEmpty();
            for (int i = 0; i < keys; i++) {
                assertThat(get(node, i)).isEqualTo(value(i));
            }
            assertThat(files(node, "/")).allMatch(name -> name.startsWith("store-") && !name.endsWith("DAMAGE"));
        }
        trio.lose(_ -> false);
    }

    @Override
    public void close() {
        trio.close();
    }
}
