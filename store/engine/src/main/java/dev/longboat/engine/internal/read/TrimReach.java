package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.View;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.Rank;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.VersionReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;

/// Finds out whether a trim or a purge has anything to remove of a key, and which rows it keeps. At
/// a site, what has to go may also be a loser outside the rows. Confined to one thread. Lifetime:
/// borrows the rows of the history.
public record TrimReach(SiteKeyHistory history) {
    /// Stands for the oldest revision that is kept when a key has no version, only kept writes.
    public static final long ONLY_KEPT_WRITES = 1;

    /// Returns the best put that lies beside a key.
    public Optional<KeyValue> putBeside(Key key) throws IOException {
        return isOfSite(key)
                ? history.findBeside(key, Long.MAX_VALUE, Held::isPut).flatMap(Held::pair)
                : Optional.empty();
    }

    /// Returns a put of a key that is none of its rows.
    Optional<KeyValue> loser(Key key) throws IOException {
        Optional<KeyValue> beside = putBeside(key);
        return beside.isPresent()
                ? beside
                : keptWrites(key).stream().findFirst().flatMap(Held::pair);
    }

    private List<Held> keptWrites(Key key) throws IOException {
        return isOfSite(key) ? new LastWrites(history).stored(key) : List.of();
    }

    private boolean isOfSite(Key key) throws IOException {
        return key.isIn(Keyspace.DATA) && history.isSite();
    }

    /// Like [VersionReader#oldestKept], with the losers.
    public OptionalLong oldestKept(VersionReader sight, Key key, int keep) throws IOException {
        OptionalLong kept = sight.oldestKept(key.stored(), keep);
        if (kept.isPresent() || loser(key).isEmpty()) {
            return kept;
        }
        AtomicInteger puts = new AtomicInteger();
        Optional<Held> oldest = history.findRow(key, View.NEWEST, row -> row.isPut() && puts.incrementAndGet() == keep);
        return puts.get() == 0 && keep == 1 ? onlyKeptWrites(key) : aboveALoser(key, oldest);
    }

    /// Returns [#ONLY_KEPT_WRITES] if a key has any.
    public OptionalLong onlyKeptWrites(Key key) throws IOException {
        return keptWrites(key).isEmpty() ? OptionalLong.empty() : OptionalLong.of(ONLY_KEPT_WRITES);
    }

    /// Like [VersionReader#trimmable], with the losers.
    public OptionalLong trimmable(VersionReader sight, Key key, long revision) throws IOException {
        OptionalLong kept = sight.trimmable(key.stored(), revision);
        return kept.isPresent() || revision < 1 || loser(key).isEmpty()
                ? kept
                : aboveALoser(key, history.topRow(key, View.at(Math.min(revision, sight.began()))));
    }

    /// Returns the revision of the oldest row that a trim keeps, if it takes a loser.
    private OptionalLong aboveALoser(Key key, Optional<Held> oldest) throws IOException {
        if (oldest.isEmpty()) {
            return OptionalLong.empty();
        }
        Rank floor = RewrittenVersion.standsFor(history.topRow(key, View.NEWEST).orElseThrow(), history)
                .filter(oldest.get().rank()::beats)
                .orElse(oldest.get().rank());
        boolean takesOne = history.findBeside(key, floor.ordinal(), it -> it.isPut() && floor.beats(it.rank()))
                        .isPresent()
                || keptWrites(key).stream().anyMatch(it -> floor.beats(it.rank()));
        return takesOne ? OptionalLong.of(oldest.get().revision()) : OptionalLong.empty();
    }
}
