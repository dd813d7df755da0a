package dev.longboat.mesh;

import dev.longboat.api.StoreException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/// Pushes what this site writes to all sites, or all that it gets to one of them. It waits for
/// nobody and repeats nothing: when the connection is down or full, it skips ahead, and the others
/// pull what they have missed (ME1). Confined to the thread `mesh`.
final class UpdatePublisher {
    /// How often the site looks for updates to send.
    static final long TICK_MILLIS = 100;

    /// After how long a push goes out even without updates, unless the link is quiet.
    static final long HEARTBEAT_MILLIS = 1000;

    /// For how long a quiet link has the usual heartbeat after a start, an outage or a request.
    static final long HURRY_MILLIS = 5000;

    /// The longest time for which a busy site gathers its updates.
    static final long GATHER_MILLIS_MAX = 500;

    /// A busy site gathers about so many messages. They cost less together than one at a time.
    private static final int MESSAGES_GATHERED = 8;

    private static final int MESSAGES_AT_ONCE = 64;

    private final MeshContext context;
    private final Optional<String> to;
    private final Outflow outflow;
    private UpdateBatcher batcher;

    /// The revision with which the last push ended.
    private long told;

    /// The sites whose updates have been left out since then.
    private final Map<String, Watermark> omitted = new TreeMap<>();

    /// The newest revision that has been told or skipped, and that others need.
    private long written;

    /// When the last push was sent; empty if the next one is due at once.
    private OptionalLong pushedMillis = OptionalLong.empty();

    /// Until when the other site is asked to answer each push.
    private long hurryEndMillis;

    private boolean owesAnswer;

    /// When the updates that waited were last sent.
    private long sentMillis;

    /// Until when updates are gathered; empty unless the site is busy.
    private OptionalLong gatherEndMillis = OptionalLong.empty();

    /// @param to empty for all sites
    UpdatePublisher(MeshContext context, Optional<String> to, Outflow outflow, long after) {
        this.to = to;
        this.outflow = outflow;
        this.context = context;
        this.told = after;
        this.written = told;
        this.batcher = following(told);
        this.sentMillis = context.millis();
        hurry();
    }

    private UpdateBatcher following(long after) {
        UpdateSource source = new UpdateSource.Following(
                context.site(),
                after,
                outflow,
                (lender, revision) ->
                        context.peerStates().vouching(lender, revision).filter(_ -> isReceiver(lender)));
        return new UpdateBatcher(
                context.site(), source, outflow, context.limits().pushBytes());
    }

    /// Returns the newest revision that others may still have to get from here. What is being
    /// gathered has not been looked at, so all of it counts, even what will not be sent.
    long written() {
        return gatherEndMillis.isPresent() ? context.site().store().revision() : written;
    }

    /// Makes the next push go out even without updates.
    void heartbeatSoon() {
        pushedMillis = OptionalLong.empty();
    }

    /// Makes a push go out within a second, even on a quiet link.
    void answer() {
        owesAnswer = true;
    }

    /// Lets both ends of a quiet link send a push each second for a while, so that what has been
    /// lost is noticed soon.
    void hurry() {
        hurryEndMillis = context.millis() + HURRY_MILLIS;
    }

    private boolean isHeartbeatDue() {
        long now = context.millis();
        long pause = to.isEmpty() || owesAnswer || now < hurryEndMillis
                ? HEARTBEAT_MILLIS
                : context.peerStates().heartbeatMillisTo(to.get());
        return pushedMillis.isEmpty() || now - pushedMillis.getAsLong() >= pause;
    }

    /// Sends the updates that wait, unless more are being gathered.
    void tick() {
        long now = context.millis();
        if (now >= gatherEndMillis.orElse(now)) {
            long bytes = sendWaiting();
            gatherEndMillis = endOfGathering(bytes, now);
            sentMillis = now;
        }
    }

    /// A site is busy after a burst of half a message or more, even if that was a single value. The
    /// faster it writes, the sooner it has gathered enough.
    private OptionalLong endOfGathering(long sentBytes, long now) {
        int messageBytes = context.limits().pushBytes();
        if (sentBytes < messageBytes / 2) {
            return OptionalLong.empty();
        }
        long millis = (now - sentMillis) * MESSAGES_GATHERED * messageBytes / sentBytes;
        return OptionalLong.of(now + Math.min(millis, GATHER_MILLIS_MAX));
    }

    /// Ends any gathering, sends the updates that wait, and returns about how many bytes they have.
    long sendWaiting() {
        gatherEndMillis = OptionalLong.empty();
        long bytes = 0;
        boolean hasMore = true;
        for (int envelopes = 0; hasMore && envelopes < MESSAGES_AT_ONCE; envelopes++) {
            if (!context.sender().isOpen()) {
                hurry();
                skip();
                break;
            }
            if (context.isQuarantined()) {
                sendOnlyHeartbeat();
                break;
            }
            try {
                Message.UpdateBatch batch = batcher.take(context.limits().pushBytes());
                bytes += batch.size();
                hasMore = tell(batch);
            } catch (StoreException _) { // Whoever pulls these updates will meet the reason.
                skip();
                break;
            }
        }
        return bytes;
    }

    /// The push reaches no revision, so it moves no watermark.
    private void sendOnlyHeartbeat() {
        if (isHeartbeatDue()) {
            skip();
            send(List.of(), told);
        }
    }

    /// @return whether more waits
    private boolean tell(Message.UpdateBatch batch) {
        omitted.putAll(batch.omitted());
        List<UpdatePart> parts = batch.parts();
        if (batch.hasHoles() || parts.stream().anyMatch(part -> !part.isWhole() || part.revision() > batch.through())) {
            // A revision is damaged, or too long for a push. The others see the gap, and pull it.
            skip();
            send(List.of(), told);
            return false;
        }
        if (!parts.isEmpty()) {
            written = parts.getLast().revision();
        }
        if (!parts.isEmpty() || isHeartbeatDue()) {
            send(parts, batch.through());
        }
        return !batcher.isDrained();
    }

    /// While more waits, the push goes with a later revision than it reaches. It may lack versions
    /// whose removal comes only with a later message, so its watermark is not whole
    /// ([PeerCheckpoint#isWhole]). That revision is the end of the burst. Only a burst that is cut
    /// short leaves others behind.
    private void send(List<UpdatePart> parts, long through) {
        Message.UpdateBatch batch = new Message.UpdateBatch(parts, through, new TreeMap<>(omitted), false);
        PeerStates peerStates = context.peerStates();
        context.send(
                to,
                batcher.end().orElseGet(context.site().store()::revision),
                new Message.Push(
                        told,
                        batch,
                        ofReceiver(peerStates.watermarks()),
                        peerStates.heard(context.millis()).stream()
                                .filter(this::isReceiver)
                                .toList(),
                        ofReceiver(peerStates.rollbackCounts()),
                        ofReceiver(peerStates.acks())),
                to.isPresent() && context.millis() < hurryEndMillis);
        omitted.clear();
        told = through;
        pushedMillis = OptionalLong.of(context.millis());
        owesAnswer = false;
    }

    private boolean isReceiver(String site) {
        return to.orElse(site).equals(site);
    }

    /// A push to one site names no other, so its length does not grow with their number.
    private <T> Map<String, T> ofReceiver(Map<String, T> bySite) {
        bySite.keySet().removeIf(site -> !isReceiver(site));
        return bySite;
    }

    /// Goes on at the present revision, and leaves what has not been told to the pulls of others.
    void skip() {
        long now = context.site().store().revision();
        if (now > told) {
            told = now;
            written = now;
            omitted.clear();
            batcher = following(now);
        }
        heartbeatSoon();
    }
}
