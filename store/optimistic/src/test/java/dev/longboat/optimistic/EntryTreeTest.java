package dev.longboat.optimistic;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// The tree of a cache against a `TreeMap` (OC13).
final class EntryTreeTest {
    @Test
    void randomChanges_matchASortedMap_andLeaveEarlierTreesAlone() {
        Random random = new Random(1);
        NavigableMap<Integer, Integer> model = new TreeMap<>();
        EntryTree<Integer> tree = new EntryTree<>();
        for (int step = 0; step < 2000; step++) {
            EntryTree<Integer> before = tree;
            List<Integer> earlier = List.copyOf(model.values());
            int number = random.nextInt(300);
            Integer item = random.nextInt(5) < 2 ? null : step;
            model.compute(number, (key, old) -> item);
            tree = tree.with(key(number), item);

            assertThat(tree.get(key(number))).isEqualTo(item);
            assertThat(tree.size()).isEqualTo(model.size());
            assertThat(before.iterator(false)).toIterable().isEqualTo(earlier);
        }
        assertThat(tree.iterator(true))
                .toIterable()
                .isEqualTo(List.copyOf(model.reversed().values()));
    }

    /// A tree that is not balanced would overflow the stack.
    @Test
    void sortedKeys_keepTheTreeShallow() {
        for (int sign : new int[] {1, -1}) {
            EntryTree<Integer> tree = new EntryTree<>();
            for (int i = 1; i <= 50_000; i++) {
                tree = tree.with(key(sign * i), i);
            }
            assertThat(tree.size()).isEqualTo(50_000);
        }
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }
}
