package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Condition.Is;
import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.StoreException.Kind;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.Codec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/// What plain reads and writes do.
abstract class ReadWriteContract extends StoreFixture {
    @Test
    void put_returnsTheVersionThatGetFinds_inEachOfItsForms() {
        String prefix = prefix();
        Key key = Key.of(prefix + "a");
        assertThat(store().get(key)).isEmpty();

        KeyVersion first = store().put(prefix + "a", "één");
        assertThat(store().get(prefix + "a")).contains(new KeyValue(first, Value.of("één")));
        assertThat(store().revision()).isEqualTo(first.revision());
        KeyVersion second = store().put(key, new byte[] {-1, 0});
        assertThat(store().get(key)).contains(new KeyValue(second, Value.of(new byte[] {-1, 0})));
        KeyVersion third = store().put(key, Value.EMPTY);
        assertThat(store().get(key)).contains(new KeyValue(third, Value.EMPTY));
        assertThat(List.of(store().delete(key), store().delete(prefix + "a"))).containsExactly(true, false);
        KeyVersion fourth = store().put(Operation.put(prefix + "a", "4")).written();

        long start = first.revision();
        assertThat(List.of(first, second, third, fourth))
                .extracting(
                        KeyVersion::key,
                        KeyVersion::revision,
                        KeyVersion::createRevision,
                        KeyVersion::version,
                        KeyVersion::ordinal,
                        KeyVersion::valueBytes)
                .containsExactly(
                        tuple(key, start, start, 1L, 1L, 5L),
                        tuple(key, start + 1, start, 2L, 2L, 2L),
                        tuple(key, start + 2, start, 3L, 3L, 0L),
                        tuple(key, start + 4, start + 4, 1L, 4L, 1L));
    }

    @Test
    void view_showsAKeyAsItWas() {
        Key key = Key.of(prefix() + "a");
        KeyVersion first = store().put(key, Value.of("1"));
        KeyVersion second = store().put(key, Value.of("2"));
        store().delete(key);
        store().put(key, Value.of("3"));

        assertThat(Stream.of(
                                View.at(first.revision() - 1),
                                View.at(first.revision()),
                                View.at(second.revision() + 1),
                                View.NEWEST,
                                View.at(second.revision()).ordinalMax(1),
                                View.at(second.revision()).stampMax(first.stampMs()))
                        .map(view -> shown(store().get(key, view))))
                .containsExactly("none", "a=1", "none", "a=3", "a=1", "a=1");
        assertFails(Kind.INVALID, () -> store().get(key, View.at(second.revision() + 1000)));
    }

    @Test
    void range_hasItsOrderLimitAndEnds() {
        String prefix = filled("a", "b", "c", "é");
        RangeQuery all = RangeQuery.prefix(prefix);
        long filled = store().revision();
        store().delete(prefix + "c");

        assertThat(shown(store().prefix(prefix))).isEqualTo("a=1 b=2 é=4");
        assertThat(shown(store().range(all.reversed().limit(2)))).isEqualTo("é=4 b=2");
        assertThat(shown(store().range(all.in(View.at(filled))))).isEqualTo("a=1 b=2 c=3 é=4");
        assertThat(shown(store().range(RangeQuery.between(prefix + "b", prefix + "é"))))
                .isEqualTo("b=2");
        assertThat(shown(store().range(RangeQuery.between(prefix + "b", prefix + "a"))))
                .isEmpty();
        assertThat(Stream.of(all, all.limit(1), all.in(View.at(filled)), RangeQuery.prefix(prefix + "z"))
                        .map(store()::count))
                .containsExactly(3L, 3L, 4L, 0L);
    }

    @Test
    void cursorThatWasClosedHalfway_doesNotLookComplete() {
        RangeCursor cursor = store().prefix(filled("a", "b", "c"));
        assertThat(shown(cursor.next())).isEqualTo("a=1");
        cursor.close();
        assertFails(Kind.CLOSED, cursor::hasNext);
    }

    @Test
    void rangeInTheFuture_isRefusedByTheCallItself() {
        RangeQuery future = RangeQuery.prefix(prefix()).in(View.at(store().revision() + 1_000_000));
        assertFails(Kind.INVALID, () -> store().range(future).close());
    }

    @Test
    void cursor_staysAtItsRevision_andSaysWhetherThereIsMore() {
        String prefix = filled("a", "b");
        for (int limit = 0; limit <= 2; limit++) {
            try (RangeCursor cursor = store().range(RangeQuery.prefix(prefix).limit(limit))) {
                assertThat(cursor.revision()).isEqualTo(store().revision());
                assertThatThrownBy(cursor::more).isInstanceOf(IllegalStateException.class);
                store().put(prefix + "c", "later");
                assertThat(shown(cursor.stream())).isEqualTo(limit == 1 ? "a=1" : "a=1 b=2");
                assertThat(cursor.more()).isEqualTo(limit == 1);
                assertThatThrownBy(cursor::next).isInstanceOf(NoSuchElementException.class);
            }
            store().delete(prefix + "c");
        }
    }

    @Test
    void valueThatWasNotReadAhead_isThatOfItsVersion() {
        String prefix = prefix();
        String text = "x".repeat(50_000);
        long revision = store().put(prefix + "a", text).revision();
        List<Value> values = new ArrayList<>();
        RangeQuery all = RangeQuery.prefix(prefix);
        for (RangeQuery query : List.of(all.withoutValues(), all.valueBytesMax(10))) {
            try (RangeCursor cursor = store().range(query)) {
                values.add(cursor.next().value());
            }
        }
        HistoryPage page = store().history(HistoryQuery.of(prefix + "a").withoutValues());
        values.add(((KeyEvent.Put) page.events().getFirst()).pair().value());
        try (Watch watch =
                store().watch(WatchQuery.prefix(prefix).from(revision).withoutValues())) {
            values.add(((WatchEvent.Put) watch.next(HANG).events().getFirst())
                    .now()
                    .value());
        }
        store().put(prefix + "a", "newer");

        assertThat(values).hasSize(4).allSatisfy(value -> {
            assertThat(value.size()).isEqualTo(text.length());
            assertThat(value.text()).isEqualTo(text);
            assertThat(value).isEqualTo(Value.of(text)).hasSameHashCodeAs(Value.of(text));
        });
    }

    @Test
    void valueLongerThanAMessage_isPutAndReadInEveryWay() throws IOException {
        String prefix = prefix();
        Key key = Key.of(prefix + "a");
        byte[] film = new byte[(8 << 20) + 3];
        new SplittableRandom(1).nextBytes(film);

        assertThat(store().put(key, film).valueBytes()).isEqualTo(film.length);

        assertThat(Arrays.mismatch(store().get(key).orElseThrow().value().bytes(), film))
                .isEqualTo(-1);
        try (RangeCursor cursor = store().prefix(prefix);
                InputStream stream = cursor.next().value().open()) {
            assertThat(Arrays.mismatch(stream.readAllBytes(), film)).isEqualTo(-1);
        }
    }

    @Test
    void stream_isStoredWholeOrNotAtAll() throws IOException {
        Key key = Key.of(prefix() + "a");
        byte[] film = new byte[(1 << 20) + 3];
        new SplittableRandom(2).nextBytes(film);
        InputStream closed = InputStream.nullInputStream();
        closed.close();
        ByteArrayOutputStream sink = new ByteArrayOutputStream();

        assertThatThrownBy(
                        () -> store().putStream(key, new SequenceInputStream(new ByteArrayInputStream(film), closed)))
                .isInstanceOf(IOException.class);
        assertThat(store().getStream(key, View.NEWEST, sink)).isEmpty();
        KeyVersion full = store().putStream(key, new ByteArrayInputStream(film));
        KeyVersion empty = store().putStream(key, InputStream.nullInputStream());

        assertThat(store().getStream(key, View.NEWEST, sink)).contains(empty);
        assertThat(sink.size()).isZero();
        assertThat(store().getStream(key, View.at(full.revision()), sink)).contains(full);
        assertThat(Arrays.mismatch(sink.toByteArray(), film)).isEqualTo(-1);
        OutputStream broken = OutputStream.nullOutputStream();
        broken.close();
        assertThatThrownBy(() -> store().getStream(key, View.at(full.revision()), broken))
                .isInstanceOf(IOException.class);
    }

    @Test
    void putAll_takesOneRevision_andNoKeyTwice() {
        String prefix = prefix();
        List<Operation.Put> puts = IntStream.range(0, 300)
                .mapToObj(i -> Operation.put(prefix + i, ""))
                .toList();

        assertFails(Kind.INVALID, () -> store().putAll(List.of(puts.get(0), puts.get(1), puts.get(0))));
        assertThat(contents(prefix)).isEmpty();
        Commit commit = store().putAll(puts);

        assertThat(commit.changed()).isTrue();
        assertThat(store().prefix(prefix).stream().map(pair -> pair.version().revision()))
                .hasSize(300)
                .containsOnly(commit.revision());
        assertThat(store().putAll(List.of()).changed()).isFalse();
    }

    @Test
    void sweep_deletesTrimsOrPurges_onlyItsRange() {
        String prefix = filled("a", "b", "c", "z");
        KeyRange keys = KeyRange.between(prefix + "a", prefix + "z");
        long second = store().put(prefix + "a", "second").revision();
        store().put(prefix + "a", "third");
        IntSupplier events =
                () -> store().history(HistoryQuery.of(prefix + "a")).events().size();

        assertThat(store().sweep(keys, new Sweep.Before(second))).isOne();
        assertThat(events.getAsInt()).isEqualTo(2);
        assertThat(store().sweep(keys, new Sweep.Keep(1))).isOne();
        assertThat(events.getAsInt()).isOne();
        assertThat(store().sweep(keys, new Sweep.Delete())).isEqualTo(3);
        assertThat(events.getAsInt()).isEqualTo(2);
        assertThat(store().sweep(keys, new Sweep.Purge())).isEqualTo(3);
        assertThat(events.getAsInt()).isZero();
        assertThat(contents(prefix)).isEqualTo("z=4");
    }

    @Test
    void rangeWithAnEmptyEnd_isRefused_becauseItCouldMeanNoneOrAll() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> store().sweep(KeyRange.between("m", ""), new Sweep.Delete()));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> store().sweep(KeyRange.between(new byte[] {'m'}, new byte[0]), new Sweep.Delete()));

        store().put("~last", "1");
        assertThat(store().count(RangeQuery.between("~", ""))).isOne();
        assertThat(store().takeFirst(KeyRange.from("~")).map(KeyValue::key)).contains(Key.of("~last"));
    }

    @Test
    void halfOfASurrogatePair_isRefusedWhereverTextIsTaken() {
        String prefix = prefix();
        String half = prefix + "\uD83D";
        store().put(prefix + "?", "1");

        assertThat(List.<ThrowingCallable>of(
                        () -> store().put(half, ""),
                        () -> store().put(prefix + "a", half),
                        () -> store().put(prefix + "a", half, HOUR),
                        () -> store().putIfAbsent(prefix + "a", half),
                        () -> store().update(prefix + "a", _ -> half),
                        () -> store().transact(tx -> tx.put(half, "")),
                        () -> store().get(half),
                        () -> store().delete(half),
                        () -> store().increment(half),
                        () -> store().renew(half),
                        () -> store().takeFirst(half),
                        () -> store().takeFirst(half, Duration.ZERO),
                        () -> store().prefix(half),
                        () -> store().count(RangeQuery.between(prefix, half)),
                        () -> store().history(HistoryQuery.of(half)),
                        () -> store().watch(WatchQuery.prefix(half)),
                        () -> store().commit(Transaction.when(
                                Condition.on(prefix + "?").text(Is.EQUAL, half))),
                        () -> store().map(half + "/", Codec.TEXT, Codec.TEXT),
                        () -> store().queue(half, Codec.TEXT),
                        () -> store().tryLock(half, Duration.ZERO)))
                .allSatisfy(call -> assertThatIllegalArgumentException().isThrownBy(call));

        assertThat(contents(prefix)).isEqualTo("?=1");
    }

    @Test
    void bytesThatAreNoText_areNeverReadAsText() {
        String prefix = prefix();
        byte[] latin = {(byte) 0xE9};
        Key binary = Key.of((prefix + "é").getBytes(ISO_8859_1));
        store().put(Key.of(prefix + "a"), latin);

        assertThatIllegalArgumentException()
                .isThrownBy(store().get(prefix + "a").orElseThrow().value()::text);
        assertThatIllegalArgumentException().isThrownBy(() -> store().update(prefix + "a", Optional::orElseThrow));
        assertThat(store().get(prefix + "a").orElseThrow().value().bytes()).isEqualTo(latin);
        assertThat(store().increment(binary, 2)).isEqualTo(2);
        assertThatIllegalArgumentException()
                .isThrownBy(store().get(binary).orElseThrow().key()::text);
    }

    @Test
    void keyOfAWrongLength_isInvalid() {
        assertFails(Kind.INVALID, () -> store().put("", "v"));
        assertFails(Kind.INVALID, () -> store().get("k".repeat(Key.BYTES_MAX + 1)));
    }
}
