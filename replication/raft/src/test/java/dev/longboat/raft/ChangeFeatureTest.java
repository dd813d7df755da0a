package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.longboat.api.KeyRange;
import dev.longboat.api.LeftKey;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.Revert;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.concurrent.ChangeScope;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Features;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Shows that a cluster keeps the notes of changes once all nodes can, and undoes whole before.
final class ChangeFeatureTest {
    private final Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()));

    ChangeFeatureTest() throws IOException {}

    @AfterEach
    void close() {
        trio.close();
    }

    private Store follower() {
        return trio.store(trio.followers().getFirst());
    }

    @Test
    void beforeAllNodesHaveTheFeature_messagesAreRefused_andAnUndoIsWhole() {
        Store store = follower();
        Transaction both = Transaction.of(Operation.put("a", "1"), Operation.put("b", "1"));
        assertThatThrownBy(() -> store.commit(both.noting(Note.of("why")))).hasMessageContaining("every node");
        long first = store.commit(both.noting(Note.NONE.opening())).revision();
        long second = store.put("b", "2").revision();

        assertThatThrownBy(() -> store.undo(first)).hasMessageEndingWith("b was changed at revision " + second);
        store.undo(second);
        assertThat(store.undo(first).keys()).isEqualTo(2);
        assertThat(store.revert(Revert.to(KeyRange.all(), second)).created()).isEqualTo(2);
        assertThat(trio.node(trio.leader()).featuresInUse().containsAll(Features.NOTES))
                .isFalse();
    }

    @Test
    void changeAtAFollower_keepsItsNoteOnEveryNode_andIsUndoneUnderAnotherLeader() throws IOException {
        trio.announceFeatures();
        Store store = follower();
        store.put("session", "ada", Duration.ofDays(1));
        long number;
        try (ChangeScope change = store.change(Note.of("tidies up").forPerson("Eva"))) {
            store.delete("session");
            store.put("b", "1");
            number = change.number();
        }
        store.commit(Transaction.of(Operation.put("b", "2")).by("bob"));
        NodeId next = trio.followers().getLast();
        trio.await(trio.node(trio.leader()).reform(new Reform.HandOver(next)));
        trio.runUntil(() -> trio.leads(next));

        Undone done;
        try (ChangeScope _ = follower().change("by mistake")) {
            done = follower().undo(Undo.of(number).skippingConflicts());
        }
        trio.restartAll(Duration.ofHours(1));

        assertThat(done.leftAlone().named()).extracting(LeftKey::author).containsExactly("bob");
        assertThat(trio.all()).allSatisfy(id -> {
            assertThat(trio.store(id).log(LogQuery.prefix("session").limit(2)).entries())
                    .extracting(LogEntry::change, LogEntry::message, LogEntry::onBehalfOf)
                    .containsExactly(tuple(done.change(), "by mistake", ""), tuple(number, "tidies up", "Eva"));
            assertThat(trio.store(id).get("session")).isPresent();
        });
        trio.restartAll(Duration.ofDays(1));
        assertThat(trio.store(trio.all().getFirst()).get("session")).isEmpty();
    }
}
