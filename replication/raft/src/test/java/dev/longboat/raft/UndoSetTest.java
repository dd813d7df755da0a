package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Revisions;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// Shows that a follower has the leader take back several revisions, for a range and with a lease.
final class UndoSetTest {
    @Test
    void undo_atAFollower_takesOneRevisionOnAllNodes() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()))) {
            Store follower = trio.store(trio.followers().getFirst());
            follower.commit(Transaction.of(new Operation.Grant(7, 60_000)));
            follower.commit(Transaction.of(new Operation.Put(Key.of("a"), NewValue.of(new byte[5000]), 7, 0)));
            long first = follower.put("a", "bad").revision();
            follower.put("b", "stays");
            long last = follower.put("a", "worse").revision();

            Undone done = follower.undo(Undo.of(Revisions.between(first, last)).within(KeyRange.prefix("a")));

            assertThat(done).isEqualTo(new Undone(last + 1, last + 1, 1, 0, LeftAlone.NONE));
            assertThat(trio.followers())
                    .allSatisfy(id -> assertThat(trio.store(id)
                                    .get("a")
                                    .orElseThrow()
                                    .value()
                                    .bytes())
                            .hasSize(5000));
            follower.revoke(7);
            assertThat(follower.get("a")).isEmpty();
            assertThat(follower.get("b")).isPresent();
        }
    }
}
