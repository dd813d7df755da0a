package dev.longboat.server.node;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreException;
import dev.longboat.api.TrimSettings;
import dev.longboat.api.View;
import dev.longboat.calls.ConditionType;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.SiteEpochs;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.RetentionText;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.health.HealthFinding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Gives a store the [KeptSettings] that a start asks for. Only a new store takes an option by
/// which it forgets more, and one that serves or follows etcd gets defaults with which it does not
/// grow for ever. Another store keeps what it has until `lbclient retention` changes it. Immutable.
public record TrimSetup(ServerConfig config) {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.TrimSetup");
    private static final Duration NEW_HISTORY = Duration.ofHours(24);

    /// Does what must be done before a single store is served. A node has a [ClusterSetup].
    ///
    /// @throws ConfigException when what the store forgets does not suit what the server is to do
    public void begin(Store store) throws ConfigException {
        check(store);
        try {
            boolean isNew = store.core().isNew();
            var _ = configure(store, KeptSettings.OF_HISTORY, isNew, holdsEtcdKeys() && isNew(store));
        } catch (StoreException e) {
            LOGGER.log(System.Logger.Level.ERROR, "what the store forgets stays as it is: {0}", e.getMessage());
        }
        warn(store);
    }

    boolean holdsEtcdKeys() {
        return config.etcd().isPresent() || config.follow().isPresent();
    }

    /// Refuses like [#begin], and changes nothing.
    void check(Store store) throws ConfigException {
        KeptSettings present = KeptSettings.of(store);
        KeptSettings asked = present.with(config, Setting.RETENTION);
        Retention retention = (store.core().isNew() ? asked : asked.keepingAllOf(present))
                .settings()
                .retention();
        if (holdsEtcdKeys() && retention instanceof Retention.Versions) {
            throw new ConfigException((config.etcd().isPresent() ? "etcd-port" : "follow") + ": in this store, "
                    + RetentionText.told(retention)
                    + ", so watches would skip versions; start without this option, and run lbclient retention all");
        }
        checkRules(store, asked.settings().retention());
        if (config.site().isPresent()) {
            try {
                SiteEpochs.checkMayBeSite(store.core());
            } catch (IllegalArgumentException e) {
                throw new ConfigException("site: " + e.getMessage());
            }
        }
    }

    private void checkRules(Store store, Retention retention) throws ConfigException {
        List<RetentionRule> rules = config.trim().rules().orElse(List.of());
        if (!rules.isEmpty() && isSite(store)) {
            throw new ConfigException(
                    "retention-for: this store is a site, which must keep one history for the other sites");
        }
        try {
            var _ = RetentionRule.checked(rules, retention);
        } catch (IllegalArgumentException e) {
            throw new ConfigException("retention-for: " + e.getMessage());
        }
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

    /// Gives a store what some options ask for, and returns whether that has changed anything.
    ///
    /// @param isNew whether the store may forget more by them
    /// @param getsDefaults whether it gets the defaults for the keys of etcd
    boolean configure(Store store, List<Setting> options, boolean isNew, boolean getsDefaults) {
        KeptSettings present = KeptSettings.of(store);
        KeptSettings start = getsDefaults
                ? present.with(config.trim().over(new TrimSettings(Optional.of(NEW_HISTORY), !isSite(store))))
                : present;
        KeptSettings asked = start.with(config, options);
        return apply(store, isNew ? asked : asked.keepingAllOf(start)).isPresent();
    }

    /// Gives a store these settings, and returns the changed ones as options; empty for none.
    static Optional<String> apply(Store store, KeptSettings wanted) {
        KeptSettings present = KeptSettings.of(store);
        if (wanted.equals(present)) {
            return Optional.empty();
        }
        store.configureHistory(wanted.history());
        if (!wanted.settings().equals(store.settings())) {
            store.configure(wanted.settings());
        }
        String changed = wanted.text(differing(KeptSettings.OPTIONS, wanted, present));
        LOGGER.log(System.Logger.Level.INFO, "the store now has the settings {0}", changed);
        wanted.trim()
                .compactedHistory()
                .filter(history ->
                        wanted.rules().stream().anyMatch(rule -> rule.age().compareTo(history) > 0))
                .ifPresent(history -> LOGGER.log(
                        System.Logger.Level.WARNING,
                        "a rule cannot keep compacted history for longer than --etcd-history, which is {0}",
                        RetentionText.told(history)));
        return Optional.of(changed);
    }

    private static List<Setting> differing(List<Setting> options, KeptSettings one, KeptSettings other) {
        return options.stream()
                .filter(option -> !one.text(option).equals(other.text(option)))
                .toList();
    }

    /// Logs the [#findings].
    void warn(Store store) {
        findings(store).forEach(it -> LOGGER.log(System.Logger.Level.WARNING, "{0} {1}", it.message(), it.nextStep()));
    }

    /// Returns a finding for each option that differs from the store's setting.
    List<HealthFinding> findings(Store store) {
        KeptSettings present = KeptSettings.of(store);
        KeptSettings asked = present.with(config, KeptSettings.OPTIONS);
        List<Setting> ofHistory = differing(KeptSettings.OF_HISTORY, asked, present);
        String order = "lbclient retention " + asked.text(ofHistory).replaceFirst("^--retention ", "");
        String message = store.core().isReplica()
                ? "This node was started with %s %s, but the cluster's setting is %s."
                : "This server was started with %s %s, but the store's setting is %s.";
        return differing(KeptSettings.OPTIONS, asked, present).stream()
                .map(option -> new HealthFinding(
                        ConditionType.OPTIONS_DIFFER,
                        option.option(),
                        message.formatted(option.option(), asked.text(option), present.text(option)),
                        ofHistory.contains(option)
                                ? "Correct or remove the option, or order it with `" + order
                                        + "`. A start never shortens the history."
                                : "Correct or remove the option. If you want this value, start this node once"
                                        + " without the option, and then with it again."))
                .toList();
    }

    boolean isSite(Store store) {
        return config.site().isPresent() || SiteStore.knownNameOf(store).isPresent();
    }
}
