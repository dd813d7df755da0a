package dev.longboat.server.node;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.TrimSettings;
import dev.longboat.api.View;
import dev.longboat.engine.SiteStore;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.RetentionText;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.TrimConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Gives a store the [TrimSettings] and the rules for prefixes that a start asks for. A new store
/// that serves or follows etcd gets defaults with which it does not grow for ever. Another store
/// keeps what it has, so that no client wipes its history unasked. Confined to one thread at a
/// time.
public final class TrimSetup {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.TrimSetup");
    private static final Duration NEW_HISTORY = Duration.ofHours(24);

    private final ServerConfig config;
    private boolean isDone;

    /// Whether the store has been seen to be new. Clients may write before a cluster can take the
    /// settings.
    private boolean wasNew;

    private boolean hasWarned;

    public TrimSetup(ServerConfig config) {
        this.config = config;
        this.isDone = !holdsEtcdKeys() && config.trim().isEmpty();
    }

    /// Does what must be done before a store is served. A node waits for the leader here only if
    /// its store is new, so that no client writes to that first.
    ///
    /// @throws ConfigException when what the store forgets does not suit what the server is to do
    public void begin(Store store) throws ConfigException {
        check(store);
        try {
            if (!isDone && (!store.isReplica() || isNew(store))) {
                attempt(store);
            }
        } catch (StoreClosedException _) {
            // A snapshot replaces the store, so the cluster is not new.
        }
    }

    private boolean holdsEtcdKeys() {
        return config.etcd().isPresent() || config.follow().isPresent();
    }

    /// Replaces the rules of a store now, if they would refuse the retention that is asked for.
    void makeWayForRetention(Store store) {
        try {
            var _ = RetentionRule.checked(
                    store.prefixHorizons().rules(), config.retention().orElse(Retention.all()));
        } catch (IllegalArgumentException _) {
            config.trim().rules().ifPresent(rules -> configureRules(store, rules));
        }
    }

    /// Refuses like [#begin], and changes nothing.
    void check(Store store) throws ConfigException {
        Retention retention = config.retention().orElse(store.settings().retention());
        if (holdsEtcdKeys() && retention instanceof Retention.Versions) {
            throw fault((config.etcd().isPresent() ? "etcd-port" : "follow") + ": in this store, "
                    + RetentionText.told(retention)
                    + ", so watches would skip versions; give --retention all, or an age");
        }
        checkRules(store, retention);
        if (config.site().isPresent()) {
            try {
                SiteStore.checkMayBeSite(store);
            } catch (IllegalArgumentException e) {
                throw fault("site: " + e.getMessage());
            }
        }
    }

    private void checkRules(Store store, Retention retention) throws ConfigException {
        List<RetentionRule> rules = config.trim().rules().orElse(List.of());
        if (!rules.isEmpty() && isSite(store)) {
            throw fault("retention-for: this store is a site, which must keep one history for the other sites");
        }
        try {
            var _ = RetentionRule.checked(rules, retention);
        } catch (IllegalArgumentException e) {
            throw fault("retention-for: " + e.getMessage());
        }
    }

    private static ConfigException fault(String sentence) {
        return new ConfigException(List.of(sentence));
    }

    /// Whether nothing is left to try.
    boolean isDone() {
        return isDone;
    }

    /// Tries to change the settings, unless that is done. In a cluster this waits for the leader.
    void attempt(Store store) {
        if (isDone) {
            return;
        }
        try {
            store.snapshot().close(); // What this node knows is now as new as the leader's.
            wasNew |= isNew(store);
            configure(store);
        } catch (NotLeadingException | StoreClosedException _) {
            return;
        } catch (StoreException e) {
            if (e instanceof InvalidRequestException && store.isReplica() && !isSite(store)) {
                warnOnce(e);
                return;
            }
            LOGGER.log(System.Logger.Level.ERROR, "what the store forgets stays as it is: {0}", e.getMessage());
        }
        isDone = true;
    }

    /// Whether a store has no keys, no history of any, and no trim settings, as far as this node
    /// knows.
    private static boolean isNew(Store store) {
        if (store.statistics().keys() > 0
                || store.oldestRevision() > 1
                || !store.trimSettings().equals(TrimSettings.defaults())) {
            return false;
        }
        try (Snapshot now = store.localSnapshot(View.NEWEST)) {
            return now.lastChange(KeyRange.all()).isEmpty();
        }
    }

    private void configure(Store store) {
        TrimSettings present = store.trimSettings();
        boolean getsDefaults = wasNew && holdsEtcdKeys() && present.equals(TrimSettings.defaults());
        TrimSettings wanted =
                config.trim().over(getsDefaults ? new TrimSettings(Optional.of(NEW_HISTORY), !isSite(store)) : present);
        if (!wanted.equals(present)) {
            store.configureTrimming(wanted);
            LOGGER.log(
                    System.Logger.Level.INFO,
                    "from now on, {0}",
                    TrimConfig.told(wanted, store.settings().retention()));
        }
        config.trim()
                .rules()
                .filter(rules -> !rules.equals(store.prefixHorizons().rules()))
                .ifPresent(rules -> configureRules(store, rules));
    }

    private static void configureRules(Store store, List<RetentionRule> rules) {
        store.configureRetentionRules(rules);
        LOGGER.log(System.Logger.Level.INFO, "from now on, {0}", RetentionText.told(rules));
        store.trimSettings()
                .compactedHistory()
                .filter(history -> rules.stream().anyMatch(rule -> rule.age().compareTo(history) > 0))
                .ifPresent(history -> LOGGER.log(
                        System.Logger.Level.WARNING,
                        "a rule cannot keep compacted history for longer than --etcd-history, which is {0}",
                        RetentionText.told(history)));
    }

    private boolean isSite(Store store) {
        return config.site().isPresent() || SiteStore.knownNameOf(store).isPresent();
    }

    private void warnOnce(StoreException refusal) {
        if (!hasWarned) {
            hasWarned = true;
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "--retention-for, --etcd-history and --deleted-keys must wait: {0}",
                    refusal.getMessage());
        }
    }
}
