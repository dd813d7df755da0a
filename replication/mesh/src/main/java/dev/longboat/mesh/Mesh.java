package dev.longboat.mesh;

import dev.longboat.api.internal.Rank;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.site.SiteStore;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/// Keeps a site in step with the others, by pushes and by anti-entropy. It has no thread and no
/// socket, and only the wait of [PeerStates#trySave] for a slow write takes real time. So a
/// simulation can run it. Confined to the thread `mesh`.
final class Mesh implements AutoCloseable {
    /// How long a site waits for a late push before it pulls.
    private static final long GRACE_MILLIS = 250;

    /// How many epochs of one site may have a cursor. Each holds a page, and only one is the
    /// present.
    private static final int CURSORS_OF_A_SITE_MAX = 4;

    private final MeshContext context;
    private final PeerStates peerStates;
    private final Publishers publishers;
    private final RollbackDetector rollbackDetector;
    private final Optional<SiteQuarantine> quarantine;
    private final Map<Requester, PullCursor> cursors = new LinkedHashMap<>();

    /// A site pulls from one responder at a time, since that one usually has what the others have
    /// too. Beside a slow pull it makes a second one, from a site that is near. A push of that site
    /// leaves out what the slow one has sent, and so would wait for the end of the first pull.
    private final Map<PeerState, AntiEntropyPull> pulls = new LinkedHashMap<>();

    /// When each site was last pulled from in vain.
    private final Map<String, Long> failedMillis = new HashMap<>();

    private long lastNumber;
    private long nextTickMillis = Long.MIN_VALUE;
    private long nextTidyMillis = Long.MIN_VALUE;

    /// A site in one of its epochs. These have no order, so each has a cursor of its own.
    private record Requester(String name, long epoch) {}

    Mesh(SiteStore site, Share share, MessageSender sender, Clock clock, MessageLimits limits) {
        this.peerStates = new PeerStates(site, share, this::dropOmissions);
        this.quarantine = SiteQuarantine.of(site);
        this.context = new MeshContext(
                site, share, peerStates, sender, clock, limits, new AtomicLong(), quarantine.isPresent());
        this.publishers = new Publishers(context);
        this.rollbackDetector = new RollbackDetector(context);
        this.lastNumber = site.epoch(); // Random, so no loan takes a new pull for an old one.
        if (quarantine.isPresent()) {
            site.mend();
            peerStates.restartSalvaged();
        }
        peerStates.recordShare();
    }

    Optional<SiteQuarantine> quarantine() {
        return quarantine;
    }

    /// Whether the link to a site shows that this one does not confine it.
    boolean isKnownUnconfined(String name) {
        return peerStates.find(name).filter(it -> it.grants().isEmpty()).isPresent();
    }

    /// Says whom the site trusts, and which heartbeat it wants. Until then it accepts anybody.
    void configure(Trust trust, long heartbeatMillis) {
        trust.introduced().stream()
                .filter(name -> !peerStates.trust().introduced().contains(name))
                .forEach(publishers::greet);
        peerStates.configure(trust, heartbeatMillis);
        endPulls(AntiEntropyPull::isOutdated, true);
    }

    /// Whether the site must hear what others send to all.
    boolean needsBroadcasts() {
        return peerStates.needsBroadcasts();
    }

    /// Takes a message of a site that is trusted. If this throws, the mesh can still be used.
    ///
    /// @throws EpochEndedException after which it cannot
    void take(Envelope envelope) {
        if (envelope.isHello()) {
            publishers.greet(envelope.from());
            return;
        }
        PeerState peerState = peerStates.of(envelope);
        endPulls(AntiEntropyPull::isOutdated, true);
        peerStates.recordShare();
        if (envelope.link().asks()) {
            publishers.directTo(peerState.name()).ifPresent(UpdatePublisher::answer);
        }
        if (!peerState.isHeard(context.millis())) {
            publishers.to(peerState.name()).ifPresent(UpdatePublisher::heartbeatSoon);
        }
        peerState.heard(envelope, context.millis(), context.clock().wallMillis());
        if (peerState.report().isQuarantined()) { // Its silence is no stall.
            peerState.progressed(context.millis());
        }
        switch (envelope.message()) {
            case Message.Push push -> {
                rollbackDetector.check(peerState, push);
                acknowledge(peerState, push.has());
                if (push.hears().contains(context.site().name())) {
                    peerState.answered(context.millis());
                }
                peerState.acked(
                        Optional.ofNullable(push.acks().get(context.site().name())));
                peerStates.hold(peerState, envelope);
            }
            case Message.PullRequest request -> {
                rollbackDetector.check(peerState, request);
                acknowledge(peerState, request.has());
                lend(peerState, envelope.at().epoch(), request);
            }
            case Message.PullPage page -> takePage(peerState, envelope.at(), page);
        }
        absorbPushes();
        pullIfBehind();
    }

    /// Gives up what has been read for other sites and not sent. It may leave out updates for which
    /// no watermark vouches any more (ME3).
    private void dropOmissions() {
        publishers.dropOmissions();
        cursors.values().forEach(PullCursor::close);
        cursors.clear();
    }

    private void acknowledge(PeerState peerState, Map<String, Watermark> has) {
        Watermark mine = has.get(context.site().name());
        if (mine != null && mine.epoch() == context.site().epoch()) {
            peerState.acknowledged(mine.revision());
        }
    }

    /// An old request does not replace a cursor, because anybody who can publish can repeat it.
    private void lend(PeerState peerState, long epoch, Message.PullRequest request) {
        Requester requester = new Requester(peerState.name(), epoch);
        if (cursors.containsKey(requester) && cursors.get(requester).isAfter(request)) {
            return;
        }
        PullCursor cursor = cursors.remove(requester);
        if (cursor == null || !cursor.isFor(request)) {
            Optional.ofNullable(cursor).ifPresent(PullCursor::close);
            cursor = new PullCursor(context, nextNumber(), peerState.name(), peerState.share(), request);
        }
        try {
            long others =
                    cursors.values().stream().filter(PullCursor::isUnderWay).count();
            cursor.answer(request, Math.toIntExact(others));
            cursors.put(requester, cursor);
        } catch (RuntimeException e) {
            cursor.close();
            throw e;
        }
        List<Requester> epochs = cursors.keySet().stream()
                .filter(it -> it.name().equals(peerState.name()))
                .toList();
        if (epochs.size() > CURSORS_OF_A_SITE_MAX) { // The first has not asked for the longest time.
            Optional.ofNullable(cursors.remove(epochs.getFirst())).ifPresent(PullCursor::close);
        }
    }

    /// Gives a page to the pull that awaits it. If the pull ends without progress, its responder is
    /// not asked again at once.
    private void takePage(PeerState peerState, Watermark at, Message.PullPage page) {
        AntiEntropyPull pull = pulls.get(peerState);
        if (pull == null || !pull.isAnsweredBy(page)) {
            peerState.pullTimeout().cameLate(context.millis());
            return;
        }
        if (!pull.awaits(page)) {
            return;
        }
        if (page.outcome() == Message.Outcome.SET_BACK) { // No pull may renew a mark then (ME3).
            endPulls(other -> !other.equals(pull), true);
        }
        hurry(peerState);
        PeerCheckpoint before = peerState.checkpoint();
        boolean goesOn = false;
        boolean isUseful = false;
        try {
            goesOn = pull.take(at, page);
            isUseful = goesOn
                    || !peerState.checkpoint().has().equals(before.has())
                    || (page.outcome() != Message.Outcome.GIVEN_UP
                            && before.has().isEmpty());
            if (isUseful) {
                peerState.progressed(context.millis());
            }
            if (goesOn) {
                peerStates.all().stream().filter(it -> !isPulling(it)).forEach(it -> it.progressed(context.millis()));
            } else {
                peerState.pause().reset();
            }
        } catch (RuntimeException e) {
            peerState.pause().begin(context.millis());
            throw e;
        } finally {
            if (!goesOn) {
                endPulls(pull::equals, isUseful);
            }
        }
    }

    /// A pull needs heartbeats to notice a loss, and to confirm its end.
    private void hurry(PeerState peerState) {
        publishers.directTo(peerState.name()).ifPresent(UpdatePublisher::hurry);
    }

    private boolean isPulling(PeerState peerState) {
        return pulls.containsKey(peerState);
    }

    private void endPulls(Predicate<AntiEntropyPull> ends, boolean wasUseful) {
        for (AntiEntropyPull ended : pulls.values().stream().filter(ends).toList()) {
            pulls.remove(ended.peerState());
            if (!wasUseful) {
                failedMillis.put(ended.peerState().name(), context.millis());
            }
            ended.close();
        }
    }

    /// Merges the pushes that are held back. One message may close the gap before another, so this
    /// goes on until none can be merged.
    private void absorbPushes() {
        boolean hasMoved = true;
        while (hasMoved) {
            hasMoved = false;
            for (PeerState peerState : peerStates.all()) {
                Optional<Envelope> push = isPulling(peerState)
                        ? Optional.empty()
                        : peerState.takePush(batch -> peerStates.covers(peerState, batch));
                push.ifPresent(envelope -> absorb(peerState, envelope));
                hasMoved |= push.isPresent();
            }
        }
    }

    private void absorb(PeerState peerState, Envelope push) {
        Message.UpdateBatch batch = PeerState.batch(push);
        if (!batch.parts().isEmpty()) {
            publishers.directTo(peerState.name()).ifPresent(UpdatePublisher::answer);
        }
        Watermark through = new Watermark(push.at().epoch(), batch.through());
        try (UpdateMerger merger = new UpdateMerger(context, peerState)) {
            merger.merge(push.at(), batch.parts(), Optional.of(through));
        }
    }

    private void pullIfBehind() {
        long now = context.millis();
        List<AntiEntropyPull> staying =
                pulls.values().stream().filter(it -> !it.givesWay()).toList();
        if (staying.size() > 1 && !staying.getLast().peerState().isNear(now)) { // Both may bring the same.
            endPulls(staying.getLast()::equals, false);
        }
        boolean isFree =
                staying.isEmpty() || (staying.size() == 1 && staying.getFirst().isSlow());
        if (!isFree || !context.sender().isOpen()) {
            return;
        }
        Optional<PeerState> next = peerStates.all().stream()
                .filter(peerState -> peerState.isBehind() && peerState.isHeard(now) && !isPulling(peerState))
                .filter(peerState -> !peerState.report().isQuarantined())
                .filter(peerState -> !queuesBehindAPull(peerState))
                .filter(peerState -> staying.isEmpty() || peerState.isNear(now))
                .filter(peerState ->
                        peerState.has().isEmpty() || now - peerState.movedMillis() >= graceMillis(peerState))
                .filter(peerState -> failedMillis(peerState) <= now - UpdatePublisher.HEARTBEAT_MILLIS)
                .filter(peerState -> !peerState.pause().lasts(now))
                .min(Comparator.comparingLong(this::failedMillis).thenComparingLong(PeerState::movedMillis));
        if (next.isPresent()) {
            pulls.values().stream()
                    .filter(it -> !staying.contains(it) && it.isStuck())
                    .forEach(AntiEntropyPull::timedOut);
            endPulls(it -> !staying.contains(it), false);
            failedMillis.put(next.get().name(), now); // This stays if the pull cannot begin.
            pulls.put(next.get(), new AntiEntropyPull(context, next.get(), nextNumber()));
            failedMillis.remove(next.get().name());
        }
    }

    /// If the slow part of the network is this site's own, another pull would only add to the
    /// queue.
    private boolean queuesBehindAPull(PeerState peerState) {
        return peerState.isDelayed() && pulls.values().stream().anyMatch(pull -> !pull.isOvertakenBy(peerState));
    }

    /// Unless there is a gap, the missing push may still be gathered, or be part of a burst
    /// that is under way. That may also be the push of a third site, which the sender has left out.
    private static long graceMillis(PeerState peerState) {
        return peerState.hasGap() ? GRACE_MILLIS : UpdatePublisher.GATHER_MILLIS_MAX + GRACE_MILLIS;
    }

    /// Returns a number for a pull or a cursor.
    private long nextNumber() {
        lastNumber = (lastNumber + 1) & Rank.NUMBER_MAX;
        return lastNumber;
    }

    private long failedMillis(PeerState peerState) {
        return failedMillis.getOrDefault(peerState.name(), Long.MIN_VALUE);
    }

    /// Does what is due. If this throws, the mesh can still be used.
    ///
    /// @return how many milliseconds may pass before the next step
    /// @throws EpochEndedException after which it cannot
    long step() {
        long now = context.millis();
        if (now >= nextTickMillis) {
            nextTickMillis = now + UpdatePublisher.TICK_MILLIS;
            pulls.values().stream().filter(AntiEntropyPull::hasJustAsked).forEach(pull -> hurry(pull.peerState()));
            publishers.tick();
            endPulls(pull -> pull.isInTheWay() || !pull.repeatIfLost(), false);
            pullIfBehind();
            keepHouse(now);
        }
        return Math.max(0, nextTickMillis - context.millis());
    }

    private void keepHouse(long now) {
        List<PullCursor> ending =
                cursors.values().stream().filter(PullCursor::mustEnd).toList();
        cursors.values().removeAll(ending);
        ending.forEach(PullCursor::close);
        if (now >= nextTidyMillis) {
            nextTidyMillis = now + UpdatePublisher.HEARTBEAT_MILLIS;
            if (context.site().hasEnded()) { // These links do not vouch for what has come since.
                throw EpochEndedException.superseded();
            }
            peerStates.all().stream()
                    .filter(peerState -> peerState.needsMending(now) && !isPulling(peerState))
                    .forEach(PeerState::doubt);
            peerStates.all().stream()
                    .filter(peerState -> !peerState.isHeard(now))
                    .forEach(PeerState::rest);
            boolean writesWait = false;
            try {
                writesWait = !peerStates.trySave();
            } finally { // A store that has no room for the links may get some by tidying.
                if (!writesWait && !isRefilling() && context.site().tidy()) {
                    nextTidyMillis = now;
                }
            }
            if (!writesWait) {
                if (peerStates.all().stream().anyMatch(it -> it.agreement().isConfined())) {
                    repairConfinedLinks();
                }
                quarantine.ifPresent(it -> it.endIfDue(peerStates, now));
            }
        }
    }

    private void repairConfinedLinks() {
        if (context.site().mustRefetch()) {
            peerStates.disown();
            throw new EpochEndedException("refused writes have been purged, so the site fetches their keys again");
        }
        new LostWrites(context).step(peerState -> {
            endPulls(pull -> pull.peerState().equals(peerState), true);
            peerStates.restart(peerState, peerState.share());
        });
    }

    /// While dropped or lost keys come back, an old version would get a reprise before the newest
    /// has come.
    private boolean isRefilling() {
        return (context.isQuarantined() && !SiteQuarantine.hasCompared(peerStates, context.millis()))
                || (pulls.values().stream()
                                .anyMatch(pull -> pull.peerState().has().isEmpty() && !pull.isStuck())
                        && context.site().hasDropped());
    }

    /// Forgets the sites that somebody has removed. One more message would bring such a site back.
    void forgetRemoved() {
        peerStates.dropRemoved();
        endPulls(pull -> !peerStates.all().contains(pull.peerState()), true);
    }

    /// Sends the last push, and saves the peer states, so that the next start asks for nothing
    /// twice.
    void finish() {
        publishers.sendWaiting();
        peerStates.all().forEach(PeerState::rest);
        peerStates.save();
    }

    /// The newest revision that a site may still have to get from here.
    long written(String name) {
        return publishers.written(name);
    }

    /// Whether the site waits before it tries again what it could not merge.
    boolean pauses() {
        return peerStates.all().stream().anyMatch(peerState -> peerState.pause().lasts(context.millis()));
    }

    /// Says from which sites nothing comes although this one is behind; empty if there are none.
    Optional<String> stall() {
        return peerStates.all().stream()
                .filter(peerState -> peerState.isStalled(context.millis()))
                .map(PeerState::name)
                .reduce((first, second) -> first + ", " + second)
                .map(names -> "catching up with " + names + " has made no progress for " + PeerState.STALL_MILLIS / 1000
                        + " seconds; the network may be too slow, or lose long messages")
                .or(this::quarantinedPeer);
    }

    private Optional<String> quarantinedPeer() {
        return peerStates.all().stream()
                .filter(it -> it.report().isQuarantined() && it.isHeard(context.millis()))
                .findFirst()
                .map(it -> it.name() + " was recovered from damage, and only receives; see lbclient site status there");
    }

    /// Tells how the other sites are.
    List<PeerStatus> peers() {
        long now = context.millis();
        return peerStates.all().stream()
                .map(peer -> PeerStatus.of(peer, written(peer.name()), now))
                .toList();
    }

    @Override
    public void close() {
        endPulls(_ -> true, true);
        cursors.values().forEach(PullCursor::close);
    }
}
