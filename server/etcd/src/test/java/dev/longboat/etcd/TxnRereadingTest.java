package dev.longboat.etcd;

import static dev.longboat.etcd.Requests.delete;
import static dev.longboat.etcd.Requests.get;
import static dev.longboat.etcd.Requests.op;
import static dev.longboat.etcd.Requests.put;
import static dev.longboat.etcd.Requests.range;
import static dev.longboat.etcd.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.calls.ByteBudget;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.testkit.HangTimeout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: a committed Txn gets its response even if its results find no memory. Method: two servers
/// get the same steps in random orders, and one of them has no budget left.
final class TxnRereadingTest {
    private static final List<RequestOp> STEPS = List.of(
            op(delete("k15", "k25").setPrevKv(true)),
            op(delete("k2", "k3").setPrevKv(true)),
            op(txn(op(delete("k22", "k23")), op(get("k220")))),
            op(put("k120", "new").setPrevKv(true)),
            op(put("k3500", "new")),
            op(range("k", "l")),
            op(range("l", "k")),
            op(range("k21", "k28").setCountOnly(true)),
            op(range("k11", "k36").setSortOrder(RangeRequest.SortOrder.DESCEND).setLimit(100)),
            op(range("k", "l").setSortTarget(RangeRequest.SortTarget.MOD)));

    @AutoClose
    private final OpenEtcd roomy = new OpenEtcd();

    @AutoClose
    private final OpenEtcd starved = new OpenEtcd();

    @Test
    @Tag("ci")
    void overlappingDeletesAndReadsBetweenThem_areAnsweredAsWithMemory() {
        Transaction fill = Transaction.of(IntStream.range(100, 400)
                .mapToObj(i -> Operation.put("k" + i, "old"))
                .toArray(Operation[]::new));
        starved.exhaustBudget();
        ByteBudget budget = starved.resources.budget();
        for (int seed = 0; seed < 20; seed++) {
            roomy.store.commit(fill);
            starved.store.commit(fill);
            List<RequestOp> steps = new ArrayList<>(STEPS);
            Collections.shuffle(steps, new Random(seed));
            TxnRequest request = txn().addAllSuccess(steps).build();

            assertThat(starved.kv.txn(request).getResponsesList())
                    .as("seed %d", seed)
                    .isEqualTo(roomy.kv.txn(request).getResponsesList());
            // The next request needs the connection's own memory.
            await().pollInterval(Duration.ofMillis(1))
                    .atMost(HangTimeout.DURATION)
                    .until(() -> budget.bytesOfConnections() <= budget.bytesMax());
        }
    }
}
