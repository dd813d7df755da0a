package dev.longboat.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.testkit.CallKind;
import dev.longboat.testkit.Fault;
import dev.longboat.testkit.FaultEffect;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A table answers alike with its filters on the heap and without, and they stay within their
/// share.
final class TableFiltersTest {
    /// With these, the rows of many keys go on in another partition, and the index has many levels.
    private static final TableOptions SMALL =
            TableOptions.defaults().withBlockBytes(128).withPartitionBytes(64);

    private final SimDisk disk = new SimDisk();
    private final Random random = new Random(3);
    private final NavigableMap<Rows.Place, Rows.Row> rows = Rows.random(random, 600);

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void oneSearch_findsWhatTheModelHas_inAnyOrderOfKeys(boolean isLoaded, boolean ascends) throws IOException {
        List<Rows.Place> asked = new ArrayList<>(rows.keySet());
        for (int i = 0; i < 2000; i++) {
            asked.add(new Rows.Place(Rows.randomKey(random), random.nextInt(200_000)));
        }
        Collections.shuffle(asked, random);
        if (ascends) {
            asked.sort((one, other) -> Arrays.compareUnsigned(one.key(), other.key()));
        }
        try (BlockCache cache = cache(1 << 20);
                Table table = write(cache);
                TableSearch search = table.search()) {
            table.loadFilters(() -> isLoaded);
            assertThat(table.file().filters() != null).isEqualTo(isLoaded);
            for (Rows.Place place : asked) {
                Rows.Place first = rows.ceilingKey(place);
                Long expected = first != null && Arrays.equals(first.key(), place.key()) ? first.revision() : null;
                long hash = TableSearch.hash(place.key());

                Long found = search.find(place.key(), hash, place.revision(), (revision, _, _, _, _, _) -> revision);

                assertThat(found).isEqualTo(expected);
                assertThat(expected != null && table.surelyLacks(place.key(), hash))
                        .isFalse();
            }
        }
    }

    @Test
    void loadedFilters_denyNearlyAllOtherKeys_andGiveTheirRoomBack() throws IOException {
        try (BlockCache cache = cache(1 << 20)) {
            try (Table table = write(cache)) {
                assertThat(denied(table)).isZero();
                table.loadFilters(() -> true);

                assertThat(denied(table)).isGreaterThan(980);
                assertThat(cache.filters().bytes()).isPositive();
                assertThat(cache.statistics().bytesMax()).isEqualTo(4 << 20);
            }
            assertThat(cache.filters().bytes()).isZero();
        }
    }

    @Test
    void filtersWithoutRoom_areLoadedOnceThereIsSome() throws IOException {
        try (BlockCache cache = cache(1 << 20);
                Table table = write(cache)) {
            HeapShare.Slot<String> other = cache.filters().new Slot<>();
            other.keep("of another table", (1 << 20) - 100);
            table.loadFilters(() -> true);
            assertThat(denied(table)).isZero();

            other.release();
            table.loadFilters(() -> true);
            assertThat(denied(table)).isPositive();
        }
    }

    @Test
    void filtersThatFailToLoad_areNotTriedAgain_andTheTableStillAnswers() throws IOException {
        try (BlockCache cache = cache(1 << 20);
                Table table = write(cache)) {
            disk.plan(Fault.nth(CallKind.READ, 2, FaultEffect.inputOutput()));
            assertThatThrownBy(() -> table.loadFilters(() -> true)).isInstanceOf(IOException.class);
            long calls = disk.calls();

            table.loadFilters(() -> true);

            assertThat(disk.calls()).isEqualTo(calls);
            assertThat(cache.filters().bytes()).isZero();
            assertThat(table.find(rows.lastKey().key(), Long.MAX_VALUE)).isPresent();
        }
    }

    private static int denied(Table table) {
        int denied = 0;
        for (int i = 0; i < 1000; i++) {
            byte[] key = Rows.key("k absent " + i);
            denied += table.surelyLacks(key, TableSearch.hash(key)) ? 1 : 0;
        }
        return denied;
    }

    private static BlockCache cache(long filterBytes) {
        return new BlockCache(4 << 20, filterBytes, new SlabCache(0));
    }

    private Table write(BlockCache cache) throws IOException {
        Rows.write(disk, "t", 1, SMALL, rows.values());
        return Table.open(disk, "t", Rows.STORE, 1, cache);
    }
}
