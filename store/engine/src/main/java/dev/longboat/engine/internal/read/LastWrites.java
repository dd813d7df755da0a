package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.rows.UpdateTags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Reads what a site knows of the last write of each site to a key (E26). Such a write is the
/// newest row, or it is *settled* because somebody who saw it has replaced or removed it, or it is
/// *kept* in a register of [SiteKeys], which no floor and no retention reaches.
///
/// The writes of one site are ordered by their stamps. A register only moves forward in this order,
/// so the order of arrival does not matter. Its value begins with a byte that is 1 if the sender of
/// an update has told it, and 0 if this site has found it out.
///
/// Confined to one thread. Lifetime: borrows the rows of the history.
public record LastWrites(SiteKeyHistory history) {
    /// The settled stamp of a site none of whose writes is settled.
    private static final long NOTHING_SETTLED = -1;

    public static byte[] settledValue(long stamp, boolean isRelayed) {
        return flagged(isRelayed, Long.BYTES).putLong(stamp).array();
    }

    public static byte[] keptValue(Update put, boolean isRelayed) {
        byte[] rank = SiteKeys.bytes(put.rank());
        byte[] author = UpdateTags.author(put).getBytes(StandardCharsets.UTF_8);
        return flagged(isRelayed, rank.length + author.length)
                .put(rank)
                .put(author)
                .array();
    }

    private static ByteBuffer flagged(boolean isRelayed, int bytes) {
        return ByteBuffer.allocate(1 + bytes).put((byte) (isRelayed ? 1 : 0));
    }

    private static ByteBuffer content(KeyValue register) {
        return ByteBuffer.wrap(register.value().bytes()).position(1);
    }

    /// Whether one write is another, a reprise of it, or a later one of the same site.
    public static boolean succeeds(Rank later, Rank earlier) {
        return later.site().equals(earlier.site()) && later.stampMs() >= earlier.stampMs();
    }

    /// Returns the stamp up to which the writes of a site are settled.
    public long settled(Key key, String site) throws IOException {
        return history.newest(new SiteKeys(key).register(SiteKeys.Register.SETTLED, site))
                .map(register -> content(register).getLong())
                .orElse(NOTHING_SETTLED);
    }

    /// Returns the put in the register of a site, even if it is out of date.
    public Optional<Update> stored(Key key, String site) throws IOException {
        return history.newest(new SiteKeys(key).register(SiteKeys.Register.KEPT, site))
                .map(register -> {
                    ByteBuffer source = content(register);
                    Rank rank = SiteKeys.rank(source);
                    String author = StandardCharsets.UTF_8.decode(source).toString();
                    return new Update(key, Update.Kind.PUT, rank, author);
                });
    }

    /// Returns the puts in the registers of all sites, even those that are out of date.
    public List<Held> stored(Key key) throws IOException {
        List<Held> puts = new ArrayList<>();
        try (ScanCursor registers =
                history.keys(new SiteKeys(key).registers(SiteKeys.Register.KEPT), Order.ASCENDING)) {
            while (registers.next()) {
                withValue(key, SiteKeys.siteOf(registers.key())).ifPresent(puts::add);
            }
        }
        return puts;
    }

    private Optional<Held> withValue(Key key, String site) throws IOException {
        Optional<KeyValue> value = history.newest(new SiteKeys(key).register(SiteKeys.Register.KEPT_VALUE, site));
        return stored(key, site)
                .flatMap(put -> value.map(it ->
                        new Held(put, Optional.of(it.value()), it.version().revision(), Optional.empty())));
    }

    /// Returns the last writes that have lost and are not settled.
    public List<Held> unsettled(Key key) throws IOException {
        List<Held> puts = new ArrayList<>();
        for (Held put : stored(key)) {
            if (isUnsettled(put)) {
                puts.add(put);
            }
        }
        return puts;
    }

    /// A site's next write does not look at its register, so that it costs nothing.
    private boolean isUnsettled(Held put) throws IOException {
        Key key = put.update().key();
        return settled(key, put.rank().site()) < put.rank().stampMs()
                && history.topRow(key, View.NEWEST)
                        .filter(top -> succeeds(top.rank(), put.rank()))
                        .isEmpty();
    }

    /// Whether a key is a register that other sites are told of.
    public static boolean isNote(Key own) {
        return SiteKeys.SETTLED_ANY.contains(own) || SiteKeys.KEPT_ANY.contains(own);
    }

    /// Returns the note that a version of a register stands for; empty if it is out of date.
    Optional<Held> note(KeyValue register, Optional<String> sender) throws IOException {
        Key key = SiteKeys.owning(register.key()).key();
        String site = SiteKeys.siteOf(register.key());
        long revision = register.version().revision();
        Optional<Held> put = SiteKeys.KEPT_ANY.contains(register.key()) ? withValue(key, site) : Optional.empty();
        Predicate<String> isRelayed = _ -> content(register).get(0) == 1;
        if (SiteKeys.SETTLED_ANY.contains(register.key())) {
            Update settlement =
                    UpdateTags.settlement(key, site, content(register).getLong());
            return Optional.of(new Held(settlement, Optional.empty(), revision, sender.filter(isRelayed)));
        }
        return put.isPresent() && put.get().revision() == revision && isUnsettled(put.get())
                ? put.map(it -> new Held(UpdateTags.kept(it.update()), it.value(), revision, sender.filter(isRelayed)))
                : Optional.empty();
    }

    /// Whether a kept write is also still a version of its key, and so travels as one.
    public boolean isAlsoAVersion(Update kept) throws IOException {
        return history.newest(new SiteKeys(kept.key()).beside(Update.Kind.PUT, kept.rank()))
                        .isPresent()
                || history.rowOf(kept.key(), kept.rank()).isPresent();
    }
}
