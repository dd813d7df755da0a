package dev.longboat.mesh;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.rows.RangeSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// The [PeerState]s of a site, which it keeps in its store under `m/link/NAME`. They are always
/// saved together, because the watermark of one site may rest on that of another. Confined to the
/// thread `mesh`.
final class PeerStates {
    private static final String PREFIX = "m/link/";

    /// How many bytes of pushes all peer states together may hold back.
    private static final long HELD_BYTES_MAX = 16 << 20;

    /// How long [#trySave] waits at first. The site is not yet out of reach for the others then.
    private static final long WAIT_MILLIS = PeerState.SILENCE_MILLIS - 2 * UpdatePublisher.HEARTBEAT_MILLIS;

    private static final long WAIT_MILLIS_MAX = 8 * WAIT_MILLIS;

    private final SiteStore site;
    private final Share share;
    private final Runnable restarted;
    private final SortedMap<String, PeerState> byName = new TreeMap<>();
    private Optional<Write> underWay = Optional.empty();
    private Trust trust = Trust.ANYBODY;
    private long heartbeatMillis = UpdatePublisher.HEARTBEAT_MILLIS;

    /// The keys that the store is known to take for offered, for shared, and for writable.
    private List<RangeSet> recordedShare = List.of();

    /// Doubles with each write that takes longer, or a store that is only slow might never merge.
    private long waitMillis = WAIT_MILLIS;

    /// A write of peer states whose end has not been noted yet.
    private record Write(CompletableFuture<Commit> commit, Map<PeerState, PeerCheckpoint> checkpoints) {}

    /// @param restarted is run when a peer state begins anew
    PeerStates(SiteStore site, Share share, Runnable restarted) {
        this.restarted = restarted;
        this.site = site;
        this.share = share;
        try (Snapshot now = site.store().snapshot();
                KeyCursor saved = now.range(KeyRange.prefix(Keyspace.SITES, PREFIX), Order.ASCENDING)) {
            while (saved.next()) {
                String name = saved.current().key().text().substring(PREFIX.length());
                PeerCheckpoint checkpoint =
                        MessageCodec.checkpoint(saved.current().value().bytes());
                byName.put(name, new PeerState(name, checkpoint, true));
            }
        }
    }

    /// Gives up the watermarks that were saved before a salvage, because they claim lost rows.
    void restartSalvaged() {
        long salvaged = site.disowned();
        for (PeerState peerState : all()) {
            if (peerState.checkpoint().since() < salvaged) {
                restart(peerState, peerState.share());
            }
        }
    }

    static Key keyOf(String name) {
        return Key.of(Keyspace.SITES, PREFIX + name);
    }

    Collection<PeerState> all() {
        return byName.values();
    }

    Optional<PeerState> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    Trust trust() {
        return trust;
    }

    /// The heartbeat that this site wants.
    long heartbeatMillis() {
        return heartbeatMillis;
    }

    long heartbeatMillisTo(String name) {
        return find(name).map(it -> it.agreement().heartbeatMillis()).orElse(heartbeatMillis);
    }

    /// Sets this site's side of all links. Those whose grants change begin anew.
    void configure(Trust trusted, long wantedHeartbeatMillis) {
        trust = trusted;
        heartbeatMillis = wantedHeartbeatMillis;
        all().stream()
                .filter(it -> trusted.accepts(it.name()))
                .forEach(it -> agree(it, it.share(), it.agreement().theirs()));
    }

    /// See [Publishers].
    boolean isDirect() {
        return !trust.confined().isEmpty() || isQuietOrConfined();
    }

    private boolean isQuietOrConfined() {
        return heartbeatMillis > UpdatePublisher.HEARTBEAT_MILLIS
                || all().stream()
                        .anyMatch(it -> it.agreement().theirs().grants().isPresent());
    }

    /// Whether a site that this one accepts may send it nothing but broadcasts.
    boolean needsBroadcasts() {
        return !isQuietOrConfined() || trust.acceptsAnybody();
    }

    /// @param to empty for all sites
    LinkTerms termsFor(Optional<String> to) {
        return new LinkTerms(true, isDirect(), heartbeatMillis, to.map(trust.confined()::get));
    }

    /// A site that has never been heard is sent no updates. It compares first.
    Outflow outflowTo(String name) {
        return find(name)
                .map(it -> Outflow.under(it.agreement(), share.and(it.share())))
                .orElseGet(() -> Outflow.toAll(Share.NONE));
    }

    /// Tells the store which keys are shared: those of the site's share that it may read somewhere.
    /// If it has dropped keys, its watermarks and those that others have of it claim too much, so
    /// all sites compare.
    void recordShare() {
        RangeSet offered = ofAnyLink(it ->
                        it.agreement().theirs().grants().map(SiteGrants::read).orElse(RangeSet.ALL))
                .intersection(new RangeSet(share.ranges()));
        RangeSet taken = ofAnyLink(it -> new RangeSet(it.share().ranges()));
        RangeSet writable = ofAnyLink(
                it -> it.agreement().theirs().grants().map(SiteGrants::write).orElse(RangeSet.ALL));
        List<RangeSet> shared = List.of(offered, offered.intersection(taken), writable);
        if (recordedShare.equals(shared)) {
            return;
        }
        Optional<Operation> change = site.sharing(offered.ranges(), taken.ranges(), writable.ranges());
        if (change.isPresent() && site.hasDropped()) {
            all().forEach(it -> restart(it, it.share()));
            saveWith(Transaction.of(change.get(), site.disowning()), Map.of());
        } else if (change.isPresent()) {
            saveWith(Transaction.of(change.get()), Map.of());
        }
        recordedShare = shared;
    }

    /// A site that knows no other must expect one that shares everything.
    private RangeSet ofAnyLink(Function<PeerState, RangeSet> keys) {
        return all().stream().map(keys).reduce(RangeSet::union).orElse(RangeSet.ALL);
    }

    /// Returns the state of the sender of a message. It begins anew if they share other keys now.
    PeerState of(Envelope envelope) {
        Share common = share.and(envelope.share());
        PeerState peerState = byName.computeIfAbsent(envelope.from(), name -> {
            Agreement first =
                    new Agreement(termsFor(Optional.of(name)), envelope.link().terms(), List.of(), false);
            return new PeerState(
                    name, PeerCheckpoint.first(common, site.store().revision()).under(first), false);
        });
        peerState.reported(envelope);
        agree(peerState, common, peerState.report().terms());
        return peerState;
    }

    private void agree(PeerState peerState, Share common, LinkTerms theirs) {
        Agreement before = peerState.agreement();
        peerState.agree(new Agreement(
                termsFor(Optional.of(peerState.name())), theirs, before.refused(), before.holdsLostWrites()));
        if (!peerState.share().equals(common) || !before.carriesTheSame(peerState.agreement())) {
            restart(peerState, common);
        }
    }

    /// Holds a push back until it can be merged. If all peer states together hold too much, those
    /// with the most drop their oldest messages, whose updates are then pulled.
    void hold(PeerState sender, Envelope push) {
        sender.hold(push);
        while (all().stream().mapToLong(PeerState::heldBytes).sum() > HELD_BYTES_MAX) {
            Collections.max(all(), Comparator.comparingLong(PeerState::heldBytes))
                    .dropOldestPush();
        }
    }

    /// Forgets the sites whose peer states somebody has deleted from the store.
    void dropRemoved() {
        try (Snapshot now = site.store().localSnapshot(View.NEWEST)) {
            all().removeIf(peerState ->
                    peerState.wasSaved() && now.get(keyOf(peerState.name())).isEmpty());
        }
    }

    /// Notes that another site has been set back and has lost updates. Third sites may have left
    /// those out of their messages, trusting that this site would get them from there. So it gives
    /// up all its watermarks, and compares with everybody (ME3).
    void setBack(PeerState peerState) {
        restart(peerState, peerState.share());
        if (!peerState.agreement().isConfined()) { // Nothing is left out for the watermark of such a link.
            all().forEach(PeerState::doubt);
        }
        save();
    }

    /// Notes in the store that this site has itself been set back within an epoch. No watermark of
    /// it can be trusted then, nor one that rests on such a watermark. So it disowns its epochs and
    /// gives up its peer states, and all sites compare (ME3). These peer states must not be used
    /// afterwards.
    void disown() {
        awaitWrite();
        List<Operation> operations = new ArrayList<>(List.of(site.disowning()));
        long revision = site.store().revision();
        for (PeerState peerState : all()) {
            operations.add(saving(
                    peerState,
                    PeerCheckpoint.first(peerState.share(), revision)
                            .rallying(peerState.rollbackCounter().interrupted())
                            .under(peerState.agreement())));
        }
        commit(operations, "");
    }

    /// Returns the count of each [RollbackCounter]. Sites that are not heard need theirs most.
    Map<String, Long> rollbackCounts() {
        return bySite(peerState -> Optional.of(peerState.rollbackCount()));
    }

    /// Returns the number of the last message of each site that has been heard in this epoch.
    Map<String, Long> acks() {
        return bySite(PeerState::heardNumber);
    }

    /// The watermarks that this site has of the sites that it has heard in this epoch. A saved
    /// watermark of any other may stand for fewer keys than are shared now.
    Map<String, Watermark> watermarks() {
        return bySite(peerState -> peerState.heardNumber().isPresent() ? peerState.has() : Optional.empty());
    }

    private <T> Map<String, T> bySite(Function<PeerState, Optional<T>> value) {
        Map<String, T> values = new TreeMap<>();
        all().forEach(peerState -> value.apply(peerState).ifPresent(it -> values.put(peerState.name(), it)));
        return values;
    }

    /// Returns the names of the sites that have been heard lately.
    List<String> heard(long nowMillis) {
        return all().stream()
                .filter(peerState -> peerState.isHeard(nowMillis))
                .map(PeerState::name)
                .toList();
    }

    /// Returns the watermarks that count towards one sender: its own, and those of third sites for
    /// which it may leave out updates ([PeerCheckpoint#isWhole]).
    Map<String, Watermark> watermarksFor(PeerState sender) {
        Map<String, Watermark> watermarks = watermarks();
        all().stream()
                .filter(peerState -> !peerState.equals(sender)
                        && (!peerState.checkpoint().isWhole()
                                || peerState.agreement().isConfined()
                                || sender.agreement().isConfined()))
                .forEach(peerState -> watermarks.remove(peerState.name()));
        return watermarks;
    }

    /// Whether this site has all that a batch leaves out (ME2).
    boolean covers(PeerState sender, Message.UpdateBatch batch) {
        Map<String, Watermark> watermarks = watermarksFor(sender);
        return batch.omitted().entrySet().stream().allMatch(each -> {
            Watermark needed = each.getValue();
            Watermark had = watermarks.get(each.getKey());
            return each.getKey().equals(site.name())
                    ? site.hasPassed(needed.epoch(), needed.revision())
                    : had != null && had.covers(needed);
        });
    }

    /// Returns [PeerCheckpoint#vouchingAfter] for the state of a site; empty if there is no peer
    /// state.
    Optional<Watermark> vouching(String name, long revision) {
        return find(name).flatMap(peerState -> peerState.checkpoint().vouchingAfter(revision));
    }

    void restart(PeerState peerState, Share common) {
        peerState.restart(common, site.store().revision());
        restarted.run();
    }

    void save() {
        saveWith(Transaction.of(), Map.of());
    }

    /// Saves the peer states if one needs it, and waits some seconds at most. A site must go on
    /// sending while its writes wait, as they do in a cluster whose followers have no room.
    ///
    /// @return false while that write waits, and any other would too
    /// @throws StoreException when this write or the one before has failed
    boolean trySave() {
        endWriteIfDone();
        if (underWay.isEmpty() && all().stream().anyMatch(PeerState::needsSaving)) {
            Map<PeerState, PeerCheckpoint> changed = changed(Map.of());
            List<Operation> operations = new ArrayList<>();
            changed.forEach((peerState, checkpoint) -> operations.add(saving(peerState, checkpoint)));
            CompletableFuture<Commit> commit = site.store().commitAsync(guarded(operations));
            underWay = Optional.of(new Write(commit, changed));
            changed.keySet().forEach(PeerState::beginSaving);
            if (endsWithin(commit, WAIT_MILLIS)) {
                waitMillis = WAIT_MILLIS;
            } else if (!endsWithin(commit, waitMillis - WAIT_MILLIS)) {
                waitMillis = Math.min(2 * waitMillis, WAIT_MILLIS_MAX);
            }
            endWriteIfDone();
        }
        return underWay.isEmpty();
    }

    private static boolean endsWithin(CompletableFuture<Commit> commit, long millis) {
        return commit.handle((_, _) -> true)
                .completeOnTimeout(false, millis, TimeUnit.MILLISECONDS)
                .join();
    }

    private void endWriteIfDone() {
        underWay.filter(write -> write.commit().isDone()).ifPresent(this::end);
    }

    private void awaitWrite() {
        try {
            underWay.ifPresent(this::end);
        } catch (StoreException _) {
            // The next write has the same peer states.
        }
    }

    private void end(Write write) {
        underWay = Optional.empty();
        try {
            if (!write.commit().join().succeeded()) {
                throw EpochEndedException.superseded();
            }
            write.checkpoints().forEach(PeerState::saved);
        } catch (CompletionException e) {
            throw e.getCause() instanceof StoreException failure ? failure : e;
        } finally {
            write.checkpoints().keySet().forEach(PeerState::endSaving);
        }
    }

    /// Commits the operations of a transaction together with the peer states, and waits for it.
    ///
    /// @param watermarks those that the site has once this is done
    void saveWith(Transaction transaction, Map<PeerState, Watermark> watermarks) {
        awaitWrite();
        Map<PeerState, PeerCheckpoint> changed = changed(watermarks);
        List<Operation> operations = new ArrayList<>(transaction.then());
        changed.forEach((peerState, checkpoint) -> operations.add(saving(peerState, checkpoint)));
        if (!operations.isEmpty()) {
            commit(operations, transaction.author());
        }
        changed.forEach(PeerState::saved);
    }

    private Map<PeerState, PeerCheckpoint> changed(Map<PeerState, Watermark> watermarks) {
        Map<PeerState, PeerCheckpoint> changed = new LinkedHashMap<>();
        for (PeerState peerState : all()) {
            Watermark watermark = watermarks.get(peerState);
            PeerCheckpoint checkpoint = watermark == null
                    ? peerState.checkpoint()
                    : peerState.checkpoint().having(Optional.of(watermark));
            if (!peerState.isSaved(checkpoint)) {
                changed.put(peerState, checkpoint);
            }
        }
        return changed;
    }

    private Transaction guarded(List<Operation> operations) {
        return new Transaction(List.of(site.isRunning()), operations, List.of());
    }

    private void commit(List<Operation> operations, String author) {
        if (!site.store().commit(guarded(operations).by(author)).succeeded()) {
            throw EpochEndedException.superseded();
        }
    }

    /// A peer state that somebody has deleted is not written again, so that [#dropRemoved] sees it.
    private static Operation saving(PeerState peerState, PeerCheckpoint checkpoint) {
        Key key = keyOf(peerState.name());
        Operation put = new Operation.Put(key, NewValue.of(MessageCodec.encode(checkpoint)));
        Condition isKept = Condition.on(key).exists();
        return peerState.wasSaved()
                ? new Operation.Nested(Transaction.when(isKept).then(put))
                : put;
    }
}
