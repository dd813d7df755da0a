package dev.longboat.etcd;

import static dev.longboat.etcd.Requests.assertRefused;
import static dev.longboat.etcd.Requests.delete;
import static dev.longboat.etcd.Requests.get;
import static dev.longboat.etcd.Requests.op;
import static dev.longboat.etcd.Requests.put;
import static dev.longboat.etcd.Requests.range;
import static dev.longboat.etcd.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: nested Txns hold up no other client, and what they may cost together is bounded. Method:
/// calls by gRPC with thousands of operations, and random Txns beside a check of all pairs.
final class NestedTxnTest {
    @AutoClose
    private final OpenEtcd etcd = new OpenEtcd();

    /// Returns a Txn with these operations, in lists of forty.
    private static TxnRequest nested(int count, IntFunction<RequestOp> operation) {
        List<RequestOp> level = IntStream.range(0, count).mapToObj(operation).toList();
        while (level.size() > 40) {
            level = level.stream()
                    .gather(Gatherers.windowFixed(40))
                    .map(part -> op(txn().addAllSuccess(part)))
                    .toList();
        }
        return txn().addAllSuccess(level).build();
    }

    private static RequestOp putOrDelete(int i) {
        return i % 2 == 0 ? op(put("f" + i, "v")) : op(delete("g" + i + "-", "g" + i + "-z"));
    }

    @Test
    void txnWithManySteps_waitsForAReader_whileTheEventLoopServesOthers() throws Exception {
        CompletableFuture<Void> released = new CompletableFuture<>();
        Future<TxnResponse> large;
        try {
            for (int i = 0; i < 2; i++) {
                etcd.resources.readers().executeAlone(released::join);
            }
            large = KVGrpc.newFutureStub(etcd.channel).txn(nested(1000, NestedTxnTest::putOrDelete));
            for (int i = 0; i < 3; i++) {
                var _ = etcd.kv.put(put("other", "v").build());
            }
            assertThat(etcd.store.statistics().keys()).isEqualTo(1);
        } finally {
            released.complete(null);
        }
        assertThat(large.get().getHeader().getRevision()).isEqualTo(5);
    }

    @Test
    @Tag("ci")
    void tensOfThousandsOfPutsAndDeletes_takeOneRevision() {
        etcd.store.put("g1-a", "v");

        TxnResponse response = etcd.kv.txn(nested(58_000, NestedTxnTest::putOrDelete));

        assertThat(response.getHeader().getRevision()).isEqualTo(3);
        assertThat(etcd.store.statistics().keys()).isEqualTo(29_000);
    }

    @Test
    void rangesOfAllLevels_areCountedTogether_butSingleKeysAreNot() {
        assertThat(etcd.kv.txn(nested(1024, _ -> op(range("a", "z")))).getSucceeded())
                .isTrue();
        assertThat(etcd.kv.txn(nested(2000, _ -> op(get("a")))).getSucceeded()).isTrue();
        assertRefused(EtcdError.TOO_MANY_OPERATIONS, () -> etcd.kv.txn(nested(1025, _ -> op(range("a", "z")))));
    }

    @Test
    void duplicates_areThoseThatACheckOfAllPairsFinds() {
        int refused = 0;
        for (int seed = 0; seed < 2000; seed++) {
            TxnRequest txn = txn().addAllSuccess(branch(new Random(seed), 3)).build();
            boolean isRefused = catchThrowable(() -> TxnRules.check(txn, 128)) != null;
            assertThat(isRefused).as("seed %d", seed).isEqualTo(hasDuplicate(txn.getSuccessList()));
            refused += isRefused ? 1 : 0;
        }
        assertThat(refused).isBetween(200, 1800);
    }

    private static List<RequestOp> branch(Random random, int depth) {
        List<RequestOp> branch = new ArrayList<>();
        for (int left = random.nextInt(5); left > 0; left--) {
            int key = 100 + random.nextInt(40);
            branch.add(
                    switch (random.nextInt(depth > 0 ? 4 : 3)) {
                        case 0 -> op(put("k" + key, "v"));
                        case 1, 2 -> op(delete("k" + key, "k" + (key + random.nextInt(-1, 9))));
                        default ->
                            op(txn().addAllSuccess(branch(random, depth - 1)).addAllFailure(branch(random, depth - 1)));
                    });
        }
        return branch;
    }

    private static boolean hasDuplicate(List<RequestOp> branch) {
        for (int i = 0; i < branch.size(); i++) {
            TxnRequest nested = branch.get(i).getRequestTxn();
            if (hasDuplicate(nested.getSuccessList()) || hasDuplicate(nested.getFailureList())) {
                return true;
            }
            for (int j = 0; j < branch.size(); j++) {
                if (i != j && putsAKeyOf(branch.get(i), branch.get(j))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean putsAKeyOf(RequestOp one, RequestOp other) {
        return leaves(one)
                .filter(RequestOp::hasRequestPut)
                .anyMatch(put -> leaves(other).anyMatch(write -> keys(write).overlaps(keys(put))));
    }

    private static KeyRange keys(RequestOp write) {
        return write.hasRequestPut()
                ? KeyRange.only(Key.of(write.getRequestPut().getKey().toByteArray()))
                : TxnTranslation.keys(write.getRequestDeleteRange());
    }

    private static Stream<RequestOp> leaves(RequestOp operation) {
        TxnRequest nested = operation.getRequestTxn();
        return operation.hasRequestTxn()
                ? Stream.concat(nested.getSuccessList().stream(), nested.getFailureList().stream())
                        .flatMap(NestedTxnTest::leaves)
                : Stream.of(operation);
    }
}
