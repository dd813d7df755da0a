package dev.longboat.server.node;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreException;
import dev.longboat.api.TrimSettings;
import dev.longboat.api.View;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.SiteEpochs;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.RetentionText;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.TrimConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Gives a store the [TrimSettings] and the rules for prefixes that a start asks for. A new store
/// that serves or follows etcd gets defaults with which it does not grow for ever. Another store
/// keeps what it has, so that no client wipes its history unasked. Immutable.
public final class TrimSetup {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.TrimSetup");
    private static final Duration NEW_HISTORY = Duration.ofHours(24);

    private final ServerConfig config;

    public TrimSetup(ServerConfig config) {
        this.config = config;
    }

    /// Does what must be done before a single store is served. A node has a [ClusterSetup].
    ///
    /// @throws ConfigException when what the store forgets does not suit what the server is to do
    public void begin(Store store) throws ConfigException {
        check(store);
        try {
            KeptSettings present = KeptSettings.of(store);
            KeptSettings start = holdsEtcdKeys() && isNew(store) ? present.with(ofNewStore(store)) : present;
            configure(store, present, start.with(config, KeptSettings.OPTIONS));
        } catch (StoreException e) {
            LOGGER.log(System.Logger.Level.ERROR, "what the store forgets stays as it is: {0}", e.getMessage());
        }
    }

    boolean holdsEtcdKeys() {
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
                SiteEpochs.checkMayBeSite(store.core());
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

    /// Whether a store [is empty][#isEmpty] and has no trim settings.
    static boolean isNew(Store store) {
        return store.trimSettings().equals(TrimSettings.defaults()) && isEmpty(store);
    }

    /// Whether a store has no keys and no history of any, as far as this node knows.
    static boolean isEmpty(Store store) {
        if (store.statistics().keys() > 0 || store.oldestRevision() > 1) {
            return false;
        }
        try (Snapshot now = store.localSnapshot(View.NEWEST)) {
            return now.lastChange(KeyRange.all()).isEmpty();
        }
    }

    /// Returns the trim settings for a new store that holds the keys of etcd.
    TrimSettings ofNewStore(Store store) {
        return config.trim().over(new TrimSettings(Optional.of(NEW_HISTORY), !isSite(store)));
    }

    /// Gives a store the trim settings and the rules that are wanted, where it has others.
    ///
    /// @param present what the store had when that was decided
    void configure(Store store, KeptSettings present, KeptSettings wanted) {
        if (!wanted.trim().equals(present.trim())) {
            store.configureTrimming(wanted.trim());
            LOGGER.log(
                    System.Logger.Level.INFO,
                    "from now on, {0}",
                    TrimConfig.told(wanted.trim(), store.settings().retention()));
        }
        if (!wanted.rules().equals(present.rules())) {
            configureRules(store, wanted.rules());
        }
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

    boolean isSite(Store store) {
        return config.site().isPresent() || SiteStore.knownNameOf(store).isPresent();
    }
}
