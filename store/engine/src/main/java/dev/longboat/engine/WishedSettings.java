package dev.longboat.engine;

import dev.longboat.api.StoreException;
import dev.longboat.api.StoreSettings;
import dev.longboat.engine.internal.shared.HistorySettings;
import java.lang.System.Logger.Level;

/// Gives a store that has just been opened the settings that its options ask for. Only a new store
/// takes a wish that forgets more. A replica keeps its own settings, because they are changed where
/// it is led. Holds no state.
final class WishedSettings {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    private WishedSettings() {}

    /// Returns the store, or closes it if a wish is refused.
    static Store grant(Store store, StoreOptions options) {
        if (store.core().isReplica()) {
            return store;
        }
        try {
            HistorySettings stored = store.historySettings();
            StoreSettings settings = options.settings(store.settings());
            HistorySettings wished = new HistorySettings(
                    settings.retention(),
                    options.retentionRules().orElse(stored.rules()),
                    options.trimSettings(stored.trim()));
            HistorySettings granted = store.core().isNew() ? wished : wished.keepingAllOf(stored);
            store.configureHistory(granted);
            if (!settings.withRetention(granted.retention()).equals(store.settings())) {
                store.parts.configure(settings.withRetention(granted.retention()));
                LOGGER.log(Level.INFO, "the settings of the store are now: " + store.settings());
            }
            warn("the retention", granted.retention(), wished.retention(), "configure(settings().withRetention(…))");
            warn("the rules", granted.rules(), wished.rules(), "configureRetentionRules(…)");
            warn("the settings", granted.trim(), wished.trim(), "configureTrimming(…)");
            return store;
        } catch (StoreException e) {
            store.close();
            throw e;
        }
    }

    private static void warn(String what, Object kept, Object wished, String call) {
        if (!kept.equals(wished)) {
            LOGGER.log(
                    Level.WARNING,
                    "the store keeps " + what + " " + kept + ", because with the option " + wished
                            + " it would forget more. To order that, call Store." + call);
        }
    }
}
