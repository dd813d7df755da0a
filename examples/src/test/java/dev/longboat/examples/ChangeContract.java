package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Lifetime;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.Revisions;
import dev.longboat.api.StoreException.Kind;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.concurrent.ChangeScope;
import dev.longboat.concurrent.StoreMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Changes with their messages, logs and diffs, and how they are taken back.
abstract class ChangeContract extends MapCacheContract {
    @Test
    void change_joinsTheWritesOfItsThread_underOneNumberAndMessage() {
        String prefix = filled("a", "b");
        StoreMap<String, String> map = texts(prefix);
        ChangeScope change = store().change(Note.of("tidies up").forPerson("Ada"));
        try (change) {
            assertThat(change.number()).isZero();
            store().put(prefix + "c", "3");
            elsewhere(() -> store().put(prefix + "other", "4")).join();
            store().atomically(() -> map.replace("a", "5"));
            map.remove("b");
        }

        assertThat(told(map.log())).containsExactly("+1 ~0 -0", "tidies up Ada +1 ~1 -1", "+2 ~0 -0");
        assertThat(told(map.log("b"))).containsExactly("tidies up Ada +0 ~0 -1", "+1 ~0 -0");
        assertThat(told(map.from("c").log())).containsExactly("+1 ~0 -0", "tidies up Ada +1 ~0 -0");
        assertThat(map.from("c").log("b")).isEmpty();
        LogEntry entry = map.log("a").findFirst().orElseThrow();
        assertThat(entry.change()).isEqualTo(change.number());
        assertThat(differences(map.diff(entry))).containsExactly("a: 1 to 5", "b: 2 to -", "c: - to 3");

        Undone undone = store().undo(change.number());
        assertThat(contents(prefix)).isEqualTo("a=1 b=2 other=4");
        LogEntry undo = map.log().findFirst().orElseThrow();
        assertThat(undo.change()).isEqualTo(undone.change());
        assertThat(undo.undoes().orElseThrow().first()).isEqualTo(change.number());
    }

    @Test
    void changeLogAndDiff_areRefusedInsideATransaction() {
        StoreMap<String, String> map = texts(filled("a"));
        rolledBack(() -> {
            assertThatIllegalStateException().isThrownBy(() -> store().change("why"));
            assertThatIllegalStateException().isThrownBy(map::log);
            assertThatIllegalStateException().isThrownBy(() -> map.diff(1, 2));
        });
    }

    @Test
    void log_comesInPages_andEndsAtItsView() {
        String prefix = prefix();
        StoreMap<String, String> map = texts(prefix);
        List<Long> changes = LongStream.range(0, 105)
                .mapToObj(n -> store().put(prefix + n % 3, "" + n).revision())
                .toList()
                .reversed();

        LogPage page = store().log(LogQuery.prefix(prefix).limit(2));
        assertThat(page.entries()).map(LogEntry::change).isEqualTo(changes.subList(0, 2));
        assertThat(store().log(page.next().orElseThrow()).entries())
                .map(LogEntry::change)
                .isEqualTo(changes.subList(2, 4));
        assertThat(map.log().map(LogEntry::change)).isEqualTo(changes);
        assertThat(map.asOf(changes.get(1) - 1).log().map(LogEntry::change)).isEqualTo(changes.subList(2, 105));
    }

    @Test
    void diff_hasTheNetResult_overManyPages() {
        String prefix = prefix();
        long empty = store().revision();
        StoreMap<Long, Long> map = numbers(prefix, 1100);
        long before = map.revision();
        map.putAll(Map.of(1L, 11L, 2L, 12L, 2000L, 0L, 2001L, 0L));
        map.set(2L, 2L);
        map.keySet().removeAll(List.of(3L, 2001L));
        long after = map.revision();
        map.set(4L, 14L);

        assertThat(differences(map.diff(before, after))).containsExactly("1: 1 to 11", "3: 3 to -", "2000: - to 0");
        assertThat(differences(map.from(2L).below(9L).diff(before, after))).containsExactly("3: 3 to -");
        assertThat(map.from(9L).below(2L).diff(before, after)).isEmpty();
        assertThat(map.diff(empty, before).map(StoreMap.Difference::key))
                .isEqualTo(LongStream.range(0, 1100).boxed().toList());
        assertThatIllegalArgumentException().isThrownBy(() -> map.diff(before, 0));

        DiffPage page = store().diff(
                        DiffQuery.between(KeyRange.prefix(prefix), before, 0).limit(3));
        map.set(5L, 15L);
        assertThat(store().diff(page.next().orElseThrow()).differences())
                .singleElement()
                .satisfies(added -> assertThat(added.key().text()).endsWith("2000"));
    }

    @Test
    void eraseMessage_keepsTheChange_andItsUndo() {
        String prefix = prefix();
        ChangeScope change = store().change("the password is 123");
        try (change) {
            store().put(prefix + "a", "1");
            store().put(prefix + "b", "2");
        }

        assertThat(store().eraseMessage(change.number())).isTrue();
        assertThat(store().eraseMessage(change.number())).isFalse();
        assertThat(told(texts(prefix).log())).containsExactly("+2 ~0 -0");
        assertThat(store().undo(change.number()).keys()).isEqualTo(2);
    }

    @Test
    void undoOfATransfer_isWholeOrRefused_unlessItSkipsConflicts() {
        String prefix = prefix();
        texts(prefix).putAll(Map.of("ada", "100", "bob", "0"));
        long transfer = store().transactAndReport(
                        tx -> tx.increment(prefix + "ada", -30) + tx.increment(prefix + "bob", 30))
                .revision();
        store().increment(prefix + "bob");

        assertFails(Kind.CONFLICT, () -> store().undo(transfer));
        assertThatThrownBy(() -> store().undo(transfer)).hasMessageContaining(prefix + "bob");
        assertThat(contents(prefix)).isEqualTo("ada=70 bob=31");

        Undone half = store().undo(Undo.of(transfer).skippingConflicts());
        assertThat(half.leftKeys()).map(StoreFixture::name).containsExactly("bob");
        assertThat(contents(prefix)).isEqualTo("ada=100 bob=31");
    }

    @Test
    void undo_stepsBack_andForthAgain() {
        String prefix = prefix();
        List<Long> puts = Stream.of("1", "2", "3")
                .map(value -> store().put(prefix + "a", value).revision())
                .toList();
        List<Long> undos = new ArrayList<>();
        List<String> seen = new ArrayList<>();
        for (long put : puts.reversed()) {
            undos.addFirst(store().undo(put).change());
            seen.add(contents(prefix));
        }
        for (long undo : undos) {
            store().undo(undo);
            seen.add(contents(prefix));
        }
        assertThat(seen).containsExactly("a=2", "a=1", "", "a=1", "a=2", "a=3");
    }

    @Test
    void keyWithATimeToLive_returnsWithItsDeadline_butNoKeyOfAGrantedLease() {
        String prefix = filled("lasting");
        StoreMap<String, String> map = texts(prefix);
        map.set("session", "2", HOUR);
        store().put(Operation.put(prefix + "claim", "3")
                .living(Lifetime.ofLease(store().grant(HOUR).id())));
        Duration left = map.ttl("session").orElseThrow();
        long before = map.revision();
        map.clear();

        Undone undone = store().undo(Undo.of(Revisions.of(map.revision())), _ -> {});
        assertThat(contents(prefix)).isEqualTo("lasting=1 session=2");
        assertThat(undone.leftAlone().leased()).isOne();
        assertThat(map.ttl("session").orElseThrow()).isBetween(left.minus(HANG), left.plusSeconds(1));

        map.clear();
        Reverted reverted = store().revert(Revert.to(KeyRange.prefix(prefix), before), _ -> {});
        assertThat(contents(prefix)).isEqualTo("lasting=1 session=2");
        assertThat(reverted.leftAlone().leased()).isOne();
        assertThat(map.ttl("session").orElseThrow()).isBetween(left.minus(HANG), left.plusSeconds(1));
        assertThat(map.log().findFirst().orElseThrow().revertsTo()).isEqualTo(before);
    }

    @Test
    void keyWhoseTimeHasRunOut_isNoConflict() {
        String prefix = filled("a");
        StoreMap<String, String> map = texts(prefix);
        long change = store().transactAndReport(
                        tx -> tx.put(prefix + "a", "2").put(prefix + "b", "", Duration.ofMillis(1)))
                .revision();
        until(() -> !map.containsKey("b"));

        assertThat(store().undo(change).keys()).isOne();
        assertThat(contents(prefix)).isEqualTo("a=1");
    }

    @Test
    void bulkCallOfAMap_isOneChange() {
        int count = 1100;
        StoreMap<Long, Long> map = numbers(prefix(), count);
        Map<Long, Long> before = Map.copyOf(map);
        Map<Long, Long> others = before.keySet().stream().collect(Collectors.toMap(n -> n, n -> -1 - n));
        List<Consumer<StoreMap<Long, Long>>> calls = List.of(
                all -> all.putAll(others),
                StoreMap::clear,
                all -> all.values().removeIf(_ -> true),
                all -> all.keySet().removeIf(_ -> true),
                all -> all.replaceAll((key, _) -> others.get(key)));
        for (Consumer<StoreMap<Long, Long>> call : calls) {
            long began = map.revision();
            call.accept(map);

            List<LogEntry> log =
                    map.log().takeWhile(entry -> entry.change() > began).toList();
            assertThat(log).hasSize(1);
            assertThat(log.getFirst().revision())
                    .as("it has taken several")
                    .isGreaterThan(log.getFirst().change());
            assertThat(log.getFirst().changed() + log.getFirst().deleted()).isEqualTo(count);
            assertThat(store().undo(log.getFirst().change()).keys()).isEqualTo(count);
            assertThat(Map.copyOf(map)).isEqualTo(before);
        }
    }

    private static Stream<String> told(Stream<LogEntry> log) {
        return log.map(entry -> "%s %s +%d ~%d -%d"
                .formatted(entry.message(), entry.onBehalfOf(), entry.added(), entry.changed(), entry.deleted())
                .strip());
    }

    private static <K, V> Stream<String> differences(Stream<StoreMap.Difference<K, V>> diff) {
        return diff.map(
                each -> each.key() + ": " + each.before().map(String::valueOf).orElse("-") + " to "
                        + each.after().map(String::valueOf).orElse("-"));
    }
}
