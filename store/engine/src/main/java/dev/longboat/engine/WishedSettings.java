package dev.longboat.engine;

import dev.longboat.api.NotLeadingException;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.TrimSettings;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.commit.TrimChange;
import dev.longboat.engine.internal.lsm.AppliedState;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;

/// Gives a store that has just been opened the settings that its options ask for. A replica keeps
/// its own, because they are changed where it is led. Holds no state.
final class WishedSettings {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    private WishedSettings() {}

    /// Returns the store, or closes it if a wish is refused.
    static Store grant(Store store, StoreOptions options) {
        try {
            StoreSettings settings = options.settings(store.settings());
            if (store.core().isReplica()) {
                configure(store, settings);
            } else {
                configure(store, settings, options.trimSettings(store.trimSettings()), options.retentionRules());
            }
        } catch (NotLeadingException _) {
            // The settings of a store are changed where it is led.
        } catch (StoreException e) {
            store.close();
            throw e;
        }
        return store;
    }

    /// Each step leaves settings that go together, and a refusal comes before the first change.
    private static void configure(
            Store store, StoreSettings settings, TrimSettings trim, Optional<List<RetentionRule>> rules) {
        AppliedState state = store.parts.state();
        boolean changesTrim = !trim.equals(store.trimSettings());
        try {
            if (changesTrim) {
                var _ = new TrimChange.Configure(trim).after(state);
            }
            if (rules.isPresent()) {
                var _ = new TrimChange.Rules(rules.get()).after(state, settings.retention());
            }
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
        Optional<List<RetentionRule>> others =
                rules.filter(it -> !it.equals(state.trimState().rules()));
        boolean rulesGoFirst = TrimChange.refusalOf(settings.retention(), state).isPresent();
        others.filter(_ -> rulesGoFirst).ifPresent(store::configureRetentionRules);
        configure(store, settings);
        if (changesTrim) {
            store.configureTrimming(trim);
        }
        others.filter(_ -> !rulesGoFirst).ifPresent(store::configureRetentionRules);
    }

    private static void configure(Store store, StoreSettings wished) {
        if (wished.equals(store.settings())) {
            return;
        }
        long oldest = store.oldestRevision();
        store.parts.configure(wished);
        LOGGER.log(Level.INFO, "the settings of the store are now: " + wished);
        if (store.oldestRevision() > oldest) {
            LOGGER.log(
                    Level.WARNING,
                    "the earlier retention may have forgotten versions that the new one would keep, so the past"
                            + " before revision " + store.oldestRevision() + " can no longer be read");
        }
    }
}
