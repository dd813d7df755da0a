package dev.longboat.optimistic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.RangeQuery;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Tests how shared commits meet refusals, unknown outcomes and slow callbacks (OC11, OC12).
final class SharedCommitsTest {
    private final MemoryPort port = new MemoryPort();
    private final StoreMap<Long, Long> map = port.store().map("n/", Codec.LONG, Codec.DECIMAL);
    private final List<Long> calls = new ArrayList<>();

    SharedCommitsTest() {
        LongStream.range(0, 10).forEach(key -> map.set(key, 0L));
    }

    private long increment(long key, long value) {
        calls.add(key);
        return value + 1;
    }

    @Test
    void commitThatIsTooLarge_isSentInParts_withoutAFurtherCallback() {
        port.writesMax = 3;

        map.replaceAll(this::increment);

        assertThat(List.copyOf(map.values())).hasSize(10).containsOnly(1L);
        assertThat(calls).hasSize(10);
    }

    @Test
    void callsOfTheStoreInACallback_shareItsCommit() {
        long before = port.store().revision();

        map.replaceAll((key, value) -> {
            port.store().put("log/" + key, "seen");
            return increment(key, value);
        });

        assertThat(port.store().revision()).isEqualTo(before + 1);
        assertThat(port.store().count(RangeQuery.prefix("log/"))).isEqualTo(10);
        assertThat(calls).hasSize(10);
    }

    @Test
    void callback_seesTheRevisionsOfEarlierChanges_andRunsOnce() {
        TypedStore store = port.store();
        List<Long> revisions = new ArrayList<>();

        map.replaceAll((key, value) -> {
            store.get("last").ifPresent(last -> revisions.add(last.version().revision()));
            assertThat(map.asOf(store.revision()).get(0L)).isEqualTo(key == 0 ? 0 : 1);
            store.put("last", "" + key);
            return increment(key, value);
        });

        assertThat(revisions).hasSize(9).isSorted().doesNotHaveDuplicates();
        assertThat(List.copyOf(map.values())).containsOnly(1L);
        assertThat(calls).hasSize(10);
    }

    @Test
    void unknownOutcome_endsTheCall_andNothingIsRepeated() {
        port.losesNextResponse.set(true);

        assertThatThrownBy(() -> map.replaceAll(this::increment)).hasMessage("no response");

        assertThat(List.copyOf(map.values())).containsOnly(1L);
        assertThat(calls).hasSize(10);
    }

    @Test
    void failedCommit_endsTheCall_evenIfTheCallbackSwallowsIt() {
        port.writesMax = 0;

        assertThatThrownBy(() -> map.keySet().removeIf(key -> {
                    calls.add(key);
                    try {
                        return map.containsKey(0L);
                    } catch (MemoryPort.Failure e) {
                        return false;
                    }
                }))
                .hasMessage("too many writes");

        assertThat(calls).containsExactly(0L, 1L);
    }

    @Test
    void changes_waitForASecondAtMost() {
        List<Boolean> seenByOthers = new ArrayList<>();

        map.keySet().removeIf(key -> {
            seenByOthers.add(CompletableFuture.supplyAsync(() -> map.containsKey(0L), Thread::startVirtualThread)
                    .join());
            port.pausedNanos.addAndGet(Duration.ofMillis(600).toNanos());
            return key == 0;
        });

        assertThat(seenByOthers).startsWith(true, true, true, false);
    }
}
