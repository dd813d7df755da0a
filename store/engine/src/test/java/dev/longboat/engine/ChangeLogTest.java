package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.manifest.ManifestState;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The log and the diff of a folder, and how long the notes of changes last.
final class ChangeLogTest {
    private static final KeyRange FOLDER = KeyRange.prefix("f/");
    private static final String LONGEST = "ñ".repeat(Note.MESSAGE_BYTES_MAX / 2);

    private final SimClock clock = new SimClock();
    private final StorePorts ports = new StorePorts(new SimDisk(), clock, new SimRandomness(7), false);
    private Store store = Store.open(ports, StoreOptions.tiny());

    @AfterEach
    void close() {
        store.close();
    }

    private long put(String key, String value, Note note) {
        return store.commit(
                        Transaction.of(Operation.put(key, value)).noting(note).by("ann"))
                .revision();
    }

    private List<LogEntry> log(int limit) {
        List<LogEntry> all = new ArrayList<>();
        for (Optional<LogQuery> next = Optional.of(LogQuery.of(FOLDER).limit(limit)); next.isPresent(); ) {
            LogPage page = store.log(next.get());
            all.addAll(page.entries());
            next = page.next();
        }
        return all;
    }

    private List<String> diff(DiffQuery query) {
        List<String> all = new ArrayList<>();
        for (Optional<DiffQuery> next = Optional.of(query.limit(2)); next.isPresent(); ) {
            DiffPage page = store.diff(next.get());
            page.differences().forEach(it -> all.add(it.key() + " " + shown(it.before()) + ">" + shown(it.after())));
            next = page.next();
            store.put("f/meanwhile", "");
        }
        return all;
    }

    private static String shown(Optional<KeyValue> pair) {
        return pair.map(it -> it.value().text()).orElse("");
    }

    private boolean isStored(long revision) throws IOException {
        store.space().vacuum().join();
        try (ReadState read = store.parts.reads().beginApplied()) {
            return read.set().find(NoteRow.key(revision), Long.MAX_VALUE).isPresent();
        }
    }

    /// Three long changes are open at any time, and single writes come between their revisions.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void pagesOfAnySize_listEachChangeOnce_withAllItsKeys(long seed) {
        Random random = new Random(seed);
        Map<Long, Long> counts = new TreeMap<>();
        long[] open = new long[3];
        for (int i = 0; i < 150; i++) {
            int which = random.nextInt(open.length + 2);
            boolean isLong = which < open.length;
            boolean continues = isLong && open[which] != 0 && random.nextInt(6) > 0;
            Note note = continues ? Note.NONE.continuing(open[which]) : isLong ? Note.NONE.opening() : Note.NONE;
            boolean isInside = random.nextInt(4) > 0;
            long revision =
                    put((isInside ? "f/" : "g/") + (isLong ? "k" + random.nextInt() : random.nextInt(4)), "", note);
            if (isLong && !continues) {
                open[which] = revision;
            }
            if (isInside) {
                counts.merge(isLong ? open[which] : revision, 1L, Long::sum);
            }
        }
        for (int limit : new int[] {1, 2, 7, 1000}) {
            assertThat(log(limit).reversed())
                    .map(entry -> Map.entry(entry.change(), entry.added() + entry.changed()))
                    .containsExactlyElementsOf(counts.entrySet());
        }
    }

    @Test
    void entry_saysWhoAndWhy_alsoAfterARestart_andCountsEachKeyOnce() {
        put("f/old", "1", Note.NONE);
        put("f/gone", "1", Note.NONE);
        Note note = Note.of(LONGEST).forPerson("Ada");
        long change = put("f/new", "1", note.opening());
        put("f/new", "2", note.continuing(change));
        long last = store.commit(Transaction.of(Operation.put("f/old", "2"), Operation.delete("f/gone"))
                        .noting(note.continuing(change))
                        .by("ann"))
                .revision();
        store.close();
        store = Store.open(ports, StoreOptions.tiny());

        assertThat(log(9).getFirst())
                .usingRecursiveComparison()
                .ignoringFields("time")
                .isEqualTo(
                        new LogEntry(change, last, Instant.EPOCH, "ann", "Ada", LONGEST, Optional.empty(), 0, 1, 1, 1));
        assertThatThrownBy(() -> Note.of(LONGEST + "!")).isInstanceOf(InvalidRequestException.class);
    }

    @Test
    void writeWithoutANote_needsNoRowAndNoFeature() throws IOException {
        long revision = put("f/a", "1", Note.NONE);
        assertThat(isStored(revision)).isFalse();
        assertThat(store.parts.manifest().state().features() & ManifestState.REAL_DEADLINES)
                .isZero();

        assertThat(isStored(put("f/a", "2", Note.of("why")))).isTrue();
        assertThat(store.parts.manifest().state().features() & ManifestState.REAL_DEADLINES)
                .isNotZero();
    }

    @Test
    void note_endsWithTheHistoryOfItsKeys() throws IOException {
        store.configureRetentionRules(List.of(new RetentionRule(Key.of("f/"), Duration.ofDays(9))));
        long first = put("g/a", "1", Note.of("first"));
        long inside = put("f/a", "1", Note.of("inside"));
        long both = put("f/a", "2", Note.of("both").opening());
        put("g/a", "2", Note.NONE.continuing(both));

        store.trimTo(Key.of("f/"), store.revision());
        assertThat(List.of(isStored(first), isStored(inside), isStored(both))).containsExactly(true, false, true);
        assertThat(log(9)).isEmpty();
        store.trimTo(first);
        assertThat(isStored(first)).isFalse();
    }

    @Test
    void storeThatKeepsSomeVersions_doesNotGrowByTheNotesOfOthers() throws IOException {
        store.configure(store.settings().withRetention(new Retention.Versions(2)));
        long[] puts = Stream.of("1", "2", "3")
                .mapToLong(it -> put("f/a", it, Note.of(it)))
                .toArray();
        clock.advance(Duration.ofDays(2));
        store.put("other", "");

        assertThat(isStored(puts[0])).isFalse();
        assertThat(log(9)).extracting(LogEntry::message).containsExactly("3", "2");
    }

    @Test
    void erasedMessage_leavesTheLogAndTheFiles(@TempDir Path directory) throws IOException {
        store.close();
        store = Store.open(
                directory.resolve("data"),
                StoreOptions.builder().ballastBytes(0).build());
        long change = put("f/a", "1", Note.of("hunter2").forPerson("Ada").opening());
        long part = put("f/b", "1", Note.NONE.continuing(change));

        assertThat(store.eraseMessage(part)).isTrue();
        assertThat(store.eraseMessage(change)).isFalse();
        put("g/c", "1", Note.of("hunter2").continuing(change));
        store.backup(directory.resolve("backup")); // It waits for the vacuum that the erasure has ordered.

        assertThat(log(9))
                .extracting(LogEntry::change, LogEntry::message, LogEntry::onBehalfOf, LogEntry::added)
                .containsExactly(tuple(change, "", "", 2L));
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains("hunter2"))
                        .as("%s", file)
                        .isFalse();
            }
        }
    }

    @Test
    void diff_hasWhatDiffers_inPagesOfOneMoment() {
        Stream.of("a", "b", "c", "d").forEach(key -> put("f/" + key, key.repeat(40), Note.NONE));
        long from = store.revision();
        long change = put("f/a", "x", Note.NONE.opening());
        put("f/b", "others", Note.NONE);
        put("f/c", "c".repeat(40), Note.NONE.continuing(change));
        put("f/e", "new", Note.NONE.continuing(change));
        store.delete("f/d");

        assertThat(diff(DiffQuery.between(FOLDER, from, 0)))
                .containsExactly(
                        "f/a " + "a".repeat(40) + ">x",
                        "f/b " + "b".repeat(40) + ">others",
                        "f/d " + "d".repeat(40) + ">",
                        "f/e >new");
        assertThat(diff(DiffQuery.ofChange(FOLDER, change)))
                .containsExactly("f/a " + "a".repeat(40) + ">x", "f/e >new");
    }

    @Test
    void diff_thatNeedsAForgottenVersion_isRefused() {
        long from = put("f/a", "1", Note.NONE);
        put("f/a", "2", Note.NONE);
        store.commit(Transaction.of(new Operation.Trim(FOLDER, 1)));

        for (DiffQuery query : List.of(
                DiffQuery.between(FOLDER, from, 0),
                DiffQuery.ofChange(FOLDER, from + 1),
                DiffQuery.between(FOLDER, 1, 99))) {
            assertThatThrownBy(() -> store.diff(query)).isInstanceOf(RevisionException.class);
        }
    }
}
