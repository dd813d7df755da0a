package dev.longboat.mesh;

import dev.longboat.api.StoreException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Tells all sites what this one writes. It waits for nobody and repeats nothing: when the line is
/// down or full, it skips ahead, and the others pull what they have missed (ME1). Confined to the
/// thread `mesh`.
final class Herald {
    /// How long updates are gathered before they are sent.
    static final long TICK_MILLIS = 100;

    /// After how long news goes out even without updates.
    static final long BEAT_MILLIS = 1000;

    private static final int LETTERS_AT_ONCE = 64;

    private final Office office;
    private Outflow outflow;

    /// The revision with which the last news ended.
    private long told;

    /// The sites whose updates have been left out since then.
    private final Map<String, Mark> omitted = new TreeMap<>();

    /// The newest revision that others may still have to get from here.
    private long written;

    private long nextBeatMillis = Long.MIN_VALUE;

    Herald(Office office) {
        this.office = office;
        this.told = office.site().begun();
        this.written = told;
        this.outflow = following(told);
    }

    private Outflow following(long after) {
        Source source = new Source.Following(office.site(), after, office.links()::vouching);
        return new Outflow(office.site(), source, office.share(), office.sizes().newsBytes());
    }

    long written() {
        return written;
    }

    /// Makes the next tick send news even without updates.
    void beatSoon() {
        nextBeatMillis = Long.MIN_VALUE;
    }

    void tick() {
        boolean hasMore = true;
        for (int letters = 0; hasMore && letters < LETTERS_AT_ONCE; letters++) {
            if (!office.post().isOpen()) {
                skip();
                return;
            }
            try {
                hasMore = tell(outflow.take(office.sizes().newsBytes()));
            } catch (StoreException _) { // Whoever pulls these updates will meet the reason.
                skip();
                return;
            }
        }
    }

    /// @return whether more waits
    private boolean tell(Message.Parcel parcel) {
        omitted.putAll(parcel.omitted());
        List<Item> items = parcel.items();
        if (parcel.hasHoles()
                || items.stream().anyMatch(item -> !item.isWhole() || item.revision() > parcel.through())) {
            // A revision is damaged, or too long for news. The others see the gap, and pull it.
            skip();
            send(List.of(), told);
            return false;
        }
        if (!items.isEmpty()) {
            written = items.getLast().revision();
        }
        if (!items.isEmpty() || office.millis() >= nextBeatMillis) {
            send(items, parcel.through());
        }
        return !outflow.isDrained();
    }

    /// While more waits, the news goes with the present revision. It may lack versions whose
    /// removal comes only with a later letter, so its mark is not whole ([Standing#isWhole]).
    private void send(List<Item> items, long through) {
        Message.Parcel parcel = new Message.Parcel(items, through, new TreeMap<>(omitted), false);
        Links links = office.links();
        office.send(
                Optional.empty(),
                outflow.isDrained() ? through : office.site().store().revision(),
                new Message.News(told, parcel, links.marks(), links.heard(office.millis()), links.rallies()));
        omitted.clear();
        told = through;
        nextBeatMillis = office.millis() + BEAT_MILLIS;
    }

    /// Goes on at the present revision, and leaves what has not been told to the pulls of others.
    void skip() {
        long now = office.site().store().revision();
        if (now > told) {
            told = now;
            written = now;
            omitted.clear();
            outflow = following(now);
        }
        beatSoon();
    }
}
