package dev.longboat.s3.schedule;

import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.internal.ScrubStatus;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.BackupStatus;
import dev.longboat.backup.internal.Image;
import dev.longboat.backup.internal.ImageUpload;
import dev.longboat.backup.internal.IndexCodec;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.Lines;
import dev.longboat.backup.internal.Piece;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.FileErrors;
import dev.longboat.engine.internal.core.StoreImages;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Takes the backups of `--backup-to` when they are due and the store has changed. The repository
/// alone says when the last one was taken, so that a restart or another sender keeps the rhythm,
/// and every node knows the age. Confined to one thread, but for [#upkeep], [#lease], [#guard],
/// [#coverage], [#failure], [#overlap], [#beginStop] and [#stop].
///
/// Only the holder of the [OwnerLease] begins a line. A store that has one always goes on with it,
/// whoever holds the lease: its writes must reach a backup, and a restore must learn that it lives.
public final class BackupSchedule {
    /// How long a server at most goes without a look at its store, and how old a listing may be
    /// while a backup is due.
    private static final long LOOK_MILLIS = 5000;

    /// The pause after a first failure. It doubles with each further one.
    private static final long RETRY_MILLIS_MIN = 1000;

    private static final long RETRY_MILLIS_MAX = 60_000;

    /// An election that is over within this time is no failure.
    private static final long ELECTION_MILLIS = 15_000;

    /// How long the last backup waits for a leader. The other nodes may have stopped already.
    private static final long LAST_BARRIER_MILLIS = 1000;

    private static final int LAST_ATTEMPTS_MAX = 5;

    private final BackupOrigin origin;
    private final long everyMillis;
    private final Clock clock;
    private final BackupLog log;
    private final BackupConnection place;
    private final StoreImages images;
    private final RevocableImage source;
    private final OwnerLease lease;
    private final Lineage lineage;
    private final SenderChoice choice;
    private final BackupUpkeep upkeep;
    private final BackupListing listing = new BackupListing();
    private final Map<String, String> fingerprints = new HashMap<>();

    /// The index that was published or read last.
    private Optional<BackupIndex> lastIndex = Optional.empty();

    /// The pieces that the place was found to lack at the stop.
    private Set<Piece> missing = Set.of();

    /// The backup that was found spoilt at the stop; 0 for none. Earlier ones may share its damage.
    private long spoiltNumber;

    /// The number of the backup that the last attempt has published; 0 if it has failed.
    private long published;

    /// When the newest backup was last found to have all changes, by the wall clock.
    private long confirmedMillis;

    // These three are times of the monotonic clock.
    private long nextLookMillis;
    private long listedMillis;
    private long ledMillis;

    private long retryMillis = RETRY_MILLIS_MIN;
    private boolean wasLeading;

    /// The revision that a backup must have because this node stops and leaves no majority; else 0.
    private long owedRevision;

    /// How many files the store had healed before the last backup of this run; -1 before the first.
    private long healedAtBackup = -1;

    private volatile BackupCoverage coverage = BackupCoverage.UNKNOWN;
    private volatile boolean isStopping;
    private volatile boolean hasOverlap;
    private volatile Optional<String> lastFailure = Optional.empty();

    /// The barrier that a step waits for.
    private volatile CompletableFuture<?> barrier = new CompletableFuture<>();

    /// Says that another writer has published a backup meanwhile.
    private static final class OvertakenException extends IOException {
        private static final long serialVersionUID = 1L;

        OvertakenException() {
            super("somebody else has published a backup meanwhile");
        }
    }

    /// @param listener is told each new status, the first one at once
    public BackupSchedule(
            BackupOrigin origin,
            BackupConnection.Opener opener,
            BackupPolicy policy,
            Clock clock,
            Consumer<BackupStatus> listener) {
        this.origin = origin;
        this.everyMillis = policy.every().toMillis();
        this.clock = clock;
        this.log = new BackupLog(clock, listener);
        this.place = new BackupConnection(opener, clock);
        this.images = new StoreImages(origin.store().core());
        this.source = new RevocableImage(images);
        this.lease = new OwnerLease(opener, clock);
        this.lineage = new Lineage(origin, images);
        this.choice = new SenderChoice(origin, place, clock);
        this.upkeep = new BackupUpkeep(origin.store(), new BackupConnection(opener, clock), policy, clock, log);
        this.nextLookMillis = nowMillis();
        this.ledMillis = nextLookMillis;
    }

    private long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
    }

    /// Does what is due. This may wait for the bucket.
    public void step() {
        boolean isLeading = origin.isLeading();
        boolean isElected = isLeading && !wasLeading;
        wasLeading = isLeading;
        if (isElected || nowMillis() >= nextLookMillis) {
            long pauseMillis = attempt();
            nextLookMillis = nowMillis() + pauseMillis;
        }
    }

    /// @return the milliseconds until the next look
    private long attempt() {
        try {
            list();
            Optional<String> objection = objection();
            if (objection.isPresent()) {
                upkeep.pause();
                reportAge();
                noteFailure(Level.ERROR, "no backup is taken: " + objection.get());
                return LOOK_MILLIS;
            }
            long beganMillis = clock.wallMillis();
            barrier = origin.store().barrier().copy();
            if (isStopping) {
                return 0;
            }
            barrier.join();
            lineage.choose(listing.lines());
            long pauseMillis = look(beganMillis);
            ledMillis = nowMillis();
            retryMillis = RETRY_MILLIS_MIN;
            lastFailure = Optional.empty();
            log.works();
            return Math.min(pauseMillis, LOOK_MILLIS);
        } catch (OvertakenException e) {
            place.close();
            return origin.store().core().isReplica() ? 0 : failed(FileErrors.describe(e));
        } catch (IOException | RuntimeException e) {
            Throwable cause = e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
            if (cause instanceof NotLeadingException || cause instanceof StoreClosedException) {
                return withoutLeader();
            }
            return failed("the backup has failed: " + FileErrors.describe(cause));
        }
    }

    /// Claims the destination, and returns why this store must not write now; empty if it may.
    private Optional<String> objection() throws IOException {
        if (foreignStore().isEmpty()) {
            Optional<String> owner =
                    lease.claim(new OwnerLease.Claimant(origin.series(), origin.founder(), origin.address(), true));
            boolean hasLine = !lineage.ownEnds(listing.lines()).isEmpty();
            if (owner.isPresent() || !hasLine) {
                var _ = listing.advance(place);
            }
            if (foreignStore().isEmpty()) {
                return owner.filter(_ -> !hasLine)
                        .map(clause -> clause + ". Stop that owner, or give this store another --backup-to (in Java,"
                                + " BackupPlan.to). An owner that has died is replaced after "
                                + OwnerLease.LIFE.toSeconds() + " s");
            }
        }
        lease.release();
        return foreignStore();
    }

    private Optional<String> foreignStore() {
        UUID id = origin.store().id();
        return listing.headers().reversed().stream()
                .findFirst()
                .filter(newest -> !newest.store().equals(id))
                .map(newest -> place + " holds backups of store " + newest.store() + ", not of " + id
                        + ": restore them, or name another place");
    }

    /// The next backup must follow an election at once, so there is no growing pause.
    /// A node also closes its store when a snapshot replaces it.
    private long withoutLeader() {
        choice.forgetWait();
        if (nowMillis() - ledMillis >= ELECTION_MILLIS) {
            ledMillis = nowMillis();
            log.failure(Level.WARNING, "the backup has failed: this node has no leader, or lags behind it");
        }
        return 0;
    }

    private long failed(String message) {
        noteFailure(Level.WARNING, message);
        place.close();
        choice.forgetWait();
        long pauseMillis = retryMillis;
        retryMillis = Math.min(2 * retryMillis, Math.clamp(everyMillis, LOOK_MILLIS, RETRY_MILLIS_MAX));
        return pauseMillis;
    }

    /// Lists the place once a minute, and more often while a backup is due.
    private void list() throws IOException {
        Optional<IndexHeader> last = listing.lines().newestOf(lineage.series());
        if (place.renew()) {
            listing.refresh(place);
            if (last.isPresent() && listing.isEmpty()) {
                log.failure(Level.ERROR, "all backups in " + place + " are gone: deleted, or no longer mounted");
            }
            listedMillis = nowMillis();
        } else if (nowMillis() - listedMillis >= LOOK_MILLIS
                && (last.isEmpty() || (millisUntilNext(last.get()) == 0 && hasChanged(last.get())))) {
            var _ = listing.advance(place);
            listedMillis = nowMillis();
        }
        if (last.isEmpty()) {
            reportAge(); // It is then known even while there is no leader.
        }
    }

    /// @param beganMillis the store has all that was acknowledged before this time
    private long look(long beganMillis) throws IOException {
        Lines lines = listing.lines();
        Optional<IndexHeader> last = lines.newestOf(lineage.series());
        boolean isOwn = last.filter(choice::continues).isPresent();
        Optional<BackupIndex> own = isOwn ? indexOf(last.orElseThrow()) : Optional.empty();
        boolean isUrgent = last.isEmpty()
                || lines.isReplaced(last.get())
                || (isOwn && (isSpoilt(own) || isHealedSince(last.get())));
        boolean hasChanged = isUrgent || hasChanged(last.orElseThrow());
        if (!hasChanged && last.orElseThrow().isSound()) {
            confirmedMillis = beganMillis;
        }
        reportAge();
        own.ifPresentOrElse(
                index -> upkeep.tend(lines.prunable(index.header().series(), beganMillis), index), upkeep::pause);
        long millisLeft = isUrgent || isStopping ? 0 : millisUntilNext(last.orElseThrow());
        // A node that stops now would have to send all its files, and this one only what is new.
        if (millisLeft > 0 && !(isOwn && hasChanged && origin.isLosingMajority())) {
            return millisLeft;
        }
        boolean isWanted = hasChanged || own.filter(this::hasOtherFiles).isPresent();
        boolean isOwed = last.map(IndexHeader::revision).orElse(0L) < owedRevision;
        return isOwed || (isWanted && choice.sends(last, listing.nextNumber()))
                ? millisUntilNext(take(lines, last))
                : everyMillis;
    }

    /// A single server also sends files that have no new change, so that it can repair them.
    private boolean hasOtherFiles(BackupIndex last) {
        return images.hasDroppedFileOf(last.catalogue())
                || (!origin.store().core().isReplica() && images.hasFileBeyond(last.catalogue()));
    }

    /// Whether a backup has damage that the store may have lost since.
    private boolean isHealedSince(IndexHeader last) {
        ScrubStatus damage = origin.store().core().scrub().status();
        return !last.isSound() && damage.findings().isEmpty() && damage.healed() != healedAtBackup;
    }

    /// Whether a restore would fail, because the newest index or a piece of this one is damaged.
    private boolean isSpoilt(Optional<BackupIndex> own) {
        return own.isEmpty()
                || listing.damaged().higherKey(own.get().number()) != null
                || own.get().storedPieces().anyMatch(piece -> upkeep.isLost(piece) || missing.contains(piece));
    }

    private boolean hasChanged(IndexHeader last) {
        return last.provenance().map(from -> images.hasEntryAfter(from.entry())).orElse(true);
    }

    private void reportAge() throws IOException {
        boolean hadOverlap = hasOverlap;
        hasOverlap = listing.lines().current().size() > 1;
        overlap().filter(_ -> !hadOverlap).ifPresent(message -> log.failure(Level.ERROR, message));
        coverage = BackupCoverage.of(listing.lines().of(lineage.series()), choice::continues)
                .spoiltUpTo(spoiltNumber);
        log.protectedUntil(coverage.sound().stream()
                .mapToLong(good -> Math.max(good.takenMillis(), confirmedMillis))
                .findFirst());
    }

    /// A backup from far in the future, by a clock that was wrong, holds up no other.
    private long millisUntilNext(IndexHeader last) {
        long ageMillis = clock.wallMillis() - last.takenMillis();
        return ageMillis < -everyMillis ? 0 : Math.max(0, everyMillis - ageMillis);
    }

    /// Returns the index of a backup; empty if it is damaged.
    private Optional<BackupIndex> indexOf(IndexHeader header) throws IOException {
        if (lastIndex.filter(index -> index.header().equals(header)).isEmpty()) {
            try {
                lastIndex = Optional.of(new IndexCodec(place).read(header.number()));
            } catch (DamagedFileException _) {
                lastIndex = Optional.empty(); // The upkeep reports it.
            }
        }
        return lastIndex;
    }

    private IndexHeader take(Lines lines, Optional<IndexHeader> last) throws IOException {
        long number = listing.nextNumber();
        boolean isSteady = published > 0
                && published == number - 1
                && last.filter(it -> it.number() == published).isPresent();
        published = 0;
        Optional<IndexHeader> shared = last.or(() ->
                lines.headers().stream().filter(it -> it.number() == number - 1).findAny());
        Optional<BackupIndex> before = shared.isPresent() ? indexOf(shared.get()) : Optional.empty();
        Map<String, Long> present = isSteady ? Map.of() : place.list(Piece.FOLDER);
        Predicate<Piece> isLost = piece -> upkeep.isLost(piece) || !(isSteady || piece.isIn(present));
        long takenMillis = clock.wallMillis();
        long healed = origin.store().core().scrub().status().healed();
        BackupIndex index;
        try (Image image = source.take(isSteady && !isSpoilt(before))) {
            ImageUpload.Known known = new ImageUpload.Known(before, isLost, present, fingerprints);
            index = new ImageUpload(place, image, number, known, this::checkNotOvertaken)
                    .send(lineage.series(), takenMillis, Optional.of(provenance(lines, last, number)));
        }
        checkNotOvertaken();
        if (!BackupListing.publish(place, index)) {
            throw new OvertakenException();
        }
        healedAtBackup = healed;
        notePublished(index);
        return index.header();
    }

    private IndexHeader.Provenance provenance(Lines lines, Optional<IndexHeader> last, long number) throws IOException {
        long follows =
                last.isPresent() ? lineage.follows(lines, last.get()) : lineage.follows(lines, number, lease.since());
        return new IndexHeader.Provenance(
                last.map(lines::first).orElse(number),
                follows,
                origin.name(),
                origin.host(),
                images.recordLast(),
                images.lastEntry(),
                images.lastCommitMillis());
    }

    /// Ends a long backup early if it can no longer be published.
    private void checkNotOvertaken() throws IOException {
        if (nowMillis() - listedMillis >= (isStopping ? RETRY_MILLIS_MIN : LOOK_MILLIS)) {
            if (listing.advance(place)) {
                throw new OvertakenException();
            }
            listedMillis = nowMillis();
        }
    }

    private void notePublished(BackupIndex index) throws IOException {
        IndexHeader header = index.header();
        published = header.number();
        listedMillis = nowMillis();
        lastIndex = Optional.of(index);
        listing.add(header);
        lineage.published(header);
        upkeep.tend(listing.lines().prunable(header.series(), clock.wallMillis()), index);
        if (header.isSound()) {
            confirmedMillis = header.takenMillis();
            log.published(header, place);
        } else {
            log.failure(
                    Level.ERROR,
                    "the backup in " + place + " has the damage of the store: "
                            + index.catalogue().damaged());
        }
        reportAge();
    }

    /// Reports what no step expects, such as a missing library. Any thread may call this.
    void noteFailure(Throwable cause) {
        noteFailure(Level.ERROR, "the backup has failed: " + cause);
    }

    private void noteFailure(Level level, String message) {
        lastFailure = Optional.of(message);
        log.failure(level, message);
    }

    /// Says why backups cannot be taken, pruned or checked now, or that they [#overlap].
    public Optional<String> failure() {
        return place.stall()
                .or(lease.connection()::stall)
                .or(() -> lastFailure)
                .or(upkeep::failure)
                .or(this::overlap);
    }

    /// Says that a restore would fail without a person's choice.
    public Optional<String> overlap() {
        return hasOverlap
                ? Optional.of(place + " has histories that overlap, as when a copy or a former owner has run, so a"
                        + " restore needs a choice. Stop the store that is not wanted there, and delete its line;"
                        + " lbclient backups " + place + " lists them")
                : Optional.empty();
    }

    public BackupCoverage coverage() {
        return coverage;
    }

    /// Says that the server takes no more calls, and ends the wait of a step for a leader.
    public void beginStop() {
        isStopping = true;
        barrier.completeExceptionally(new StoreClosedException("the server stops"));
    }

    /// Takes the last backup, after [#beginStop] and the last step. This may wait for the bucket.
    ///
    /// A single server then flushes, and sends the files that its next start needs. They come
    /// second, so that a slow link is used for the writes first.
    ///
    /// @return why it has failed; empty if it has not
    public Optional<String> finish() {
        return finish(true, true);
    }

    /// @param isStoreClosing false if the store goes on, and so must keep its housekeeping
    /// @param owes whether it sends what is missing even if that is the job of another node
    Optional<String> finish(boolean isStoreClosing, boolean owes) {
        images.noteStop();
        Optional<String> failure = Optional.empty();
        for (int attempt = 0; attempt < LAST_ATTEMPTS_MAX; attempt++) {
            try {
                var _ = place.renew();
                listing.refresh(place);
                failure = lastObjection();
                if (failure.isEmpty()) {
                    owedRevision = owes && owedRevision == 0 ? origin.store().revision() : owedRevision;
                    checkNewest();
                    var _ = look(clock.wallMillis());
                    if (isStoreClosing && !origin.store().core().isReplica()) {
                        images.settleForClose();
                        var _ = look(clock.wallMillis());
                    }
                }
                break;
            } catch (IOException | RuntimeException e) {
                failure = Optional.of(FileErrors.describe(e));
                place.close();
            }
        }
        return failure;
    }

    /// Reads the newest index and lists its pieces, because the last backup builds on them, and the
    /// directory may be deleted after it. The upkeep would notice a loss only within a minute.
    private void checkNewest() throws IOException {
        Optional<IndexHeader> newest =
                listing.lines().newestOf(lineage.series()).filter(choice::continues);
        if (newest.isEmpty()) {
            return;
        }
        lastIndex = Optional.empty();
        Optional<BackupIndex> index = indexOf(newest.get());
        Map<String, Long> present = place.list(Piece.FOLDER);
        missing = index.stream()
                .flatMap(BackupIndex::storedPieces)
                .filter(piece -> !piece.isIn(present))
                .collect(Collectors.toSet());
        if (isSpoilt(index)) {
            spoiltNumber = newest.get().number();
            published = 0;
            BackupLog.LOGGER.log(
                    Level.WARNING,
                    "backup " + spoiltNumber + " in " + place
                            + " has lost objects, so the last backup sends them again");
        }
    }

    /// Without a leader, a node may lag, and cannot judge the backups of others. So it only goes on
    /// from one that it has reached.
    private Optional<String> lastObjection() throws IOException {
        boolean isCurrent = origin.store()
                .barrier()
                .handle((_, failure) -> failure == null)
                .completeOnTimeout(false, LAST_BARRIER_MILLIS, TimeUnit.MILLISECONDS)
                .join();
        Optional<String> objection = objection();
        if (objection.isEmpty() && (isCurrent || lineage.hasReached(listing.lines()))) {
            lineage.choose(listing.lines());
        } else if (objection.isEmpty()) {
            objection = Optional.of("this node has no leader");
        }
        reportAge();
        return objection;
    }

    /// Returns the work that must not hold up a backup, and so belongs on another thread.
    public BackupUpkeep upkeep() {
        return upkeep;
    }

    /// Returns the lease, whose renewal must not wait for a backup.
    OwnerLease lease() {
        return lease;
    }

    /// Reports a stalled request, and gives up a backup if the store needs the space of its files.
    public void guard() {
        place.reportStall(log);
        lease.connection().reportStall(log);
        upkeep.reportStall();
        source.revokeIfInTheWay();
    }

    /// Lets go of the store, without waiting for the bucket.
    public void stop() {
        log.stop();
        place.stop();
        upkeep.stop();
        source.stop();
    }

    /// Closes the place, after the last step.
    public void disconnect() {
        place.close();
    }
}
