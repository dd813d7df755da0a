package dev.longboat.server.node;

import dev.longboat.access.Access;
import dev.longboat.access.Right;
import dev.longboat.api.KeyRange;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.calls.NoSite;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Sites;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.site.Conflicts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.grpc.server.AccessMessages;
import dev.longboat.mesh.BrokerOptions;
import dev.longboat.mesh.Introduction;
import dev.longboat.mesh.PeerStatus;
import dev.longboat.mesh.Share;
import dev.longboat.mesh.SiteDriver;
import dev.longboat.mesh.SiteGrants;
import dev.longboat.mesh.SiteOptions;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.Grant;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.proto.v1.OtherSite;
import dev.longboat.proto.v1.SiteChange;
import dev.longboat.proto.v1.SiteStatus;
import dev.longboat.proto.v1.Stranger;
import dev.longboat.rows.RangeSet;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.SiteConfig;
import dev.longboat.server.health.ClockCheck;
import dev.longboat.server.health.SiteCheck;
import dev.longboat.server.listen.Backing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// This server as a site, as its APIs report it. Safe for concurrent use. Lifetime: must be
/// closed before the store.
public final class RunningSite implements Sites, AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.RunningSite");
    private static final int CONFLICTS_COUNTED = 1000;
    private static final Duration RETRY = Duration.ofMillis(100);

    private final Store store;
    private final SiteDriver driver;
    private final Around around;
    private final ConflictCount conflicts;

    /// @param wantsCertificates whether the server refuses clients that show none
    /// @throws ConfigException when a file cannot be used, or the store is that of another site
    RunningSite(SiteConfig config, Backing backing, Access access, boolean wantsCertificates) throws ConfigException {
        boolean allowsGuests =
                SiteConfig.isLoopback(config.broker()) && config.keys().isEmpty() && !wantsCertificates;
        this.around =
                new Around(config, backing, access, allowsGuests, config.keys().map(KeyFolder::new));
        this.store = backing.store();
        this.conflicts = new ConflictCount(() -> Conflicts.count(store, CONFLICTS_COUNTED), Clock.system());
        SiteOptions options =
                new SiteOptions(config.name(), config.share(), config.brokerOptions(), config.heartbeat(), around);
        try {
            this.driver = SiteDriver.start(store, options);
        } catch (IllegalArgumentException e) {
            throw new ConfigException("--site: " + e.getMessage()
                    + ". A new site starts with a directory of its own (--data), and fills it from the others");
        }
    }

    /// What the site asks the server.
    ///
    /// @param allowsGuests whether the settings let sites in that nobody has introduced
    private record Around(
            SiteConfig config, Backing backing, Access access, boolean allowsGuests, Optional<KeyFolder> keys)
            implements SiteOptions.Surroundings {
        @Override
        public boolean speaks() {
            return backing.member()
                    .map(member -> member.here().getRole() == NodeState.Role.LEADER)
                    .orElse(true);
        }

        /// A node that has not caught up may not know of the users yet.
        @Override
        public boolean acceptsAnybody() {
            return access.trouble().isEmpty() && isOpen();
        }

        /// No process of the machine may write through the broker if the ports would refuse it.
        boolean isOpen() {
            return allowsGuests && access.needsNoLogin();
        }

        @Override
        public List<Introduction> exchange(Introduction own) {
            return keys.map(folder -> folder.exchange(own)).orElse(List.of());
        }

        @Override
        public Optional<String> clientId() {
            return config.clientId();
        }

        @Override
        public Optional<BrokerOptions> renewedBroker() {
            try {
                return Optional.of(config.brokerOptions());
            } catch (ConfigException e) { // The files may be half replaced.
                LOGGER.log(System.Logger.Level.DEBUG, "the files for the broker cannot be read again", e);
                return Optional.empty();
            }
        }
    }

    /// Returns what a server without `--site` tells about sites. If its store is that of a site,
    /// the option may have been forgotten, so the log says the same.
    public static Sites withoutSite(Store store) {
        try {
            return SiteStore.knownNameOf(store).map(RunningSite::warnOf).orElse(Sites.NONE);
        } catch (StoreException _) { // Damage must not keep the server from being read.
            return Sites.NONE;
        }
    }

    private static Sites warnOf(String name) {
        String verdict = "This is the store of the site " + name + ", but it exchanges nothing with other sites."
                + " Start the server with --site " + name
                + " again, unless this is a copy and the site runs elsewhere.";
        LOGGER.log(System.Logger.Level.WARNING, verdict);
        return new NoSite(name, verdict);
    }

    /// Ends the last epoch of a site whose store is served without `--site`. If the directory is an
    /// older copy, the next revisions would otherwise pass for those that other sites have of this
    /// epoch (ME3). A replica cannot write yet.
    ///
    /// @return the thread that goes on trying if the store refuses, as when its disk is full
    public static Optional<Thread> endEpoch(Store store) {
        Optional<StoreException> refusal = store.core().isReplica() ? Optional.empty() : tryToEndEpoch(store);
        refusal.ifPresent(e ->
                LOGGER.log(System.Logger.Level.WARNING, "the site cannot begin a new epoch yet: {0}", e.getMessage()));
        return refusal.map(_ -> Thread.ofPlatform().daemon().name("lb-epoch").start(() -> endEpochLater(store)));
    }

    private static void endEpochLater(Store store) {
        try {
            do {
                Thread.sleep(RETRY);
            } while (tryToEndEpoch(store)
                    .filter(e -> !(e instanceof StoreClosedException))
                    .isPresent());
        } catch (InterruptedException _) {
            // Nobody but the end of the process does this.
        }
    }

    private static Optional<StoreException> tryToEndEpoch(Store store) {
        try {
            SiteStore.nameOf(store).ifPresent(name -> SiteStore.begin(store, name));
            return Optional.empty();
        } catch (StoreException e) { // A full disk must not keep the server from being read.
            return Optional.of(e);
        }
    }

    SiteCheck healthCheck() {
        return new SiteCheck(driver);
    }

    /// Returns the lines about the site that a start prints.
    public List<String> describe() {
        SiteOptions options = driver.options();
        List<String> prefixes = options.share().prefixes();
        Stream<String> lines = Stream.of(
                "  site        " + options.name() + ", sharing "
                        + (options.share().equals(Share.ALL) ? "all keys" : String.join(" and ", prefixes)) + " over "
                        + options.broker().url() + ", topic " + options.broker().topic(),
                around.isOpen()
                        ? "              it accepts sites that nobody has introduced, because the broker is on this machine"
                        : "              it accepts only sites that have been introduced; see lbclient site invite");
        return Stream.concat(lines, driver.quarantine().map("              "::concat).stream())
                .toList();
    }

    @Override
    public SiteStatus status() {
        dev.longboat.mesh.SiteStatus status = driver.status();
        SiteOptions options = driver.options();
        String remarks = ClockCheck.commitsAhead(store)
                .map(it -> " " + it.message() + " " + it.nextStep().replace("`", ""))
                .orElse("");
        return SiteStatus.newBuilder()
                .setName(options.name())
                .setHealth(health(status))
                .setVerdict(driver.quarantine().map(it -> it + " ").orElse("") + status.verdict() + remarks)
                .setBroker(options.broker().url())
                .setTopic(options.broker().topic())
                .addAllShare(options.share().prefixes())
                .addAllSites(status.peers().stream().map(RunningSite::message).toList())
                .addAllStrangers(status.strangers().stream()
                        .map(it -> Stranger.newBuilder()
                                .setName(it.name())
                                .setWhy(it.why())
                                .setLetters(it.letters())
                                .build())
                        .toList())
                .setConflicts(conflicts.at(store.revision()))
                .build();
    }

    @Override
    public SiteStatus.Health health() {
        return health(driver.status());
    }

    private SiteStatus.Health health(dev.longboat.mesh.SiteStatus status) {
        SiteStatus.Health health = SiteStatus.Health.valueOf(status.health().name());
        return health == SiteStatus.Health.HEALTHY
                        && (ClockCheck.commitsAhead(store).isPresent()
                                || driver.quarantine().isPresent())
                ? SiteStatus.Health.DEGRADED
                : health;
    }

    private static List<Grant> messages(SiteGrants grants) {
        return Stream.of(
                        messages(Right.READ, grants.read().minus(grants.write())),
                        messages(Right.WRITE, grants.write().minus(grants.admin())),
                        messages(Right.ADMIN, grants.admin()))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Grant> messages(Right right, RangeSet keys) {
        return keys.ranges().stream()
                .map(range -> AccessMessages.message(new dev.longboat.access.Grant(right, range)))
                .toList();
    }

    private static SiteGrants grants(List<Grant> messages) {
        Function<Right, List<KeyRange>> keys = right -> messages.stream()
                .map(AccessMessages::grant)
                .filter(grant -> grant.right() == right)
                .map(grant -> grant.keys())
                .toList();
        return SiteGrants.of(keys.apply(Right.READ), keys.apply(Right.WRITE), keys.apply(Right.ADMIN));
    }

    private static OtherSite message(PeerStatus peer) {
        return OtherSite.newBuilder()
                .setName(peer.name())
                .setState(OtherSite.State.valueOf(peer.state().name()))
                .setSilentMs(peer.silence().map(Duration::toMillis).orElse(-1L))
                .setBehind(peer.behind().orElse(-1))
                .setWaiting(peer.waiting())
                .setClockAheadMs(peer.clockAhead().toMillis())
                .addAllShare(peer.share().prefixes())
                .setHeartbeatMs(peer.link().heartbeat().toMillis())
                .addAllGranted(peer.link().granted().map(RunningSite::messages).orElse(List.of()))
                .addAllGrantedHere(
                        peer.link().grantedHere().map(RunningSite::messages).orElse(List.of()))
                .addAllRefused(peer.link().refused())
                .addAllRefusedThere(peer.link().refusedThere())
                .build();
    }

    @Override
    public String introduction() {
        return driver.introduction().toString();
    }

    @Override
    public String change(SiteChange change, String author) {
        try {
            return switch (change.getChangeCase()) {
                case ADD -> add(Introduction.parse(change.getAdd()), Optional.empty());
                case CONFINE ->
                    add(
                            Introduction.parse(change.getConfine().getIntroduction()),
                            Optional.of(grants(change.getConfine().getGrantsList())));
                case RECOVER -> recover(change.getRecover());
                case PUBLISH -> publish(change.getPublish());
                case RETIRE -> retire(change.getRetire(), author);
                case REMOVE -> remove(change.getRemove());
                case CHANGE_NOT_SET -> throw new IllegalArgumentException("the request names no change: add or remove");
            };
        } catch (IllegalArgumentException e) {
            throw new RefusedException(ErrorReason.SITE_REFUSED, String.valueOf(e.getMessage()));
        }
    }

    private String add(Introduction other, Optional<SiteGrants> grants) {
        refuseIfInFolder(
                "another key of " + other.site(),
                it -> it.site().equals(other.site())
                        && !it.equals(other)
                        && !it.site().equals(driver.options().name()));
        boolean wasConfined = driver.confines(other.site());
        boolean hasNewKey = driver.add(other, grants);
        String limits = grants.isPresent()
                ? confinement(wasConfined)
                : wasConfined ? " It keeps its grants; to lift them, remove it first." : warningOfNoGrants();
        return hasNewKey
                ? other.site() + " is trusted with its new key, and no longer with the old one." + limits
                : other.site() + " is trusted." + limits
                        + " Unless you have done so, run this there: lbclient site add " + driver.introduction();
    }

    /// At a hub that confines its other sites, the grants have probably been forgotten.
    private String warningOfNoGrants() {
        return driver.status().peers().stream()
                        .anyMatch(peer -> peer.link().granted().isPresent())
                ? " Unlike others here it has no grants, so it may read and purge all shared keys."
                : "";
    }

    private String confinement(boolean wasConfined) {
        return (wasConfined
                        ? " These grants replace its earlier ones, and what was refused is accepted if they allow it."
                        : " It is confined to these grants.")
                + (around.isOpen()
                        ? " But this site accepts any other name without an introduction; --site-keys ends that."
                        : "");
    }

    private String publish(boolean isWanted) {
        if (!isWanted) {
            throw new IllegalArgumentException("publish must be true: a site cannot be told to stop");
        }
        return driver.publish()
                ? "This site publishes again once it has compared its keys with the others; see lbclient site status."
                : "This site publishes already.";
    }

    private String recover(String name) {
        driver.recoverFrom(name);
        return "This site fetches its lost writes from " + name
                + " as soon as that is in reach. They are back when lbclient site status says that both are in step.";
    }

    /// A site that has been removed before may still have keys to end.
    private String retire(String name, String author) {
        if (name.equals(driver.options().name())) {
            throw new IllegalArgumentException(name + " is this site itself; retire it at another one");
        }
        refuseIfInFolder(name, it -> it.site().equals(name));
        boolean wasKnown = driver.remove(name);
        long ended = SiteStore.endLeasesOf(store, name, author);
        if (!wasKnown && ended == 0) {
            throw new IllegalArgumentException("no site " + name + " is known here");
        }
        return name + " is retired. Keys that had a lease there and are now deleted: " + ended + ". " + afterRemoval();
    }

    private String remove(String name) {
        refuseIfInFolder(name, it -> it.site().equals(name));
        if (!driver.remove(name)) {
            throw new IllegalArgumentException("no site " + name + " is known here");
        }
        return name + " is forgotten, and what it wrote stays, even keys with a lease there; --retire ends those. "
                + afterRemoval();
    }

    private String afterRemoval() {
        return around.isOpen()
                ? "If it is still running it comes back, because this site accepts anybody."
                : "Remove it at the other sites too.";
    }

    private void refuseIfInFolder(String what, Predicate<Introduction> isMeant) {
        Optional<Path> file = around.keys().flatMap(folder -> folder.fileOf(isMeant));
        if (file.isPresent()) {
            throw new IllegalArgumentException(
                    what + " stays trusted as long as " + file.get() + " exists; delete that first");
        }
    }

    @Override
    public void close() {
        driver.close();
    }
}
