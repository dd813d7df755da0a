package dev.longboat.mesh;

import dev.longboat.api.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Anti-entropy: fetches what this site lacks of another one, the *responder*, page by page. That
/// is all that came after its watermark, or without a watermark, all of the ranges whose digests
/// differ. The next page is on its way while one is merged. Confined to the thread `mesh`.
final class AntiEntropyPull implements AutoCloseable {
    /// A request is repeated if a message comes that the responder has sent this long after it, but
    /// no page has come.
    private static final long ANSWER_MILLIS = 1500;

    private static final int REPEATS_MAX = 2;

    private final MeshContext context;
    private final PeerState peerState;
    private final Share share;
    private final Agreement agreement;
    private final long number;
    private final Message.Query query;
    private final UpdateMerger merger;

    /// The last watermark of which the responder had told before it was asked.
    private final Optional<Watermark> told;

    /// The parts of a revision whose end has not come.
    private final List<UpdatePart> unfinished = new ArrayList<>();

    private int page;

    /// The number of the cursor that has sent the first page.
    private long cursor;

    /// Where the responder was when it sent the first page.
    private Optional<Watermark> goal = Optional.empty();

    private int bytes;
    private int repeats;
    private long askedMillis;

    /// The number of the message with the last request.
    private long askedNumber;

    private boolean isSlow;

    /// When the last page had been merged, or else when the pull began.
    private long takenMillis;

    /// Sends the first request.
    ///
    /// @param number one that no other pull has had
    AntiEntropyPull(MeshContext context, PeerState peerState, long number) {
        this.context = context;
        this.peerState = peerState;
        this.share = peerState.share();
        this.agreement = peerState.agreement();
        this.number = number;
        Optional<Watermark> has = peerState.has();
        this.query = has.isPresent() ? new Message.Follow(has.get().revision()) : new Message.Compare(digests());
        this.merger = new UpdateMerger(context, peerState);
        this.told = peerState.told();
        this.bytes = context.limits().pageBytesMin();
        this.takenMillis = context.millis();
        ask();
    }

    private List<RangeDigest> digests() {
        List<KeyRange> left = peerState.comparison().left();
        if (left.isEmpty()) {
            return List.of();
        }
        MessageLimits limits = context.limits();
        Outflow outflow = context.peerStates().outflowTo(peerState.name());
        return RangeDigest.cut(context.site(), outflow, left.getFirst(), limits.digestUpdates(), limits.digestsMax());
    }

    PeerState peerState() {
        return peerState;
    }

    /// Whether the sites share other keys than those for which the query was made.
    boolean isOutdated() {
        return !share.equals(peerState.share()) || !agreement.carriesTheSame(peerState.agreement());
    }

    private void ask() {
        askedMillis = context.millis();
        Map<String, Watermark> has = context.peerStates().watermarksFor(peerState);
        Optional<Watermark> received = peerState.checkpoint().received();
        context.send(Optional.of(peerState.name()), new Message.PullRequest(number, page, bytes, has, received, query));
        askedNumber = context.envelopes().get();
    }

    /// Asks again if the request or its page has been lost. Each repeat costs a whole page, so a
    /// slow network must cause none: while the request queues, the responder's heartbeats do not
    /// acknowledge it, and later ones queue behind the page.
    ///
    /// The responder repeats a page as it was. So if a long one is lost again and again, only
    /// another pull can get shorter ones.
    ///
    /// @return whether the pull goes on
    boolean repeatIfLost() {
        if (!isOvertakenBy(peerState) || peerState.hasYetToTake(askedNumber)) {
            return true;
        }
        repeats++;
        if (repeats >= REPEATS_MAX && bytes > context.limits().pageBytesMin()) {
            peerState.pageLimit().lower(Math.max(bytes / 2, context.limits().pageBytesMin()));
            if (repeats > 2 * REPEATS_MAX) {
                return false;
            }
        }
        ask();
        return true;
    }

    /// Whether a site's message has come that would have queued behind the awaited page.
    boolean isOvertakenBy(PeerState sender) {
        return sender.hasSentSince(askedMillis + ANSWER_MILLIS);
    }

    /// Whether other sites should have their turn, because the pull is stuck or has brought all
    /// that there was when it began. It would never end if the responder writes faster than it
    /// sends. A long value would begin again, so it keeps the turn for as long as its cursor waits.
    boolean givesWay() {
        boolean hasArrived = goal.filter(peerState::has).isPresent();
        boolean hasMuchToLose = merger.unfinishedBytes() > context.limits().pageBytesMax()
                && context.millis() - takenMillis < PullCursor.IDLE_MILLIS_MAX;
        return hasArrived || (isStuck() && !hasMuchToLose);
    }

    /// Whether the pull is stuck in a long value whose room the store needs. If it moved, its next
    /// page would be refused.
    boolean isInTheWay() {
        return isStuck() && merger.keepsNeededRoom();
    }

    /// Whether a request has just been sent.
    boolean hasJustAsked() {
        return context.millis() - askedMillis < ANSWER_MILLIS;
    }

    /// Whether the last page has come so slowly that the next one is no longer.
    boolean isSlow() {
        return isSlow;
    }

    /// Whether the next page is overdue. The time that this site has spent itself does not count.
    boolean isStuck() {
        long now = context.millis();
        return (repeats >= REPEATS_MAX
                        || !peerState.isHeardWithin(PeerState.SILENCE_MILLIS, now)
                        || peerState.hasYetToTake(askedNumber))
                && now - takenMillis >= peerState.pullTimeout().millis();
    }

    /// Notes that the pull loses its turn because it is stuck.
    void timedOut() {
        peerState.pullTimeout().ranOut(takenMillis);
    }

    boolean isAnsweredBy(Message.PullPage answer) {
        return answer.pull() == number;
    }

    boolean awaits(Message.PullPage answer) {
        return isAnsweredBy(answer) && answer.page() == page;
    }

    /// Takes the page that is awaited.
    ///
    /// @return whether the pull goes on
    boolean take(Watermark at, Message.PullPage answer) {
        if (page > 0 && answer.cursor() != cursor) {
            return false; // The lender has begun again, and its pages may end at other places now.
        }
        cursor = answer.cursor();
        goal = goal.or(() -> Optional.of(at));
        switch (answer.outcome()) {
            case SET_BACK -> context.peerStates().setBack(peerState);
            case TOO_OLD -> peerState.doubt();
            case GIVEN_UP -> {}
            case MORE, DONE -> {
                return context.peerStates().covers(peerState, answer.batch()) && merge(at, answer);
            }
        }
        return false;
    }

    private boolean merge(Watermark at, Message.PullPage answer) {
        if (answer.batch().hasHoles()) {
            peerState.passedBy(context.millis());
        }
        boolean hasMore = answer.outcome() == Message.Outcome.MORE;
        if (hasMore) {
            isSlow = context.millis() - askedMillis >= ANSWER_MILLIS / 2;
            if (!isSlow) {
                peerState.pageLimit().cameQuickly();
                bytes = Math.min(2 * bytes, context.limits().pageBytesMax());
            }
            bytes = Math.min(bytes, peerState.pageLimit().bytes());
            page++;
            repeats = 0;
            ask();
        } else {
            peerState.pageLimit().reset();
            peerState.pullTimeout().reset();
        }
        Watermark through = new Watermark(at.epoch(), answer.batch().through());
        if (query instanceof Message.Compare(List<RangeDigest> digests)) {
            merger.merge(at, answer.batch().parts(), Optional.empty());
            if (hasMore) {
                comparedPartly(at, answer.batch().parts());
            } else {
                compared(through, digests);
            }
        } else {
            merger.merge(at, finished(answer.batch()), Optional.of(through));
        }
        askedMillis = context.millis();
        takenMillis = askedMillis;
        return hasMore;
    }

    /// Returns the parts whose revisions are complete with a batch. So a transaction arrives as
    /// one, however short the pages are. Only a very long one is merged in pieces.
    private List<UpdatePart> finished(Message.UpdateBatch batch) {
        List<UpdatePart> parts = new ArrayList<>(unfinished);
        parts.addAll(batch.parts());
        unfinished.clear();
        long complete = parts.stream()
                .takeWhile(part -> part.revision() <= batch.through())
                .count();
        List<UpdatePart> rest = parts.subList(Math.toIntExact(complete), parts.size());
        if (rest.stream().mapToLong(UpdatePart::size).sum() < context.limits().revisionBytesMax()) {
            unfinished.addAll(rest);
            rest.clear();
        }
        return parts;
    }

    /// Notes that the keys before that of the last part are done, in case the pull ends early. The
    /// digests of another pull would not tell, since sites may keep different old versions.
    private void comparedPartly(Watermark at, List<UpdatePart> parts) {
        PeerState.Comparison before = peerState.comparison();
        Optional<Watermark> begun = before.begun().or(() -> told.filter(at::covers));
        if (begun.isPresent() && !parts.isEmpty()) {
            List<KeyRange> left = new ArrayList<>(before.left());
            left.set(
                    0, left.getFirst().startingAt(parts.getLast().update().key().bytes()));
            peerState.compared(new PeerState.Comparison(begun, left));
        }
    }

    /// @param begun the watermark of the responder from before it read these ranges
    private void compared(Watermark begun, List<RangeDigest> digests) {
        PeerState.Comparison before = peerState.comparison();
        List<KeyRange> left = new ArrayList<>(before.left());
        if (!digests.isEmpty()) {
            byte[] reached = digests.getLast().keys().storedTo();
            left.set(0, KeyRange.ofStored(reached, left.getFirst().storedTo()));
            left.removeIf(KeyRange::isEmpty);
        }
        Watermark first = before.begun().orElse(begun);
        if (left.isEmpty()) {
            peerState.advance(first, context.millis());
        } else {
            peerState.compared(new PeerState.Comparison(Optional.of(first), left));
        }
    }

    @Override
    public void close() {
        merger.close();
    }
}
