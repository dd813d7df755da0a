package dev.longboat.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.longboat.api.DiffQuery;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.engine.Store;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A user of one prefix sees and takes back changes only as far as they touch that prefix.
final class GuardedChangesTest {
    @AutoClose
    private final Store store = Store.inMemory();

    private final GuardedStore root = new GuardedStore(store, new Principal("root", Rights.ALL));
    private final GuardedStore bob = new GuardedStore(
            store,
            new Principal("bob", GrantedSpans.of(Right.WRITE, Span.prefix("b")).rights()));

    private static long put(GuardedStore by, Note note, String... keys) {
        Transaction puts = Transaction.of().by("forged");
        for (String key : keys) {
            puts = puts.then(Operation.put(key, note.message()));
        }
        return by.noting(note).commit(puts).revision();
    }

    @Test
    void logAndDiff_haveOnlyWhatTheUserMayRead_andTheRealAuthor() {
        put(root, Note.of("secret"), "a");
        long both = put(root, Note.of("both").forPerson("Eva"), "a", "b1", "c");

        assertThat(bob.log(LogQuery.of(KeyRange.all())).entries())
                .extracting(
                        LogEntry::author, LogEntry::onBehalfOf, LogEntry::message, LogEntry::added, LogEntry::changed)
                .containsExactly(tuple("root", "Eva", "both", 1L, 0L));
        assertThat(bob.diff(DiffQuery.ofChange(KeyRange.all(), both)).differences())
                .extracting(it -> it.key().text())
                .containsExactly("b1");
    }

    @Test
    void undo_needsTheRightToTheKeysOfAllRevisionsOfTheChange() {
        long change = put(root, Note.NONE.opening(), "b1");
        put(root, Note.NONE.continuing(change), "secret");
        put(root, Note.of("since"), "secret");

        assertThatThrownBy(() -> bob.undos().run(Undo.of(change)))
                .isInstanceOf(DeniedException.class)
                .hasMessageNotContaining("secret");
        assertThat(bob.undos().run(Undo.of(change).within(KeyRange.prefix("b"))).keys())
                .isOne();
    }

    @Test
    void changeOfAnotherUser_cannotBeContinued_andTheOwnOneIsUndone() {
        long foreign = put(root, Note.NONE.opening(), "b1");
        assertThatThrownBy(() -> put(bob, Note.NONE.continuing(foreign), "b2"))
                .hasMessageContaining("opened no change");

        long own = put(bob, Note.NONE.opening(), "b2");
        put(bob, Note.NONE.continuing(own), "b3");
        assertThat(bob.undos().run(Undo.of(own)).keys()).isEqualTo(2);
    }
}
