package dev.longboat.mesh;

import dev.longboat.api.KeyRange;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/// What this site knows of another one. Confined to the thread `mesh`.
final class PeerState {
    /// After so long without a message, a site with the usual heartbeat counts as out of reach.
    static final long SILENCE_MILLIS = 3500;

    /// How many bytes of pushes may be held back until the gap before them is closed.
    private static final long HELD_BYTES_MAX = 4 << 20;

    private static final int HELD_MAX = 64;

    /// How far a watermark may move without updates before it is saved. If every move were saved,
    /// each site would move the watermarks of the others for ever.
    private static final int UNSAVED_REVISIONS_MAX = 256;

    /// How long a watermark with holes is kept. Damage can end without a word, as when another node
    /// of a cluster leads, so the sites then compare again.
    private static final long HOLES_MILLIS = 10 * 60_000;

    /// For how long a site counts as near after this one has had all that it held.
    private static final long NEAR_MILLIS = 60_000;

    /// After so long without progress, a site that is behind counts as stalled.
    static final long STALL_MILLIS = 30_000;

    private final String name;
    private final Deque<Envelope> held = new ArrayDeque<>();
    private final Set<String> loggedRefusals = new HashSet<>();
    private final PageLimit pageLimit = new PageLimit();
    private final PullTimeout pullTimeout = new PullTimeout();
    private final MergeBackoff pause = new MergeBackoff();
    private final QueueDelayEstimator delay = new QueueDelayEstimator();
    private PeerCheckpoint checkpoint;
    private Optional<PeerCheckpoint> saved;
    private Optional<Comparison> comparison = Optional.empty();

    /// The rollback counter in a write that is under way. The store may have it at any moment.
    private Optional<RollbackCounter> saving = Optional.empty();

    /// The latest watermark of which the other site has told.
    private Optional<Watermark> told = Optional.empty();

    private OptionalLong heardMillis = OptionalLong.empty();

    /// The number of the last message that has come from the other site.
    private Optional<Long> heardNumber = Optional.empty();

    /// The number of the last message of this site that the other one has taken, if it says so.
    private Optional<Long> ack = Optional.empty();

    /// The newest report of the other site, and the epoch and number of its message.
    private LinkReport report = LinkReport.NONE;

    private long reportEpoch = -1;
    private long reportNumber;

    private boolean isVouchedFor;
    private long heldBytes;
    private long movedMillis;
    private long clockAheadMillis;

    /// When the last message was sent, by the clock of the other site.
    private long sentWallMillis;

    /// When the other site last said that it hears this one, or could not have said so yet.
    private long answeredMillis;

    /// When a page last brought this site closer to the other one.
    private long progressMillis = Long.MIN_VALUE;

    /// Until when the other site counts as near.
    private long nearMillis = Long.MIN_VALUE;

    /// From when on the holes of the watermark are worth a comparison.
    private long mendMillis = Long.MIN_VALUE;

    /// How far a comparison of all keys has come.
    ///
    /// @param begun the responder's watermark from before its first answer, which this site has
    ///     once all keys are compared; empty until that answer
    /// @param left the keys that are still to be compared
    record Comparison(Optional<Watermark> begun, List<KeyRange> left) {}

    PeerState(String name, PeerCheckpoint checkpoint, boolean isSaved) {
        this.name = name;
        this.checkpoint = checkpoint;
        this.saved = Optional.of(checkpoint).filter(_ -> isSaved);
    }

    String name() {
        return name;
    }

    PeerCheckpoint checkpoint() {
        return checkpoint;
    }

    Optional<Watermark> has() {
        return checkpoint.has();
    }

    boolean has(Watermark watermark) {
        return has().filter(had -> had.covers(watermark)).isPresent();
    }

    Agreement agreement() {
        return checkpoint.agreement();
    }

    /// The keys that both sites share.
    Share share() {
        return checkpoint.share();
    }

    /// Those to which this site confines the other one.
    Optional<SiteGrants> grants() {
        return agreement().ours().grants();
    }

    void agree(Agreement next) {
        checkpoint = checkpoint.under(next);
    }

    /// What the [Admission] has logged since the link began.
    Set<String> loggedRefusals() {
        return loggedRefusals;
    }

    /// Whether this site recovers its [LostWrites] from the other one.
    boolean isVouchedFor() {
        return isVouchedFor;
    }

    void vouchFor(boolean vouches) {
        isVouchedFor = vouches;
    }

    LinkReport report() {
        return report;
    }

    /// Takes the report of a message, unless a later one has overtaken it on another topic.
    void reported(Envelope envelope) {
        if (envelope.at().epoch() != reportEpoch || envelope.number() >= reportNumber) {
            report = envelope.link();
            reportEpoch = envelope.at().epoch();
            reportNumber = envelope.number();
        }
    }

    /// Returns after how long without a message a site with some heartbeat is out of reach.
    static long silenceMillis(long heartbeatMillis) {
        return heartbeatMillis * SILENCE_MILLIS / UpdatePublisher.HEARTBEAT_MILLIS;
    }

    void heard(Envelope envelope, long nowMillis, long wallMillis) {
        if (!isBehind()) {
            movedMillis = nowMillis;
        }
        if (!isHeard(nowMillis)) {
            answeredMillis = nowMillis;
        }
        heardMillis.ifPresent(last -> delay.note(nowMillis - last, envelope.wallMillis() - sentWallMillis, nowMillis));
        sentWallMillis = envelope.wallMillis();
        heardMillis = OptionalLong.of(nowMillis);
        heardNumber = Optional.of(envelope.number());
        clockAheadMillis = envelope.wallMillis() - wallMillis;
        told = Optional.of(told.map(watermark -> watermark.then(envelope.at())).orElse(envelope.at()));
        if (!isBehind()) {
            nearMillis = nowMillis + NEAR_MILLIS;
        }
    }

    /// Whether the last message was sent at this time of this site's clock, or later.
    boolean hasSentSince(long millis) {
        return heardMillis.isPresent() && heardMillis.getAsLong() - delay.millis() >= millis;
    }

    Optional<Long> heardNumber() {
        return heardNumber;
    }

    /// Notes what a push says about the messages of this site.
    void acked(Optional<Long> number) {
        ack = number;
    }

    /// Whether the other site says that it has taken neither this message nor a later one. The
    /// message may then still be on its way.
    boolean hasYetToTake(long number) {
        return ack.filter(last -> last < number).isPresent();
    }

    /// Whether its messages queue on their way, as they do on a slow network.
    boolean isDelayed() {
        return delay.millis() >= UpdatePublisher.HEARTBEAT_MILLIS;
    }

    /// Notes that a page has come from the other site, or from one that has the turn before it.
    void progressed(long nowMillis) {
        progressMillis = nowMillis;
    }

    /// Whether the other site is heard, if only now and then, and yet what this one lacks of it has
    /// long ceased to come.
    boolean isStalled(long nowMillis) {
        return isBehind()
                && nowMillis - heardMillis.orElse(nowMillis) < STALL_MILLIS
                && nowMillis - Math.max(movedMillis, progressMillis) >= STALL_MILLIS;
    }

    /// Notes that the other site has just said that it hears this one.
    void answered(long nowMillis) {
        answeredMillis = nowMillis;
    }

    /// Whether the other site goes on talking, and does not hear this one.
    boolean isDeaf() {
        return heardMillis.orElse(answeredMillis) - answeredMillis
                >= silenceMillis(agreement().heartbeatMillis());
    }

    /// Notes that the other site has the watermark of a revision of this one.
    void acknowledged(long revision) {
        checkpoint = checkpoint.acknowledging(revision);
    }

    RollbackCounter rollbackCounter() {
        return checkpoint.rollbackCounter();
    }

    void rallied(long heard) {
        checkpoint = checkpoint.rallying(rollbackCounter().answering(heard));
    }

    /// Returns the count to be sent. It moves only once the store knows that it does, or a crash
    /// would look like a set-back.
    long rollbackCount() {
        RollbackCounter stored = saved.map(PeerCheckpoint::rollbackCounter).orElse(RollbackCounter.FIRST);
        RollbackCounter present = saving.filter(RollbackCounter::isAtRest).orElse(rollbackCounter());
        return stored.isAtRest() ? stored.count() : present.count();
    }

    /// Notes that the rollback counter stands still, because one of the sites is silent.
    void rest() {
        checkpoint = checkpoint.rallying(rollbackCounter().resting());
    }

    /// Notes that updates are about to be merged which the other site had at a watermark.
    void receive(Watermark watermark) {
        checkpoint = checkpoint.receiving(watermark);
    }

    /// Notes that this site now has a watermark.
    void advance(Watermark watermark, long nowMillis) {
        if (!has(watermark)) {
            checkpoint = checkpoint.having(Optional.of(watermark));
            pause.reset();
        }
        if (checkpoint.isWhole()) {
            nearMillis = nowMillis + NEAR_MILLIS;
        }
        comparison = Optional.empty();
        movedMillis = nowMillis;
    }

    /// Whether this site has lately had all that the other one held, and so probably lacks little.
    boolean isNear(long nowMillis) {
        return nowMillis < nearMillis;
    }

    /// Gives up the watermark, so that the sites compare all keys.
    void doubt() {
        checkpoint = checkpoint.having(Optional.empty()).withHoles(false);
        comparison = Optional.empty();
    }

    /// Notes that the next watermark claims updates which have been passed by.
    void passedBy(long nowMillis) {
        if (!checkpoint.hasHoles() || has().isEmpty()) {
            mendMillis = nowMillis + HOLES_MILLIS;
        }
        checkpoint = checkpoint.withHoles(true);
    }

    /// Whether it is time to give up a watermark that has holes.
    boolean needsMending(long nowMillis) {
        return checkpoint.hasHoles() && has().isPresent() && nowMillis >= mendMillis;
    }

    /// Begins anew, because what the other site has sent so far is no longer what it holds.
    ///
    /// @param revision the present one of this site
    void restart(Share common, long revision) {
        loggedRefusals.clear();
        checkpoint = PeerCheckpoint.first(common, revision)
                .rallying(rollbackCounter())
                .under(agreement().refusing(List.of(), false));
        comparison = Optional.empty();
    }

    Comparison comparison() {
        return comparison.orElseGet(() -> new Comparison(Optional.empty(), share().ranges()));
    }

    void compared(Comparison next) {
        if (!next.left().equals(comparison().left())) {
            pause.reset();
        }
        comparison = Optional.of(next);
    }

    PageLimit pageLimit() {
        return pageLimit;
    }

    PullTimeout pullTimeout() {
        return pullTimeout;
    }

    MergeBackoff pause() {
        return pause;
    }

    void hold(Envelope push) {
        held.addLast(push);
        heldBytes += batch(push).size();
        while (held.size() > HELD_MAX || (held.size() > 1 && heldBytes > HELD_BYTES_MAX)) {
            dropOldestPush();
        }
    }

    long heldBytes() {
        return heldBytes;
    }

    void dropOldestPush() {
        drop(held.getFirst());
    }

    private void drop(Envelope push) {
        held.remove(push);
        heldBytes -= batch(push).size();
    }

    /// Takes out a push that follows the watermark without a gap, and whose batch passes a
    /// test. Messages that bring nothing new are dropped.
    Optional<Envelope> takePush(Predicate<Message.UpdateBatch> isCovered) {
        held.stream().filter(it -> has(it, batch(it).through())).toList().forEach(this::drop);
        Optional<Envelope> next = held.stream()
                .filter(this::follows)
                .filter(it -> isCovered.test(batch(it)))
                .findFirst();
        next.ifPresent(this::drop);
        return next;
    }

    /// Whether pushes are held back, and none of them follows the watermark.
    boolean hasGap() {
        return !held.isEmpty() && held.stream().noneMatch(this::follows);
    }

    /// A push of an earlier epoch must wait for a pull once updates of a later one have come. It
    /// would otherwise move [PeerCheckpoint#received] back to a watermark that does not stand for
    /// those.
    private boolean follows(Envelope push) {
        long epoch = push.at().epoch();
        return has(push, push(push).after()) && checkpoint.received().stream().allMatch(it -> it.epoch() == epoch);
    }

    /// Whether this site has a revision of the epoch in which a message was written.
    private boolean has(Envelope envelope, long revision) {
        return has(new Watermark(envelope.at().epoch(), revision));
    }

    private static Message.Push push(Envelope envelope) {
        return (Message.Push) envelope.message();
    }

    static Message.UpdateBatch batch(Envelope push) {
        return push(push).batch();
    }

    Optional<Watermark> told() {
        return told;
    }

    /// Whether the other site has told of a watermark that this one does not have.
    boolean isBehind() {
        return told.isPresent() && !has(told.get());
    }

    /// How many revisions of the other site this one lacks; empty when that is not known.
    /// Those of a restored site may be lower than the watermark, and then count as one.
    OptionalLong revisionsBehind() {
        long least = isBehind() ? 1 : 0;
        return told.isPresent() && has().isPresent()
                ? OptionalLong.of(
                        Math.max(least, told.get().revision() - has().get().revision()))
                : OptionalLong.empty();
    }

    /// Since when the watermark has not moved, although it could have.
    long movedMillis() {
        return movedMillis;
    }

    /// How long ago the other site was last heard; empty if it has not been in this epoch.
    Optional<Duration> silence(long nowMillis) {
        return heardMillis.isEmpty()
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(nowMillis - heardMillis.getAsLong()));
    }

    boolean isHeard(long nowMillis) {
        return isHeardWithin(silenceMillis(agreement().heartbeatMillis()), nowMillis);
    }

    boolean isHeardWithin(long millis, long nowMillis) {
        return heardMillis.isPresent() && nowMillis - heardMillis.getAsLong() < millis;
    }

    long clockAheadMillis() {
        return clockAheadMillis;
    }

    /// Whether the peer state has ever been written to the store.
    boolean wasSaved() {
        return saved.isPresent();
    }

    /// Whether the store has exactly this checkpoint.
    boolean isSaved(PeerCheckpoint wanted) {
        return saved.equals(Optional.of(wanted));
    }

    /// Whether a crash would cost so much that the peer state is worth a write of its own.
    boolean needsSaving() {
        Optional<Watermark> before = saved.flatMap(PeerCheckpoint::has);
        return saved.isEmpty()
                || !saved.get().agreement().equals(agreement())
                || saved.get().rollbackCounter().isAtRest() != rollbackCounter().isAtRest()
                || before.isPresent() != has().isPresent()
                || (before.isPresent()
                        && has().orElseThrow().revision() - before.get().revision() > UNSAVED_REVISIONS_MAX);
    }

    void beginSaving() {
        saving = Optional.of(rollbackCounter());
    }

    void endSaving() {
        saving = Optional.empty();
    }

    void saved(PeerCheckpoint written) {
        saved = Optional.of(written);
    }
}
