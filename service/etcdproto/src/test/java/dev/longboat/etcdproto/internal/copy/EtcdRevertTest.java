package dev.longboat.etcdproto.internal.copy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import dev.longboat.etcdproto.internal.copy.EtcdRevert.Candidate;
import dev.longboat.etcdproto.internal.copy.EtcdRevert.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// A plan meets an etcd in memory that loses answers, or has another writer.
final class EtcdRevertTest {
    private static final ByteString OLD = ByteString.copyFromUtf8("old");
    private static final ByteString THEIRS = ByteString.copyFromUtf8("theirs");

    private final Map<ByteString, KeyValue> etcd = new HashMap<>();
    private long revision = 1;
    private int conflicts;

    private TxnResponse apply(TxnRequest request) {
        boolean holds = request.getCompareList().stream()
                .allMatch(it -> etcd.getOrDefault(it.getKey(), KeyValue.getDefaultInstance())
                                .getModRevision()
                        == it.getModRevision());
        conflicts += holds ? 0 : 1;
        TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(holds);
        for (RequestOp operation : holds ? request.getSuccessList() : List.<RequestOp>of()) {
            if (operation.hasRequestPut()) {
                put(
                        operation.getRequestPut().getKey(),
                        operation.getRequestPut().getValue());
            } else if (operation.hasRequestDeleteRange()) {
                etcd.remove(operation.getRequestDeleteRange().getKey());
            } else {
                Optional.ofNullable(etcd.get(operation.getRequestRange().getKey()))
                        .ifPresent(response.addResponsesBuilder().getResponseRangeBuilder()::addKvs);
            }
        }
        return response.build();
    }

    private void put(ByteString key, ByteString value) {
        etcd.put(
                key,
                KeyValue.newBuilder()
                        .setKey(key)
                        .setValue(value)
                        .setModRevision(++revision)
                        .build());
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("/k/" + number);
    }

    /// Plans to delete the first of 200 keys, and to create the others.
    private EtcdRevert planned(Kind kind, Function<TxnRequest, TxnResponse> calls) {
        put(key(0), OLD);
        CopyHistory backup = new CopyHistory(
                new CopiedKeys(ByteString.EMPTY),
                (key, at) -> Optional.of(new StoredKey(key, at, at, 1, 0, 0, OLD.size(), OLD))
                        .filter(_ -> !key.startsWith(Sides.STATE)),
                new StandIns(List.of(), List.of(), (_, _) -> List.of()));
        EtcdRevert revert = new EtcdRevert(
                new EtcdEditor(calls), backup, new Checkpoint(Checkpoint.Stage.FOLLOWING, revision, 0, 1, 1, 1), kind);
        revert.plan(
                IntStream.range(0, 200)
                        .mapToObj(i -> new Candidate(key(i), i == 0, i == 0 ? 0 : 5))
                        .toList(),
                5);
        return revert;
    }

    @Test
    void transaction_thatIsSentAgainAfterALostAnswer_countsAsWritten() {
        EtcdRevert revert = planned(Kind.WHOLE_UNDO, request -> {
            var _ = apply(request);
            return apply(request);
        });

        revert.write();

        assertThat(revert.left()).isEmpty();
        assertThat(revert.written()).hasSize(200);
        assertThat(etcd).hasSize(199).doesNotContainKey(key(0));
    }

    @Test
    void wholeUndo_writesNothing_ifItsLastKeyHasChangedSinceThePlan() {
        EtcdRevert revert = planned(Kind.WHOLE_UNDO, this::apply);
        put(key(199), THEIRS);

        revert.write();

        assertThat(revert.isStopped()).isTrue();
        assertThat(revert.left()).containsOnlyKeys(key(199));
        assertThat(etcd).containsOnlyKeys(key(0), key(199));
    }

    @Test
    void wholeUndo_stopsAtALaterConflict() {
        EtcdRevert revert = planned(Kind.WHOLE_UNDO, request -> {
            if (etcd.containsKey(key(1)) && !etcd.containsKey(key(150))) {
                put(key(150), THEIRS);
            }
            return apply(request);
        });

        revert.write();

        assertThat(revert.isStopped()).isTrue();
        assertThat(revert.written()).hasSize(128);
        assertThat(etcd).hasSize(128).doesNotContainKeys(key(128), key(199));
    }

    @Test
    void keysThatOthersHaveBroughtBack_areNoConflict() {
        EtcdRevert revert = planned(Kind.WHOLE_UNDO, this::apply);
        etcd.remove(key(0));
        put(key(199), OLD);

        revert.write();

        assertThat(revert.left()).isEmpty();
        assertThat(etcd).hasSize(199);
    }

    @Test
    void keysOfAnotherWriter_areLeftAlone_atTheCostOfOneConflictForEachTransaction() {
        EtcdRevert revert = planned(Kind.UNDO_SKIPPING_CONFLICTS, this::apply);
        IntStream.range(0, 50).forEach(i -> put(key(4 * i), THEIRS));

        revert.write();

        assertThat(revert.left()).hasSize(50);
        assertThat(revert.written()).hasSize(150);
        assertThat(etcd.values()).filteredOn(it -> it.getValue().equals(THEIRS)).hasSize(50);
        assertThat(conflicts).isEqualTo(2);
    }
}
