package dev.longboat.engine.internal.lsm;

import dev.longboat.disk.DamagedFileException;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.rows.Author;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Everybody who has committed something under their name, according to the committed entries. Each
/// has a number, which rows hold instead of the name. Numbers are given in their order, and none is
/// ever given again.
///
/// Safe for concurrent use; only the store-journal thread adds authors (during replay, the thread
/// that opens the store).
public final class Authors {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    private final Map<Long, String> names = new ConcurrentHashMap<>();
    private final Map<String, Long> numbers = new ConcurrentHashMap<>();

    /// Those authors that stand for the updates of other sites.
    private final Map<Long, Provenance> provenances = new ConcurrentHashMap<>();

    /// No higher number has been given.
    private volatile long last;

    /// Why names have been lost; empty if none has.
    private volatile Optional<UnreadableException> loss = Optional.empty();

    /// Reads the authors from the rows of tables. If rows are damaged, the names before and after
    /// the damage are found, and those in between are lost. An author whose name is lost gets
    /// another number when they come back.
    ///
    /// @param revision the newest revision in the tables
    static Authors of(List<SortedRun> runs, long revision) throws IOException {
        Authors authors = new Authors();
        for (SortedRun run : runs) {
            try (RowCursor rows = run.cursor(Interest.ALL)) {
                authors.read(rows, revision);
            }
        }
        return authors;
    }

    private void read(RowCursor rows, long revision) throws IOException {
        try {
            UnreadableException.runUnlessDamaged(() -> readUpwards(rows));
        } catch (UnreadableException e) {
            LOGGER.log(
                    System.Logger.Level.ERROR,
                    "the names of some authors are lost; a single store shows their numbers instead: "
                            + e.getMessage());
            // Every new author takes a separate revision, so no number is above the revision.
            last = revision;
            loss = Optional.of(e);
            UnreadableException.succeeds(() -> readDownwards(rows)); // From the last one back to the damage.
        }
    }

    private void readUpwards(RowCursor rows) throws IOException {
        for (rows.seek(Author.first(), Long.MAX_VALUE); isAtAuthor(rows); rows.next()) {
            add(Author.of(rows.key(), VersionReader.changeAt(rows)));
        }
    }

    private void readDownwards(RowCursor rows) throws IOException {
        for (rows.seekBefore(Author.end(), Long.MAX_VALUE); isAtAuthor(rows); rows.previous()) {
            add(Author.of(rows.key(), VersionReader.changeAt(rows)));
        }
    }

    private static boolean isAtAuthor(RowCursor rows) {
        return rows.valid() && Author.isAuthor(rows.key());
    }

    /// Adds a new author, and keeps their name in a row.
    void add(Author author, long revision, long commitTime, Memtable memtable) {
        Change.Put row = author.row(new Moment(revision, 0, 0, commitTime, 0, 0));
        memtable.add(author.storedKey(), row);
        add(author);
    }

    /// Adds an author whose name is in a row.
    void add(Author author) {
        Provenance.parse(author.name()).ifPresent(found -> provenances.put(author.number(), found));
        names.put(author.number(), Provenance.shown(author.name()));
        numbers.put(author.name(), author.number());
        last = Math.max(last, author.number());
    }

    /// Returns the name behind a number; empty for 0.
    String name(long number) {
        return number == 0 ? "" : names.getOrDefault(number, "unknown author " + number);
    }

    /// Fails as the read of an author's name has failed, if that name is lost.
    void checkKnown(long number) throws IOException {
        if (loss.isPresent() && number != 0 && !names.containsKey(number)) {
            throw loss.get().getCause() instanceof DamagedFileException damage
                    ? new DamagedFileException(damage.file(), damage.offset(), damage.problem())
                    : new IOException("the name of an author could not be read at the start", loss.get());
        }
    }

    /// Returns where the changes of an author come from; empty when they were made here.
    Optional<Provenance> provenance(long number) {
        return Optional.ofNullable(provenances.get(number));
    }

    /// Returns the author with a name. One who is not known gets a number above all others.
    ///
    /// @param flying the new authors of transactions that have not been applied yet
    public Author find(String name, Map<String, Author> flying) {
        if (name.isEmpty()) {
            return Author.NOBODY;
        }
        Long number = numbers.get(name);
        if (number != null) {
            return new Author(number, name, false);
        }
        Author another = flying.get(name);
        return another == null
                ? new Author(last + flying.size() + 1, name, true)
                : new Author(another.number(), name, false);
    }
}
