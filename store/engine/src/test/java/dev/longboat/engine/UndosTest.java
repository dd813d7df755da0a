package dev.longboat.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Revisions;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Several revisions are taken back together, and so are edits of keys with leases (E23).
final class UndosTest {
    private final SimClock clock = new SimClock(1000);
    private final StorePorts ports = new StorePorts(new SimDisk(), clock, new SimRandomness(7), false);

    @AutoClose
    private Store store = Store.open(ports, StoreOptions.tiny());

    private record Write(long revision, String key, Optional<String> before) {}

    private Optional<String> value(String key) {
        return store.get(key).map(pair -> new String(pair.value().bytes(), UTF_8));
    }

    private long put(String value, long lease, long ttlMillis) {
        return store.commit(Transaction.of(
                        new Operation.Put(Key.of("k"), NewValue.of(value.getBytes(UTF_8)), lease, ttlMillis)))
                .revision();
    }

    private Undone undo(long... revisions) {
        return store.undo(Undo.of(Revisions.of(revisions)));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void randomRevisions_bringBackExactlyTheKeysThatNobodyElseChanged(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 30; round++) {
            List<Write> writes =
                    IntStream.range(0, 12).mapToObj(_ -> write(random)).toList();
            long first = writes.getFirst().revision();
            Revisions chosen = new Revisions(LongStream.of(first, first + 4, first + 8)
                    .mapToObj(start -> new Revisions.Span(start + random.nextInt(2), start + 2 + random.nextInt(2)))
                    .toList());
            Map<String, Optional<String>> expected = new TreeMap<>();
            List<Key> left = new ArrayList<>();
            Predicate<Write> isChosen = write -> chosen.spans().stream()
                    .anyMatch(span -> span.first() <= write.revision() && write.revision() <= span.last());
            for (String key : List.of("0", "1", "2", "3")) {
                List<Write> since = writes.stream()
                        .filter(write -> write.key().equals(key))
                        .dropWhile(isChosen.negate())
                        .toList();
                boolean isOurs = since.stream().allMatch(isChosen);
                expected.put(key, isOurs && !since.isEmpty() ? since.getFirst().before() : value(key));
                if (!isOurs && !since.getFirst().before().equals(value(key))) {
                    left.add(Key.of(key));
                }
            }
            long before = store.revision();

            Undone foreseen = store.foreseeUndo(Undo.of(chosen), (_, _) -> {});
            if (!left.isEmpty()) {
                assertThatThrownBy(() -> store.undo(Undo.of(chosen))).hasMessageContaining("conflict: " + left.size());
            }
            Undone done = store.undo(Undo.of(chosen).skippingConflicts());

            expected.forEach((key, value) -> assertThat(value(key)).isEqualTo(value));
            assertThat(done.leftKeys()).isEqualTo(left).isEqualTo(foreseen.leftKeys());
            assertThat(done.keys()).isEqualTo(foreseen.keys());
            assertThat(store.revision()).isEqualTo(before + Math.min(1, done.keys()));
            assertThat(store.undo(Undo.of(chosen).skippingConflicts()).leftKeys())
                    .isEqualTo(left);
        }
    }

    private Write write(Random random) {
        String key = Integer.toString(random.nextInt(4));
        Optional<String> before = value(key);
        Operation change = before.isPresent() && random.nextInt(3) == 0
                ? Operation.delete(key)
                : Operation.put(key, "v" + store.revision());
        return new Write(store.commit(Transaction.of(change)).revision(), key, before);
    }

    @Test
    @Tag("ci")
    void keysThatFitNoRevision_comeBackInBatches() {
        for (int i = 0; i < 600; i++) {
            store.put("k".repeat(8000) + i, "new");
        }
        long last = store.revision();

        Undone done = store.undo(Undo.of(Revisions.between(2, last)));

        assertThat(done.keys()).isEqualTo(600);
        assertThat(done.revision()).isGreaterThan(last + 1);
        assertThat(store.statistics().keys()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 7, 8})
    void edit_whileTheLeaseLives_isUndone_andTheKeyEndsWithThatLease(long leaseOfEdit) {
        store.commit(Transaction.of(new Operation.Grant(7, 60_000), new Operation.Grant(8, 60_000)));
        put("good", 7, 0);

        assertThat(undo(put("bad", leaseOfEdit, 0)).keys()).isEqualTo(1);

        store.close();
        store = Store.open(ports, StoreOptions.tiny());
        store.revoke(8);
        assertThat(value("k")).contains("good");
        store.revoke(7);
        assertThat(value("k")).isEmpty();
    }

    @Test
    void edit_withANewTimeToLive_isUndoneUnderTheOldOne() {
        put("good", 7, 60_000);

        undo(put("bad", 8, 60_000));

        assertThat(value("k")).contains("good");
        assertThat(store.lease(8)).isEmpty();
        store.revoke(7);
        assertThat(value("k")).isEmpty();
    }

    @Test
    void valueWhoseDeadlineHasPassed_doesNotComeBack_underTheTimeOfItsSuccessor() {
        put("old code", 7, 2000);
        long edit = put("new code", 8, 3_600_000);
        clock.advance(Duration.ofSeconds(3));

        assertThat(undo(edit).left()).isOne();
        assertThat(value("k")).contains("new code");
    }

    @Test
    void lockThatWasReleased_doesNotComeBack() {
        store.commit(Transaction.of(new Operation.Grant(7, 60_000)));
        long taken = put("ada", 7, 0);
        store.delete("k");

        assertThat(undo(taken + 1).left()).isEqualTo(1);
        assertThat(undo(taken + 1, put("eva", 8, 60_000)).left()).isEqualTo(1);
        assertThat(value("k")).contains("eva");
    }

    @Test
    void revisions_thatAreMalformedOrUnreadable_changeNothing() {
        long last = put("one", 0, 0);
        for (String text : List.of("", "x", "3-2", "2,2", "0", "1-2", "2-99")) {
            assertThatThrownBy(() -> store.undo(Undo.of(Revisions.parse(text))))
                    .isInstanceOfAny(InvalidRequestException.class, RevisionException.class);
        }
        assertThat(store.revision()).isEqualTo(last);
    }
}
