package dev.longboat.mesh;

import dev.longboat.api.KeyRange;
import dev.longboat.api.RevisionException;
import dev.longboat.api.internal.Rank;
import java.util.List;
import java.util.Optional;

/// The responder's side of anti-entropy: it answers the requests of one [AntiEntropyPull] of
/// another site, page by page. It keeps the last page, which may be asked for again. Confined to
/// the thread `mesh`.
final class PullCursor implements AutoCloseable {
    /// After so long without a request, a cursor lets go of its files and its memory.
    static final long IDLE_MILLIS_MAX = 60_000;

    private final MeshContext context;
    private final long number;
    private final String requester;
    private final Share share;
    private final Outflow outflow;
    private Message.PullRequest request;
    private Optional<UpdateBatcher> batcher = Optional.empty();
    private Optional<Message.PullPage> last = Optional.empty();
    private long askedMillis;

    /// @param number one that no other cursor has had
    /// @param share the keys that both sites share
    PullCursor(MeshContext context, long number, String requester, Share share, Message.PullRequest first) {
        this.context = context;
        this.number = number;
        this.requester = requester;
        this.share = share;
        this.outflow = context.peerStates().outflowTo(requester);
        this.request = first;
    }

    boolean isFor(Message.PullRequest other) {
        return request.pull() == other.pull();
    }

    /// Whether a request of the same epoch belongs to an earlier pull. Their numbers wrap around.
    boolean isAfter(Message.PullRequest other) {
        return ((other.pull() - request.pull()) & Rank.NUMBER_MAX) > Rank.NUMBER_MAX / 2;
    }

    /// Whether it has been abandoned, or keeps files whose room the store needs. A comparison goes
    /// on with its key in a new cursor.
    boolean mustEnd() {
        return context.millis() - askedMillis > IDLE_MILLIS_MAX
                || batcher.filter(it -> it.source().isInTheWay()).isPresent();
    }

    /// Whether more pages are to come.
    boolean isUnderWay() {
        return last.filter(page -> page.outcome() == Message.Outcome.MORE).isPresent();
    }

    /// @param others how many other cursors are under way
    /// @throws StoreException when updates cannot be read; the requester is told nothing then
    void answer(Message.PullRequest next, int others) {
        int sent = last.map(Message.PullPage::page).orElse(-1);
        if (next.page() > sent) {
            request = next;
            last = Optional.of(next.page() == sent + 1 ? nextPage(others) : end(Message.Outcome.GIVEN_UP));
        }
        last.filter(page -> page.page() == next.page()).ifPresent(this::send);
        askedMillis = context.millis(); // The time that the page has taken is not the asker's.
    }

    /// The last page after a watermark goes with the revision at which it was read. With a later
    /// one, the watermark of a busy site would not be whole when the pull ends
    /// ([PeerCheckpoint#isWhole]).
    private void send(Message.PullPage page) {
        if (page.outcome() == Message.Outcome.DONE && request.query() instanceof Message.Follow) {
            context.send(Optional.of(requester), page.batch().through(), page, false);
        } else {
            context.send(Optional.of(requester), page);
        }
    }

    private Message.PullPage nextPage(int others) {
        if (request.received()
                .filter(watermark -> !context.site().hasPassed(watermark.epoch(), watermark.revision()))
                .isPresent()) {
            return end(Message.Outcome.SET_BACK);
        }
        if (context.isQuarantined()) {
            return end(Message.Outcome.GIVEN_UP);
        }
        if (batcher.isEmpty() && predatesGrants()) {
            return end(Message.Outcome.TOO_OLD);
        }
        if (batcher.isEmpty() && asksBeyondShare()) {
            return end(Message.Outcome.GIVEN_UP);
        }
        try {
            if (batcher.isEmpty()) {
                batcher = Optional.of(new UpdateBatcher(context.site(), source(), outflow, 0));
            }
            UpdateBatcher open = batcher.orElseThrow();
            open.source().oneOf(others + 1);
            Message.UpdateBatch batch =
                    open.take(Math.clamp(request.bytes(), 1, context.limits().pageBytesMax()));
            Message.Outcome outcome = open.isDrained() ? Message.Outcome.DONE : Message.Outcome.MORE;
            return new Message.PullPage(request.pull(), number, request.page(), batch, outcome);
        } catch (RevisionException e) {
            // The reason FORGOTTEN is about one version, which a new pull will not meet again. The
            // other reasons are about the revision at which the pull stands.
            boolean isForgotten = e.reason() == RevisionException.Reason.FORGOTTEN;
            return end(isForgotten ? Message.Outcome.GIVEN_UP : Message.Outcome.TOO_OLD);
        }
    }

    /// A requester that has not learnt that its grants have changed would not compare.
    private boolean predatesGrants() {
        return request.query() instanceof Message.Follow(long after)
                && context.peerStates()
                        .find(requester)
                        .filter(it -> it.agreement().isConfined()
                                && after < it.checkpoint().since())
                        .isPresent();
    }

    /// Keys that are not shared are never sent, but the number of pages would tell where they are.
    /// A requester that only has an older share in mind learns the present one from the answer.
    private boolean asksBeyondShare() {
        List<KeyRange> shared = share.ranges();
        return request.query() instanceof Message.Compare(List<RangeDigest> digests)
                && digests.stream().anyMatch(digest -> shared.stream().noneMatch(it -> it.contains(digest.keys())));
    }

    private UpdateSource source() {
        return switch (request.query()) {
            case Message.Follow(long after) ->
                new UpdateSource.Following(context.site(), after, outflow, this::omission);
            case Message.Compare(List<RangeDigest> digests) ->
                new UpdateSource.Differing(context.site(), outflow, digests);
        };
    }

    /// Leaves out what the requester has from a third site, and all that it has sent here itself.
    /// It checks whether it still has that when the page comes ([PeerStates#covers]).
    private Optional<Watermark> omission(String responder, long after) {
        Watermark had = request.has().get(responder);
        return context.peerStates()
                .vouching(responder, after)
                .filter(needed -> responder.equals(requester) || (had != null && had.covers(needed)));
    }

    private Message.PullPage end(Message.Outcome outcome) {
        return new Message.PullPage(request.pull(), number, request.page(), Message.UpdateBatch.EMPTY, outcome);
    }

    @Override
    public void close() {
        batcher.ifPresent(it -> it.source().close());
    }
}
