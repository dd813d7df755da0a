package dev.longboat.mesh;

import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.internal.Rank;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.site.SiteStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// Keeps a store in step with other sites, on the thread `mesh`. The store never waits for it.
/// Safe for concurrent use. Lifetime: must be closed before the store.
///
/// ```java
/// try (SiteDriver site = SiteDriver.start(store, options)) {
///     site.add(Introduction.parse(lineOfOslo));
///     store.put("greeting", "hello");    // soon at Oslo too
/// }
/// ```
public final class SiteDriver implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.mesh");

    /// Messages beyond this are dropped, and their updates are pulled later.
    private static final long INBOX_BYTES_MAX = 8 << 20;

    /// What a message takes in the inbox besides its bytes.
    private static final int OVERHEAD_BYTES = 1024;

    /// How long [#close] waits for the thread.
    private static final long CLOSE_SECONDS = 10;

    private final SiteOptions options;
    private final Keyring keyring;
    private final Clock clock = Clock.system();
    private final BlockingQueue<byte[]> inbox = new LinkedBlockingQueue<>();
    private final AtomicLong inboxBytes = new AtomicLong();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile SiteStatus status = SiteStatus.SILENT;
    private volatile Optional<String> quarantine = Optional.empty();
    private volatile long activeNanos = clock.monotonicNanos();
    private volatile boolean isClosing;

    /// Whether grants may have changed, which must count before the next write is pushed.
    private final AtomicBoolean hasNewTrust = new AtomicBoolean();

    /// The epoch of a start that has failed. The next try takes it, so that tries do not fill the
    /// disk. Confined to the thread `mesh` once that runs.
    private Optional<SiteStore> unused = Optional.empty();

    private SiteDriver(Store store, SiteOptions options) {
        this.options = options;
        this.keyring = new Keyring(store, options.name(), Randomness.system());
    }

    /// Starts to keep a store in step. This does not wait for the broker.
    ///
    /// @throws IllegalArgumentException when the store is that of another site. A replica cannot
    ///     know this yet, and says so in its log
    public static SiteDriver start(Store store, SiteOptions options) {
        SiteDriver driver = new SiteDriver(store, options);
        Optional<ActiveSite> first = store.core().isReplica() ? Optional.empty() : driver.begin();
        Thread.ofPlatform().daemon().name("mesh").start(() -> driver.run(first));
        return driver;
    }

    /// @return empty when the store cannot be written now
    private Optional<ActiveSite> begin() {
        try {
            unused = unused.or(() -> Optional.of(SiteStore.begin(keyring.store(), options.name())));
            ActiveSite activeSite = new ActiveSite(unused.orElseThrow(), options, keyring, clock, this::receive);
            unused = Optional.empty();
            quarantine = activeSite.quarantine();
            status = activeSite.status();
            return Optional.of(activeSite);
        } catch (StoreException e) {
            cannotBegin(e);
            return Optional.empty();
        }
    }

    private void cannotBegin(RuntimeException e) {
        String why = String.valueOf(e.getMessage());
        if (status.storeTrouble().isEmpty()) {
            LOGGER.log(System.Logger.Level.WARNING, "the site cannot start yet: {0}", why);
        }
        status = SiteStatus.failing(why);
    }

    private void receive(byte[] envelope) {
        if (inboxBytes.get() < INBOX_BYTES_MAX) {
            inboxBytes.addAndGet(OVERHEAD_BYTES + envelope.length);
            inbox.add(envelope);
        }
    }

    private Optional<byte[]> await(long millis) throws InterruptedException {
        activeNanos = clock.monotonicNanos();
        Optional<byte[]> envelope = Optional.ofNullable(inbox.poll(millis, TimeUnit.MILLISECONDS));
        envelope.ifPresent(it -> inboxBytes.addAndGet(-OVERHEAD_BYTES - it.length));
        return envelope.filter(_ -> !isClosing);
    }

    private void run(Optional<ActiveSite> first) {
        try {
            for (Optional<ActiveSite> next = first; next.isPresent() || !isClosing; next = beginIfDue()) {
                if (next.isPresent()) {
                    speak(next.get());
                }
                var _ = await(isClosing ? 0 : UpdatePublisher.TICK_MILLIS);
            }
        } catch (InterruptedException _) {
            // Nobody but the end of the process does this.
        } catch (RuntimeException e) {
            LOGGER.log(System.Logger.Level.ERROR, "the site no longer stays in step", e);
            status = SiteStatus.failing(e.toString());
        } finally {
            ended.complete(null);
        }
    }

    private Optional<ActiveSite> beginIfDue() {
        try {
            if (!isClosing && options.surroundings().speaks()) {
                return begin();
            }
            unused = Optional.empty();
            status = SiteStatus.SILENT;
        } catch (IllegalArgumentException e) {
            cannotBegin(e);
        }
        return Optional.empty();
    }

    private void speak(ActiveSite activeSite) throws InterruptedException {
        try (activeSite) {
            while (!isClosing && options.surroundings().speaks()) {
                work(activeSite);
                activeNanos = clock.monotonicNanos();
                quarantine = activeSite.quarantine();
                status = activeSite.status();
            }
            if (isClosing && options.surroundings().speaks()) {
                activeSite.finish();
            }
        } catch (EpochEndedException e) {
            LOGGER.log(System.Logger.Level.INFO, "the epoch of the site has ended: {0}", e.getMessage());
        } catch (StoreException e) {
            LOGGER.log(System.Logger.Level.INFO, "this process no longer speaks for the site: {0}", e.getMessage());
        }
    }

    /// The messages that wait get as much time as the step has taken. After a long step the next
    /// one is due at once, and they would otherwise be taken one at a time.
    private void work(ActiveSite activeSite) throws InterruptedException {
        try {
            long begunNanos = clock.monotonicNanos();
            if (hasNewTrust.getAndSet(false)) {
                activeSite.renewTrust();
            }
            long idleMillis = activeSite.step();
            long endNanos = 2 * clock.monotonicNanos() - begunNanos;
            Optional<byte[]> envelope = await(idleMillis);
            while (envelope.isPresent()) {
                activeSite.take(envelope.get());
                envelope = clock.monotonicNanos() - endNanos < 0 ? await(0) : Optional.empty();
            }
        } catch (EpochEndedException | StoreClosedException e) {
            throw e;
        } catch (RuntimeException e) {
            activeSite.failed(e);
        }
    }

    public SiteOptions options() {
        return options;
    }

    /// Tells how the site was a moment ago. Never blocks.
    public SiteStatus status() {
        return ended.isDone() ? status : status.after(Duration.ofNanos(clock.monotonicNanos() - activeNanos));
    }

    /// Says why this site publishes nothing after a salvage; empty if it does. Never blocks.
    public Optional<String> quarantine() {
        return quarantine.filter(_ -> status.speaks());
    }

    /// Lets a salvaged site publish, once it has compared its keys with the sites in reach.
    ///
    /// @return false if it publishes already
    public boolean publish() {
        return SiteQuarantine.release(keyring.store());
    }

    /// Returns what introduces this site to another one.
    public Introduction introduction() {
        return keyring.signer().own();
    }

    /// Trusts another site, and confines it to some grants, which replace any earlier ones.
    ///
    /// @param grants empty to leave them as they are
    /// @return whether this has replaced another key of that site
    /// @throws IllegalArgumentException when it has the name of this one
    public boolean add(Introduction other, Optional<SiteGrants> grants) {
        if (other.site().equals(options.name())) {
            throw new IllegalArgumentException(other.site() + " is this site itself; introduce it to the others");
        }
        boolean hasReplaced = keyring.add(other, grants);
        hasNewTrust.set(true);
        return hasReplaced;
    }

    /// Accepts once what a confined site holds in the names of others, of the keys that it may
    /// read. A restored hub gets its lost writes back in this way. This does not wait for them.
    ///
    /// @throws IllegalArgumentException when this site does not confine that one
    public void recoverFrom(String site) {
        if (!confines(site)) {
            throw new IllegalArgumentException(
                    "no site " + site + " is confined here; other sites give lost writes back unasked");
        }
        keyring.vouchFor(site);
    }

    /// Whether this site confines another one.
    public boolean confines(String site) {
        return keyring.entries().confined().containsKey(site);
    }

    /// Trusts a site no longer, and stops waiting for it. What it has written stays.
    ///
    /// @return whether it was known
    /// @throws IllegalArgumentException when no site may have this name
    public boolean remove(String site) {
        return keyring.remove(Rank.checkSite(site));
    }

    /// Sends what is left if it can, and ends the thread. If that waits for a write, as in a
    /// cluster whose followers have no room, it is left to end with the store.
    @Override
    public void close() {
        isClosing = true;
        inbox.add(new byte[0]);
        var _ = ended.copy()
                .completeOnTimeout(null, CLOSE_SECONDS, TimeUnit.SECONDS)
                .join();
        if (!ended.isDone()) {
            LOGGER.log(System.Logger.Level.WARNING, "the site still waits for its store, and the stop goes on");
        }
    }
}
