package dev.longboat.backup.internal;

import dev.longboat.api.BackupException;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.HeldFile;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Crc32c;
import dev.longboat.disk.DamagedFileException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Receives one backup for a [BackupRepository]. Nobody sees it before it is published. If it is
/// given up, the next attempt finds its pieces and does not upload them again. Confined to one
/// thread at a time.
public final class RepositoryUpload {
    /// Each backup reads back so many pieces of the one before, and one in 30 of the rest.
    private static final int READ_BACK_MIN = 8;

    private static final int READ_BACK_SHARE = 30;

    private final BackupRepository repository;
    private final ObjectStore objects;
    private final long number;
    private final String series;
    private final Optional<BackupIndex> before;
    private final Clock clock;
    private final long takenMillis;

    /// The sizes of the pieces that the repository had at the beginning, by their names.
    private final Map<String, Long> present;

    /// The files of the backup before this one that have all their pieces, by their names.
    private final Map<String, HeldFile> held = new HashMap<>();

    private final List<HeldFile> files = new ArrayList<>();
    private final Set<String> damaged = new LinkedHashSet<>();
    private final Map<String, List<Piece>> pieces = new HashMap<>();
    private BackupPart.@Nullable Begin begin;
    private @Nullable PieceWriter incoming;
    private boolean ended;

    RepositoryUpload(BackupRepository repository, ObjectStore objects, String series, Clock clock) throws IOException {
        this.repository = repository;
        this.objects = objects;
        this.number = repository.newestNumber() + 1;
        this.series = series;
        this.before = repository.newestWholeBefore(number);
        this.clock = clock;
        this.present = new HashMap<>(objects.list(Piece.FOLDER));
        if (before.isPresent()) {
            readBack(before.get());
        }
        before.filter(index -> index.number() == number - 1)
                .ifPresent(index -> index.catalogue().files().stream()
                        .filter(file -> index.piecesOf(file).stream().allMatch(this::isPresent))
                        .forEach(file -> held.put(file.name(), file)));
        this.takenMillis = clock.wallMillis();
    }

    /// Checks a share of the pieces, and the newest ones, which may be sent again as one. The
    /// file of a damaged one is sent anew.
    private void readBack(BackupIndex index) throws IOException {
        List<Piece> all =
                new ArrayList<>(index.storedPieces().filter(this::isPresent).toList());
        Collections.shuffle(all, new Random(number));
        Set<Piece> share =
                new LinkedHashSet<>(all.subList(0, Math.min(all.size(), READ_BACK_MIN + all.size() / READ_BACK_SHARE)));
        index.catalogue().files().reversed().stream()
                .filter(file -> file.name().startsWith("journal/"))
                .limit(2) // The segment that was being written, and the empty one after it.
                .map(index::piecesOf)
                .forEach(own -> {
                    share.add(own.getLast());
                    share.addAll(PieceWriter.joinable(own));
                });
        for (Piece piece : share) {
            try {
                var _ = piece.read(objects);
            } catch (DamagedFileException e) {
                present.remove(piece.name());
                System.getLogger("dev.longboat.engine")
                        .log(
                                Level.WARNING,
                                "a piece of the last backup is damaged, so its file is sent again: " + e.getMessage());
            }
        }
    }

    private boolean isPresent(Piece piece) {
        return piece.isIn(present);
    }

    /// Returns the catalogue of the newest backup so far; empty when there is none.
    public Optional<BackupCatalogue> catalogue() {
        return before.map(BackupIndex::catalogue);
    }

    /// Returns the files that the sender can leave out.
    public List<HeldFile> held() {
        return List.copyOf(held.values());
    }

    /// Accepts the next part of the backup.
    ///
    /// @throws BackupException when the parts are out of order, or belong to another store
    /// @throws DamagedFileException when bytes do not match their checksum
    public void accept(BackupPart part) throws IOException {
        switch (part) {
            case BackupPart.Begin started -> begin(started);
            case BackupPart.FileBegin file -> begin(file);
            case BackupPart.Chunk chunk -> append(current(), chunk);
            case BackupPart.FileEnd end -> finish(current(), end);
            case BackupPart.End _ -> ended = true;
        }
    }

    private void begin(BackupPart.Begin started) {
        UUID here = catalogue().map(BackupCatalogue::store).orElse(started.store());
        if (!here.equals(started.store())) {
            throw new BackupException(objects + " holds backups of store " + here + ", not of " + started.store()
                    + ": name another place");
        }
        begin = started;
    }

    private void begin(BackupPart.FileBegin file) throws IOException {
        boolean isDue = begin != null
                && incoming == null
                && files.size() < begin.files().size()
                && begin.files().get(files.size()).equals(new BackupPart.Listed(file.name(), file.bytes()));
        HeldFile kept = held.get(file.name());
        if (!isDue || (file.from() > 0 && (kept == null || kept.bytes() != file.from()))) {
            throw new BackupException("the parts of the backup are out of order at " + file);
        }
        if (kept == null || file.from() == 0) {
            incoming = new PieceWriter(this::store, new HeldFile(file.name(), 0, 0), List.of(), file.bytes());
            return;
        }
        BackupIndex index = before.orElseThrow();
        if (index.catalogue().damaged().contains(file.name())) {
            damaged.add(file.name());
        }
        incoming = new PieceWriter(this::store, kept, index.piecesOf(kept), file.bytes());
        incoming.joinShortPieces((piece, _) -> piece.read(objects));
    }

    private static void append(PieceWriter writer, BackupPart.Chunk chunk) throws IOException {
        ByteBuffer data = chunk.data().slice();
        if (chunk.offset() != writer.offset()
                || data.limit() > writer.bytesLeft()
                || Crc32c.of(data) != chunk.crc32c()) {
            throw damagedOnTheWay(writer);
        }
        writer.append(
                data.limit(), (at, target) -> target.put(data.slice((int) (at - chunk.offset()), target.remaining())));
    }

    private void finish(PieceWriter writer, BackupPart.FileEnd end) throws IOException {
        HeldFile file = writer.file();
        if (writer.bytesLeft() != 0 || file.crc32c() != end.crc32c()) {
            throw damagedOnTheWay(writer);
        }
        pieces.put(file.name(), writer.pieces());
        files.add(file);
        end.damage().ifPresent(_ -> damaged.add(file.name()));
        incoming = null;
    }

    private Piece store(byte[] bytes) throws IOException {
        Piece piece = Piece.of(number, bytes);
        if (!isPresent(piece)) {
            piece.write(objects, bytes);
        }
        return piece;
    }

    private static DamagedFileException damagedOnTheWay(PieceWriter writer) {
        return new DamagedFileException(writer.file().name(), writer.offset(), "it has not arrived as it was sent");
    }

    private PieceWriter current() {
        if (incoming == null) {
            throw new BackupException("the parts of the backup are out of order: bytes of no file");
        }
        return incoming;
    }

    /// Makes the backup the newest one of the repository, after its last part.
    ///
    /// @param permit runs as late as possible before that, and throws to prevent it
    /// @throws BackupException when another writer has published a backup meanwhile
    public Published publish(Runnable permit) throws IOException {
        if (begin == null || !ended || files.size() != begin.files().size()) {
            throw new BackupException("the backup ended before it was whole");
        }
        BackupCatalogue catalogue =
                new BackupCatalogue(begin.store(), begin.revision(), takenMillis, files, List.copyOf(damaged));
        IndexHeader header = IndexHeader.of(number, series, catalogue, Optional.empty());
        BackupIndex index = new BackupIndex(header, catalogue, pieces, Map.of(), Optional.empty());
        repository.publish(index, permit);
        return new Published(index);
    }

    /// A backup that is whole, and was the newest a moment ago. Confined to one thread at a time.
    public final class Published {
        private final BackupIndex index;

        private Published(BackupIndex index) {
            this.index = index;
        }

        public BackupCatalogue catalogue() {
            return index.catalogue();
        }

        /// Deletes all but so many backups of its series, and what interrupted attempts have left.
        public void prune(int keep) throws IOException {
            repository.prune(index, keep, clock.wallMillis());
        }
    }
}
