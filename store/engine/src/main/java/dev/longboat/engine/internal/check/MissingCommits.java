package dev.longboat.engine.internal.check;

import dev.longboat.api.StoreSettings;
import dev.longboat.disk.Ballast;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.engine.internal.lsm.TableFiles;
import dev.longboat.journal.ChainedSegment;
import dev.longboat.journal.FoundEnd;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameType;
import dev.longboat.journal.FrameVisitor;
import dev.longboat.journal.Journal;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.Draft;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Stored;
import dev.longboat.table.BlockCache;
import dev.longboat.table.Table;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Looks for proof that a store had commits to which its manifest and journal no longer lead. A
/// start and an examination both ask here. Every proof is something that is written only after the
/// commits were durable, so no crash leaves one. Nothing is changed. Immutable.
public record MissingCommits(Disk disk, UUID store, ManifestState live) {
    private static final List<String> MADE_AFTER_MANIFEST =
            List.of(TableFiles.DIRECTORY, EndMarker.NAME, DataDirectory.RUNS, ScrubFile.NAME, Ballast.NAME);
    private static final Pattern TABLE = Pattern.compile("(\\d{8,18})\\.tbl");

    /// Says that the journal ends too early, and that the files are those of an earlier moment.
    ///
    /// @param revision the highest revision that the store is known to have had
    public record ShortJournal(Position end, long revision, String problem) {
        /// Returns the reason for which a start is refused.
        public DamagedFileException refusal() {
            return end.damaged(problem
                    + ". If this is a copy of a stopped store, complete it. A copy of a running store, as by tar,"
                    + " cannot be completed. To go on without those commits, start once with"
                    + " --accept-short-journal (in a program: StoreOptions.Builder.acceptShortJournal)");
        }
    }

    /// Makes sure that a directory without a manifest is that of a new store.
    public static void checkManifest(Disk disk) throws IOException {
        if (Manifest.newest(disk) > 0) {
            return;
        }
        for (String name : MADE_AFTER_MANIFEST) {
            if (disk.exists(name)) {
                throw new DamagedFileException(
                        "manifest", 0, "it is missing, but \"" + name + "\" shows that this store has had one");
            }
        }
    }

    /// Makes sure that no table was merged with a higher horizon than the store has now. A merge
    /// leaves out the rows that the horizon hides. With a lower horizon, reads would answer as if
    /// those rows had never existed.
    public void checkHorizon(long horizon) throws DamagedFileException {
        for (ManifestState.TableEntry table : live.tables()) {
            if (table.horizon() > horizon) {
                throw new DamagedFileException(
                        Table.nameOf(table.id()),
                        0,
                        "it holds nothing from before revision " + table.horizon() + ", but the store's horizon is "
                                + horizon + ": the journal or the manifest was put back to an earlier state");
            }
        }
    }

    /// Makes sure that none of these segments, in which values lie, is missing or cut. Whoever has
    /// started half a copy can then still complete it.
    public void checkValues(Set<Integer> segments) throws DamagedFileException {
        for (Map.Entry<Integer, IOException> found : shortSegments().entrySet()) {
            boolean isCertain =
                    found.getValue() instanceof DamagedFileException || found.getValue() instanceof NoSuchFileException;
            if (isCertain && segments.contains(found.getKey())) {
                throw new DamagedFileException(
                        JournalFiles.nameOf(found.getKey()),
                        0,
                        "commits are missing: this file has values, and is missing or cut. If this is a copy of a stopped store, complete it."
                                + " To serve the other values, start with --accept-short-journal");
            }
        }
    }

    /// Returns the segments that no start replays, and that are missing or cut.
    public Map<Integer, IOException> shortSegments() {
        Map<Integer, IOException> found = new TreeMap<>();
        FileCheck check = new FileCheck(disk, store);
        for (ChainedSegment segment : live.segments()) {
            try {
                if (segment.id() < live.applied().position().segment()) {
                    check.checkLength(segment);
                }
            } catch (IOException e) {
                found.put(segment.id(), e);
            }
        }
        return found;
    }

    /// Reads manifest and journal of a stopped store as a start does, and throws what would refuse
    /// that. A store of an older format is left to its upgrade.
    public static void checkStopped(Disk disk, UUID store) throws IOException {
        checkManifest(disk);
        if (OlderFormat.isOn(disk)) {
            return;
        }
        try (Manifest manifest = Manifest.open(disk, store)) {
            ManifestState live = manifest.state();
            JournalReach reach = new JournalReach(live.applied());
            Journal.inspect(disk, store, live.segments(), live.applied().position(), reach);
            if ((live.features() & ManifestState.REPLICATED) == 0) {
                Optional<ShortJournal> found = new MissingCommits(disk, store, live).find(reach);
                if (found.isPresent()) {
                    throw found.get().refusal();
                }
            }
        }
    }

    /// Judges a single store that is being opened.
    ///
    /// @param replayed how far the frames reach that the journal has shown so far
    /// @throws DamagedFileException when tables are ahead of the journal
    public Optional<ShortJournal> find(Applied replayed, FoundEnd end) throws IOException {
        JournalReach reach = new JournalReach(replayed);
        reach.beforeAnyChange(end);
        return find(reach);
    }

    private Optional<ShortJournal> find(JournalReach reach) throws IOException {
        checkHorizon(reach.horizon);
        checkUnlistedTables(reach.revision);
        Optional<EndMarker> marker = EndMarker.read(disk).filter(it -> isAhead(it, reach));
        long backedUp = EndMarker.backedUpRevision(disk);
        String ends = "commits are missing: the journal ends here, at revision " + reach.revision + ", but ";
        if (marker.isPresent() && marker.get().revision() >= backedUp) {
            return marker.map(it -> new ShortJournal(
                    reach.end,
                    it.revision(),
                    ends + "END says that it was synced to byte "
                            + it.position().offset() + " of "
                            + JournalFiles.nameOf(it.position().segment()) + ", at revision " + it.revision()));
        }
        return backedUp > reach.revision
                ? Optional.of(
                        new ShortJournal(reach.end, backedUp, ends + "RUNS names a backup of revision " + backedUp))
                : Optional.empty();
    }

    /// A marker below the store's revision is outdated as a whole, for example by the jump after an
    /// accepted loss. At the same revision, settings, a trim or moved values may be missing.
    private static boolean isAhead(EndMarker marker, JournalReach reach) {
        if (marker.revision() != reach.revision) {
            return marker.revision() > reach.revision;
        }
        return marker.index() > reach.index || marker.position().compareTo(reach.end) > 0;
    }

    /// Makes sure that the tables that a start would delete have nothing new.
    private void checkUnlistedTables(long revision) throws IOException {
        if (!disk.exists(TableFiles.DIRECTORY)) {
            return;
        }
        Set<Long> listed =
                live.tables().stream().map(ManifestState.TableEntry::id).collect(Collectors.toSet());
        for (String entry : disk.list(TableFiles.DIRECTORY)) {
            Matcher id = TABLE.matcher(entry);
            if (id.matches() && !listed.contains(Long.parseLong(id.group(1)))) {
                String name = TableFiles.DIRECTORY + "/" + entry;
                long newest = newestRevision(name, Long.parseLong(id.group(1)));
                if (newest > revision) {
                    throw new DamagedFileException(
                            name,
                            0,
                            "commits are missing: this table has revision " + newest
                                    + ", but the manifest does not list it, and the journal ends at revision "
                                    + revision);
                }
            }
        }
    }

    private long newestRevision(String name, long id) throws IOException {
        try (BlockCache cache = new BlockCache(0);
                Table table = Table.open(disk, name, store, id, cache)) {
            return table.summary().revisionMax();
        } catch (DamagedFileException | ForeignFormatException | EOFException _) {
            return 0; // A crash leaves unfinished tables, and an upgrade those of the older format.
        }
    }

    /// Finds out how far a single store will have come after the rest of its journal, without
    /// applying it. Confined to one thread.
    private static final class JournalReach implements FrameVisitor {
        private static final Stored NO_VALUE = new Stored.Inline(new byte[0]);

        private Position end = Position.START;
        private long index;
        private long revision;
        private long horizon;
        private int versionsMax;

        JournalReach(Applied from) {
            index = from.index();
            revision = from.revision();
            horizon = from.horizon();
            versionsMax = from.settings().retention().versionsMax();
        }

        @Override
        public void frame(FrameHead head, Position at, int generation, ByteBuffer payload) throws IOException {
            if (head.type() != FrameType.ENTRY || head.index() <= index) {
                return;
            }
            index = head.index();
            try {
                if (EntryCodec.head(payload).baseRevision() == revision) {
                    Horizons horizons = new Horizons();
                    EntryCodec.decode(payload, horizons, horizons);
                    revision = EntryCodec.revisionAfter(payload);
                }
            } catch (IllegalArgumentException e) {
                throw at.damaged(String.valueOf(e.getMessage()));
            }
        }

        @Override
        public void beforeAnyChange(FoundEnd found) throws IOException {
            found.preview(this);
            end = found.position();
        }

        /// Takes from an entry what raises the horizon, and passes over its effects.
        private final class Horizons implements EntryCodec.Places, EntryCodec.Sink {
            @Override
            public void trimmed(long oldest) {
                horizon = Math.max(horizon, oldest);
            }

            @Override
            public void configured(StoreSettings settings) {
                if (settings.retention().versionsMax() > versionsMax) {
                    trimmed(revision);
                }
                versionsMax = settings.retention().versionsMax();
            }

            @Override
            public void effect(Effect effect) {}

            @Override
            public Stored value(int offset, ByteBuffer bytes) {
                return NO_VALUE;
            }

            @Override
            public Stored uploaded(long upload, long length) {
                return NO_VALUE;
            }

            @Override
            public Draft draft(long id, long chunks) {
                return Draft.NONE;
            }
        }
    }
}
