package dev.longboat.etcd;

import static dev.longboat.etcd.Requests.delete;
import static dev.longboat.etcd.Requests.op;
import static dev.longboat.etcd.Requests.put;
import static dev.longboat.etcd.Requests.range;
import static dev.longboat.etcd.Requests.shown;
import static dev.longboat.etcd.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.StoreOptions;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.DeleteRangeResponse;
import dev.longboat.etcdproto.TxnResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: a DeleteRange that is too large for a transaction takes one revision, or deletes nothing.
/// Method: a store with short entries, so that few keys are too many.
final class LargeWritesTest {
    private static final int KEYS = 200;

    @AutoClose
    private final OpenEtcd etcd = new OpenEtcd(
            EtcdOptions.DEFAULTS.withAnswerBytesMax(5 << 20),
            StoreOptions.builder().extentBytes(4 << 10).frameBytesMax(16 << 10).build());

    private void fill(int valueBytes) {
        for (int i = 0; i < KEYS; i++) {
            etcd.store.put("k" + (1000 + i) + "-".repeat(100), "v".repeat(valueBytes));
        }
        etcd.store.put("other", "");
    }

    @Test
    void tooLargeForATransaction_takesOneRevision() {
        fill(10);
        long before = etcd.store.revision();

        DeleteRangeResponse deleted =
                etcd.kv.deleteRange(delete("k", "l").setPrevKv(true).build());

        assertThat(deleted.getDeleted()).isEqualTo(KEYS);
        assertThat(deleted.getPrevKvsList())
                .hasSize(KEYS)
                .allMatch(pair -> pair.getValue().size() == 10);
        assertThat(deleted.getHeader().getRevision()).isEqualTo(before + 1);
        assertThat(etcd.store.statistics().keys()).isEqualTo(1);
    }

    @Test
    @Tag("ci")
    void previousValuesThatCannotBeSent_keepTheKeys() {
        fill(30_000);

        assertThatThrownBy(() ->
                        etcd.kv.deleteRange(delete("k", "l").setPrevKv(true).build()))
                .hasMessageStartingWith("RESOURCE_EXHAUSTED: the answer would have");
        assertThat(etcd.store.statistics().keys()).isEqualTo(KEYS + 1);
    }

    @Test
    void largeTxn_comparesReadsAndPuts_atOneRevision() {
        fill(10);
        etcd.store.commit(Transaction.of(new Operation.Grant(7, 60_000)));
        long before = etcd.store.revision();
        Compare exists = Compare.newBuilder()
                .setKey(OpenEtcd.bytes("other"))
                .setVersion(1)
                .build();

        TxnResponse done = etcd.kv.txn(txn(
                        op(range("a", "z").setCountOnly(true)),
                        op(put("other", "2").setPrevKv(true)),
                        op(delete("k", "l").setPrevKv(true)),
                        op(put("a", "1").setLease(7)),
                        op(range("a", "z")))
                .addCompare(exists)
                .build());

        assertThat(done.getSucceeded()).isTrue();
        assertThat(done.getHeader().getRevision()).isEqualTo(before + 1);
        assertThat(done.getResponses(0).getResponseRange().getCount()).isEqualTo(KEYS + 1);
        assertThat(done.getResponses(1).getResponsePut().getPrevKv().getVersion())
                .isEqualTo(1);
        assertThat(done.getResponses(2).getResponseDeleteRange().getDeleted()).isEqualTo(KEYS);
        assertThat(done.getResponses(2).getResponseDeleteRange().getPrevKvsCount())
                .isEqualTo(KEYS);
        var left = done.getResponses(4).getResponseRange().getKvsList();
        assertThat(shown(left)).containsExactly("a=1", "other=2");
        assertThat(left.getFirst().getCreateRevision()).isEqualTo(before + 1);
        assertThat(left.getLast().getVersion()).isEqualTo(2);
        etcd.store.revoke(7);
        assertThat(etcd.store.statistics().keys()).isEqualTo(1);
    }

    @Test
    void largeTxn_readsBetweenItsChanges() {
        fill(10);

        TxnResponse done = etcd.kv.txn(
                txn(op(delete("k", "l")), op(range("a", "z")), op(put("a", ""))).build());

        assertThat(shown(done.getResponses(1).getResponseRange().getKvsList())).containsExactly("other=");
    }

    @Test
    void largeTxnThatBreaksARule_writesNothing() {
        fill(10);

        assertThatThrownBy(() -> etcd.kv.txn(
                        txn(op(delete("k", "l")), op(delete("k1", "z"))).build()))
                .hasMessageContaining("must not overlap");
        assertThat(etcd.store.statistics().keys()).isEqualTo(KEYS + 1);
    }
}
