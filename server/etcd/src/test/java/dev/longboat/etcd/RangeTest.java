package dev.longboat.etcd;

import static dev.longboat.etcd.Requests.assertRefused;
import static dev.longboat.etcd.Requests.get;
import static dev.longboat.etcd.Requests.put;
import static dev.longboat.etcd.Requests.range;
import static dev.longboat.etcd.Requests.shown;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.RetentionRule;
import dev.longboat.engine.StoreOptions;
import dev.longboat.etcdproto.CompactionRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RangeRequest.SortOrder;
import dev.longboat.etcdproto.RangeRequest.SortTarget;
import dev.longboat.etcdproto.RangeResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: Range, RangeStream and Compact answer as etcd does, and an answer is whole or refused
/// (KV1). Method: calls by gRPC.
final class RangeTest {
    private static final int VALUE_BYTES = 200_000;

    @AutoClose
    private final OpenEtcd etcd =
            new OpenEtcd(EtcdOptions.DEFAULTS.withAnswerBytesMax(7 << 20), StoreOptions.defaults());

    private RangeResponse read(RangeRequest.Builder request) {
        return etcd.kv.range(request.build());
    }

    /// Puts `c=1`, `a=3`, `b=2` and `d=0` at the revisions 2 to 5.
    private void putFour() {
        List.of("c=1", "a=3", "b=2", "d=0").forEach(pair -> etcd.store.put(pair.substring(0, 1), pair.substring(2)));
    }

    @Test
    void limitAndBounds_cutThePairs_butNotTheCount() {
        putFour();

        RangeResponse page = read(range("\0", "\0").setLimit(2));
        RangeResponse bounded = read(range("a", "z").setMinModRevision(4).setLimit(2));

        assertThat(shown(page.getKvsList())).containsExactly("a=3", "b=2");
        assertThat(page.getMore()).isTrue();
        assertThat(shown(bounded.getKvsList())).containsExactly("b=2", "d=0");
        assertThat(bounded.getMore()).isFalse();
        assertThat(List.of(page, bounded, read(range("a", "z").setCountOnly(true))))
                .allMatch(response -> response.getCount() == 4);
        assertThat(shown(read(get("a").setKeysOnly(true)).getKvsList())).containsExactly("a=");
        assertThat(read(range("z", "a")).getCount()).isZero();
    }

    @Test
    void sort_comesBeforeTheLimit_ifAnOrderIsNamed() {
        putFour();
        RangeRequest.Builder first = range("a", "z").setLimit(1).setSortTarget(SortTarget.VALUE);

        assertThat(shown(read(first).getKvsList())).containsExactly("b=2");
        assertThat(shown(read(first.setSortOrder(SortOrder.ASCEND)).getKvsList()))
                .containsExactly("d=0");
        assertThat(shown(read(range("a", "d").setSortOrder(SortOrder.DESCEND)).getKvsList()))
                .containsExactly("c=1", "b=2", "a=3");
        assertRefused(EtcdError.INVALID_SORT_OPTION, () -> read(get("a").setSortOrderValue(9)));
    }

    @Test
    void oldRevision_isReadUntilItIsCompacted_underTheCurrentHeader() {
        putFour();
        CompactionRequest toThree =
                CompactionRequest.newBuilder().setRevision(3).build();
        etcd.kv.compact(CompactionRequest.getDefaultInstance());
        etcd.kv.compact(toThree);

        RangeResponse old = read(range("a", "z").setRevision(3));

        assertThat(shown(old.getKvsList())).containsExactly("a=3", "c=1");
        assertThat(old.getHeader().getRevision()).isEqualTo(5);
        assertRefused(EtcdError.COMPACTED, () -> read(get("c").setRevision(2)));
        assertRefused(EtcdError.COMPACTED, () -> etcd.kv.compact(toThree));
        assertRefused(EtcdError.FUTURE_REVISION, () -> read(get("c").setRevision(6)));
        assertRefused(EtcdError.KEY_NOT_PROVIDED, () -> read(get("")));
    }

    @Test
    void revisionThatAPrefixHasForgotten_isCompactedOnlyThere() {
        putFour();
        etcd.store.configureRetentionRules(List.of(RetentionRule.of("a", Duration.ofMinutes(1))));
        etcd.store.trimTo(Key.of("a"), 5);

        assertRefused(EtcdError.COMPACTED, () -> read(get("a").setRevision(3)));
        assertRefused(EtcdError.COMPACTED, () -> read(range("a", "z").setRevision(3)));
        assertRefused(
                EtcdError.COMPACTED, () -> read(range("a", "z").setRevision(3).setCountOnly(true)));
        assertThat(shown(read(range("b", "z").setRevision(3)).getKvsList())).containsExactly("c=1");
    }

    @Test
    void longAnswer_isWhole_orRefused() {
        for (int i = 10; i < 50; i++) {
            etcd.store.put(Key.of("k" + i), filled(i));
        }

        for (SortTarget target : List.of(SortTarget.KEY, SortTarget.MOD)) {
            RangeResponse whole = read(
                    range("k", "l").setLimit(30).setSortOrder(SortOrder.DESCEND).setSortTarget(target));

            assertThat(whole.getKvsCount()).isEqualTo(30);
            assertThat(whole.getMore()).isTrue();
            assertThat(whole.getCount()).isEqualTo(40);
            for (int i = 0; i < 30; i++) {
                assertThat(whole.getKvs(i).getValue()).isEqualTo(ByteString.copyFrom(filled(49 - i)));
            }
        }
        assertThatThrownBy(() -> read(range("k", "l")))
                .hasMessageStartingWith("RESOURCE_EXHAUSTED: the answer would have");
        await().until(etcd.resources.budget()::bytesOfConnections, bytes -> bytes == 0);
    }

    private static byte[] filled(int number) {
        byte[] value = new byte[VALUE_BYTES];
        Arrays.fill(value, (byte) number);
        return value;
    }

    @Test
    void stream_comesInGrowingChunks_thatMergeToTheRange() {
        for (int i = 100; i < 150; i++) {
            etcd.store.put("k" + i, "v" + i);
        }
        RangeRequest.Builder request = range("k", "l").setLimit(45);

        List<RangeResponse> chunks = new ArrayList<>();
        etcd.kv.rangeStream(request.build()).forEachRemaining(chunk -> chunks.add(chunk.getRangeResponse()));

        RangeResponse.Builder merged = RangeResponse.newBuilder();
        chunks.forEach(merged::mergeFrom);
        assertThat(merged.build()).isEqualTo(read(request));
        assertThat(chunks).extracting(RangeResponse::getKvsCount).containsExactly(10, 20, 15);
        assertThat(chunks).extracting(RangeResponse::hasHeader).containsExactly(false, false, true);
        assertThatThrownBy(() -> etcd.kv
                        .rangeStream(request.setMinModRevision(1).build())
                        .next())
                .hasMessage("UNIMPLEMENTED: RangeStream does not support revision filters");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 9000})
    void stream_withAnyLimit_endsWithTheChunkThatReachesIt(int valueBytes) {
        int keys = 70;
        for (int i = 0; i < keys; i++) {
            etcd.store.put("k" + i, "v".repeat(valueBytes));
        }
        for (int limit = 1; limit <= keys; limit++) {
            List<RangeResponse> chunks = new ArrayList<>();
            etcd.kv
                    .rangeStream(range("k", "l").setLimit(limit).build())
                    .forEachRemaining(chunk -> chunks.add(chunk.getRangeResponse()));

            RangeResponse last = chunks.getLast();
            assertThat(last.getKvsCount()).as("limit %d", limit).isPositive();
            assertThat(chunks.stream().mapToInt(RangeResponse::getKvsCount).sum())
                    .isEqualTo(limit);
            assertThat(last.getHeader().getRevision()).isEqualTo(etcd.store.revision());
            assertThat(last.getCount()).isEqualTo(keys);
            assertThat(last.getMore()).isEqualTo(limit < keys);
        }
    }

    @Test
    void calls_areCounted() {
        etcd.kv.put(put("a", "1").build());
        read(get("a"));
        read(range("a", "b"));

        var statistics = etcd.resources.statistics();
        assertThat(List.of(statistics.sets(), statistics.gets(), statistics.ranges()))
                .allMatch(counter -> counter.sum() == 1);
    }
}
