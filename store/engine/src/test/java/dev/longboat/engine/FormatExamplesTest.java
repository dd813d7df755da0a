package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.Retention;
import dev.longboat.api.StoreSettings;
import dev.longboat.engine.internal.lsm.ChangeTally;
import dev.longboat.engine.internal.lsm.DraftChunks;
import dev.longboat.engine.internal.lsm.Memtable;
import dev.longboat.engine.internal.lsm.SecondSteps;
import dev.longboat.engine.internal.lsm.SegmentPins;
import dev.longboat.engine.internal.lsm.TimeIndex;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.revert.DraftWriter;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.ManifestCodec;
import dev.longboat.manifest.ManifestEdit;
import dev.longboat.manifest.ManifestFile;
import dev.longboat.manifest.ManifestState;
import dev.longboat.manifest.Totals;
import dev.longboat.rows.Author;
import dev.longboat.rows.Change;
import dev.longboat.rows.Compressions;
import dev.longboat.rows.DeadlineRows;
import dev.longboat.rows.Draft;
import dev.longboat.rows.DraftChunk;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Piece;
import dev.longboat.rows.RowCodec;
import dev.longboat.rows.SettingsCodec;
import dev.longboat.rows.Stored;
import dev.longboat.rows.StoredKeys;
import dev.longboat.rows.Transacted;
import dev.longboat.rows.UploadMaps;
import dev.longboat.table.RowCursor;
import dev.longboat.table.SlabCache;
import dev.longboat.testkit.GoldenText;
import dev.longboat.testkit.HexDump;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// Tests the examples of the format pages byte by byte. A change here changes what is on people's
/// disks.
final class FormatExamplesTest {
    private static final UUID STORE = new UUID(0x0123456789abcdefL, 0x8edcba9876543210L);

    @Test
    void manifest_isAsItsPageShows() throws IOException {
        StoreSettings settings = StoreSettings.defaults().withRetention(new Retention.Versions(3));
        Totals totals = new Totals(1_767_225_600_000L, 2, 3, 1);
        Applied applied = new Applied(new Position(2, 8192), 2, 3, totals, 2, settings);
        ManifestState.TableEntry table =
                new ManifestState.TableEntry(1, 8192, 2, 2, 3, 0xa1b2c3d4, 1, 0, new ManifestState.History(1, 0));
        ManifestState.TableEntry merged =
                new ManifestState.TableEntry(2, 8192, 1, 3, 3, 0xd4c3b2a1, 2, 2, new ManifestState.History(0, 0));
        ManifestState whole = ManifestState.EMPTY
                .reaching(new Applied(Position.START, 0, 1, new Totals(0, 0, 0, 0), 1, settings))
                .movedOn(1000, 1_767_225_600_000L)
                .after(new ManifestEdit.Chained(ChainedSegment.OPEN, new ChainedSegment(1, 1, ChainedSegment.OPEN)));
        List<ManifestEdit> edits = List.of(
                new ManifestEdit.Whole(whole),
                new ManifestEdit.Chained(12288, new ChainedSegment(2, 1, ChainedSegment.OPEN)),
                new ManifestEdit.Flushed(table, applied),
                new ManifestEdit.Merged(List.of(1L), List.of(merged)),
                new ManifestEdit.Retired(List.of(1)));
        ByteBuffer file = ByteBuffer.allocate(4096);
        file.put(ManifestFile.head(STORE, 5, 0));
        for (int i = 0; i < edits.size(); i++) {
            file.put(ManifestFile.record(5, i + 1L, ManifestCodec.encode(edits.get(i))));
        }
        shows("manifest_v1", file.flip());
        for (ManifestEdit edit : edits) {
            assertThat(ManifestCodec.decode(ManifestCodec.encode(edit))).isEqualTo(edit);
        }
    }

    @Test
    void entry_isAsItsPageShows() throws IOException {
        Moment put = new Moment(8, 0, 1, 1_767_225_600_000L, 0, 0);
        Moment delete = new Moment(8, 1, 3, 1_767_225_600_000L, 5, 0);
        Moment purge = new Moment(9, 0, 4, 1_767_225_600_001L, 7, 9);
        Moment large = new Moment(9, 1, 2, 1_767_225_600_000L, 6, 0);
        Pointer extent = new Pointer(1, 1, 4096 + 64 + 16, 300, 0x11223344);
        List<Transacted> transactions = withoutAuthors(List.of(
                List.of(
                        Effect.of(
                                Key.of("a"),
                                new Change.Put(
                                        put, 8, 1, 0, new Stored.Inline("apple".getBytes(StandardCharsets.UTF_8))),
                                1),
                        Effect.of(Key.of("b"), new Change.Delete(delete), -1)),
                List.of(
                        Effect.of(Key.of("c"), new Change.Removal(purge, 1, 8), -1),
                        Effect.of(
                                Key.of("d"),
                                new Change.Put(
                                        large,
                                        4,
                                        2,
                                        77,
                                        new Stored.Uploaded(0x0123456789abcdefL, 300, List.of(Piece.of(extent)))),
                                0))));
        ByteBuffer payload = ByteBuffer.allocate(4096).order(ByteOrder.LITTLE_ENDIAN);
        EntryCodec.encode(payload, 7, 1_767_225_600_000L, EntryCodec.Extension.NONE, transactions, 0);
        shows("entry_v1", payload.flip());

        List<String> rows = new ArrayList<>();
        ByteBuffer all = ByteBuffer.allocate(4096);
        EntryCodec.decode(payload, places(), effect -> {
            byte[] row = RowCodec.encode(effect.change());
            Moment at = effect.change().at();
            Change again = RowCodec.decode(at.revision(), at.ordinal(), at.stamp(), ByteBuffer.wrap(row));
            assertThat(RowCodec.encode(again)).isEqualTo(row);
            all.put(row);
            rows.add(StoredKeys.shown(effect.storedKey()) + " " + effect.keysDelta());
        });
        assertThat(rows).containsExactly("\"a\" 1", "\"b\" -1", "\"c\" -1", "\"d\" 0");
        shows("row_v1", all.flip());
    }

    @Test
    void rowsOfTimesAndLargeChanges_areAsTheirPageShows() throws IOException {
        Memtable memtable = new Memtable(new SegmentPins().pin());
        EntryCodec.Head entry = new EntryCodec.Head(1, 7, 1_767_225_600_000L);
        Totals before = new Totals(1_767_225_599_999L, 5, 300, 20);
        var _ = TimeIndex.add(memtable, entry, before, SecondSteps.unknown(7, before.commitTime()));
        ChangeTally tally = new ChangeTally(memtable, before, entry);
        for (int i = 0; i < 5; i++) {
            Moment at = new Moment(8, i, 1, 1_767_225_600_000L, 7, 0).by(2);
            tally.add(Effect.of(Key.of("config/" + i), new Change.Delete(at), -1));
        }
        assertThat(tally.end()).isEqualTo(new Totals(1_767_225_600_000L, 0, 300, 25));
        ByteBuffer all = ByteBuffer.allocate(4096);
        try (RowCursor rows = memtable.cursor()) {
            for (rows.seekFirst(); rows.valid(); rows.next()) {
                assertThat(rows.revision()).isEqualTo(8);
                all.put(rows.key()).put(rows.payload());
            }
        }
        shows("row_own", all.flip());
    }

    @Test
    void compressedValues_areAsTheirPageShows() throws IOException {
        Moment first = new Moment(8, 0, 1, 1_767_225_600_000L, 0, 0);
        Moment second = new Moment(8, 1, 1, 1_767_225_600_000L, 0, 0);
        byte[] bytes = "5 of 9".getBytes(StandardCharsets.UTF_8);
        Stored large = new Stored.Uploaded(
                0x0123456789abcdefL,
                5096,
                List.of(
                        new Piece(new Pointer(1, 1, 4096 + 64 + 16, 300, 0x11223344), 2, 4096),
                        Piece.of(new Pointer(1, 1, 4096 + 64 + 16 + 384, 1000, 0x55667788))));
        List<Transacted> transactions = withoutAuthors(List.of(List.of(
                Effect.of(
                        Key.of("a"),
                        new Change.Put(first, 8, 1, 0, new Stored.Compressed(1, 300, new Stored.Inline(bytes))),
                        1),
                Effect.of(Key.of("b"), new Change.Put(second, 8, 1, 0, large), 1))));
        ByteBuffer payload = ByteBuffer.allocate(4096).order(ByteOrder.LITTLE_ENDIAN);
        EntryCodec.encode(payload, 7, 1_767_225_600_000L, EntryCodec.Extension.NONE, transactions, 0);
        shows("entry_compressed", payload.flip());

        ByteBuffer all = ByteBuffer.allocate(4096);
        List<Stored> values = new ArrayList<>();
        for (EntryCodec.Places places : List.of(places(), inRows())) {
            EntryCodec.decode(payload, places, effect -> {
                byte[] row = RowCodec.encode(effect.change());
                Change again = RowCodec.decode(8, 1, 1_767_225_600_000L, ByteBuffer.wrap(row));
                assertThat(RowCodec.encode(again)).isEqualTo(row);
                Stored value = ((Change.Put) again).value();
                if (!values.contains(value)) {
                    values.add(value);
                    all.put(row);
                }
            });
        }
        assertThat(values).hasSize(3);
        assertThat(values).extracting(Stored::length).containsExactly(300L, 5096L, 300L);
        shows("row_compressed", all.flip());
    }

    @Test
    void settings_areAsTheirPageShows() throws IOException {
        StoreSettings settings = new StoreSettings(new Retention.Age(Duration.ofHours(12)), 1000, Optional.of("lz4"));
        ByteBuffer payload = ByteBuffer.allocate(4096).order(ByteOrder.LITTLE_ENDIAN);
        EntryCodec.encode(payload, 7, 1_767_225_600_000L, settings);
        shows("entry_settings", payload.flip());
        assertThat(EntryCodec.settings(payload)).contains(settings);
        for (Retention retention :
                List.of(Retention.all(), Retention.newest(), new Retention.Age(Duration.ofNanos(1)))) {
            StoreSettings other = StoreSettings.defaults().withRetention(retention);
            payload.clear();
            SettingsCodec.encode(payload, other);
            assertThat(SettingsCodec.decode(payload.flip())).isEqualTo(other);
        }
    }

    @Test
    void map_isAsItsPageShows() throws IOException {
        Stored.Uploaded value = new Stored.Uploaded(
                0x0123456789abcdefL, 300, List.of(Piece.of(new Pointer(1, 1, 4096 + 64 + 16, 300, 0x11223344))));
        ByteBuffer payload = ByteBuffer.allocate(UploadMaps.bytes(value)).order(ByteOrder.LITTLE_ENDIAN);
        UploadMaps.encode(payload, value);
        shows("map_v1", payload.flip());

        UploadMaps maps = new UploadMaps();
        maps.add(new Position(3, 4160), 1, payload);
        UploadMaps.Mapped mapped = maps.of(value.upload(), 300);
        assertThat(mapped.pieces()).isEqualTo(value.pieces());
        assertThat(mapped.value().map().position()).isEqualTo(new Position(3, 4184));
        assertThatThrownBy(() -> maps.of(value.upload(), 301)).hasMessageContaining("no map of upload");
    }

    @Test
    void draft_isAsItsPageShows() throws IOException {
        Moment put = new Moment(0, 0, 3, 1_767_225_600_001L, 6, 0);
        Moment delete = new Moment(0, 1, 1, 1_767_225_600_001L, 7, 0);
        Stored old = new Stored.Framed(new Pointer(1, 1, 4096 + 64 + 16, 300, 0x11223344));
        DraftWriter writer = new DraftWriter(
                new ValueReader(new SlabCache(0), SlabCache.ENTRY_BYTES_MAX, new Compressions()),
                4096,
                Optional.empty());
        writer.add(Key.of("a").stored(), 0, 2, new Change.Put(put, 2, 3, 0, old));
        writer.add(Key.of("b").stored(), -1, 0, new Change.Delete(delete));
        Draft draft = writer.finish(0x0123456789abcdefL);
        DraftChunk chunk = draft.chunks().getFirst();
        ByteBuffer payload = ByteBuffer.allocate(chunk.bytes()).order(ByteOrder.LITTLE_ENDIAN);
        chunk.encode(payload, draft.id(), 0);
        shows("chunk_v1", payload.flip());

        ByteBuffer entry =
                ByteBuffer.allocate(EntryCodec.draftCommitBytesMax(List.of())).order(ByteOrder.LITTLE_ENDIAN);
        EntryCodec.encodeDraftCommit(entry, 7, 1_767_225_600_000L, draft, List.of());
        shows("entry_commits_draft", entry.flip());

        DraftChunks found = new DraftChunks();
        found.add(payload);
        List<Effect> effects = new ArrayList<>();
        found.draft().committed(draft.id(), 1).forEach(8, 1_767_225_600_000L, effects::add);
        assertThat(effects)
                .extracting(Effect::change)
                .containsExactly(
                        new Change.Put(new Moment(8, 0, 3, 1_767_225_600_001L, 6, 0), 2, 3, 0, old),
                        new Change.Delete(new Moment(8, 1, 1, 1_767_225_600_001L, 7, 0)));
        assertThat(found.draft().segments()).containsExactly(1);
    }

    private static List<Transacted> withoutAuthors(List<List<Effect>> transactions) {
        return transactions.stream()
                .map(effects -> new Transacted(Author.NOBODY, effects))
                .toList();
    }

    /// The first transaction of an author brings his name, and later ones only his number.
    @Test
    void authors_areAsTheirPageShows() throws IOException {
        List<Transacted> transactions = new ArrayList<>();
        for (boolean isNew : List.of(true, false)) {
            Moment at = new Moment(transactions.size() + 8L, 0, 3, 1_767_225_600_000L, 5, 0).by(2);
            transactions.add(new Transacted(
                    new Author(2, "deploy", isNew), List.of(Effect.of(Key.of("b"), new Change.Delete(at), -1))));
        }
        ByteBuffer payload = ByteBuffer.allocate(4096).order(ByteOrder.LITTLE_ENDIAN);
        EntryCodec.encode(payload, 7, 1_767_225_600_000L, EntryCodec.Extension.NONE, transactions, 0);
        shows("entry_author", payload.flip());

        List<String> found = new ArrayList<>();
        EntryCodec.decode(payload, places(), new EntryCodec.Sink() {
            @Override
            public void effect(Effect effect) {
                Change change = effect.change();
                Moment at = change.at();
                byte[] row = RowCodec.encode(change);
                assertThat(RowCodec.decode(at.revision(), at.ordinal(), at.stamp(), ByteBuffer.wrap(row)))
                        .isEqualTo(change);
                found.add(at.revision() + " by " + at.author());
            }

            @Override
            public void named(Author author, long revision) {
                Change row = author.row(new Moment(revision, 0, 0, 0, 0, 0));
                assertThat(Author.of(author.storedKey(), row).name()).isEqualTo("deploy");
                found.add(author.number() + " is " + author.name());
            }
        });
        assertThat(found).containsExactly("2 is deploy", "8 by 2", "9 by 2");
    }

    @Test
    void upkeepOfLeases_isAsItsPageShows() throws IOException {
        Moment at = new Moment(7, 0, 0, 1_767_225_600_000L, 0, 0);
        List<Effect> own = List.of(
                DeadlineRows.deadline(77, 91_000, 5, at),
                DeadlineRows.uptime(30_000, DeadlineRows.Reading.NONE, 5, at));
        ByteBuffer payload = ByteBuffer.allocate(4096).order(ByteOrder.LITTLE_ENDIAN);
        EntryCodec.Extension extension = new EntryCodec.Extension(Features.LEASE_UPKEEP.bits(), own);
        EntryCodec.encode(payload, 7, 1_767_225_600_000L, extension, List.of(), 0);
        shows("entry_upkeep", payload.flip());

        List<String> found = new ArrayList<>();
        EntryCodec.decode(
                payload,
                places(),
                effect -> found.add(DeadlineRows.lease(effect.storedKey()) + " at "
                        + DeadlineRows.millis(effect.change()) + " in "
                        + effect.change().at().revision()));
        assertThat(found).containsExactly("77 at 91000 in 7", "0 at 30000 in 7");
    }

    @Test
    void nameOfAnAuthor_isFoundByItsKey_howeverHighHisNumberIs() {
        for (long number : new long[] {1, (1L << 32) - 1, 1L << 32, Long.MAX_VALUE}) {
            Author author = new Author(number, "deploy", false);
            assertThat(Author.isAuthor(author.storedKey())).isTrue();
            assertThat(Author.of(author.storedKey(), author.row(Moment.NEVER))).isEqualTo(author);
        }
    }

    private static EntryCodec.Places inRows() {
        return new EntryCodec.Places() {
            @Override
            public Stored value(int offset, ByteBuffer bytes) {
                byte[] copy = new byte[bytes.remaining()];
                bytes.duplicate().get(copy);
                return new Stored.Inline(copy);
            }

            @Override
            public Stored uploaded(long upload, long length) {
                return new Stored.Scattered(length, new Pointer(3, 1, 4096 + 64 + 24, 20, 0x99aabbcc), length > 300);
            }

            @Override
            public Draft draft(long id, long chunks) {
                return Draft.NONE;
            }
        };
    }

    private static EntryCodec.Places places() {
        return new EntryCodec.Places() {
            @Override
            public Stored value(int offset, ByteBuffer bytes) {
                return new Stored.Framed(new Pointer(3, 1, 4160 + offset, bytes.remaining(), 0x55667788));
            }

            @Override
            public Stored uploaded(long upload, long length) {
                return new Stored.Scattered(length, new Pointer(3, 1, 4096 + 64 + 24, 20, 0x99aabbcc), length > 300);
            }

            @Override
            public Draft draft(long id, long chunks) {
                return Draft.NONE;
            }
        };
    }

    /// Checks that bytes are the committed ones, and that the format page links to them.
    private static void shows(String what, ByteBuffer bytes) throws IOException {
        byte[] array = new byte[bytes.remaining()];
        bytes.duplicate().get(array);
        String dump = HexDump.of(array);
        GoldenText.at("engine/" + what + ".hex").matches(dump);
        Path page = Path.of(
                System.getProperty("basedir", ""),
                "../..",
                "docs",
                "formats",
                (what.startsWith("manifest") ? "manifest" : "entry") + ".md");
        assertThat(Files.readString(page))
                .describedAs("%s links to these bytes", page)
                .contains("/engine/" + what + ".hex)");
    }
}
