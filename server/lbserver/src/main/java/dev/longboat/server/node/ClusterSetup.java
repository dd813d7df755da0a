package dev.longboat.server.node;

import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.TrimSettings;
import dev.longboat.disk.Disk;
import dev.longboat.disk.FileErrors;
import dev.longboat.engine.Store;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.health.HealthFinding;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Gives a cluster the [KeptSettings] that the options of this node ask for, as far as [TrimSetup]
/// allows. An option counts only if it has changed since the node's last start, so a restart with
/// an old file does not undo what has been set since. Confined to one thread at a time, but any may
/// ask for [#findings].
final class ClusterSetup {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.RunningNode");

    private final TrimSetup trim;
    private final Disk directory;
    private final boolean isFirstStart;
    private final Map<Setting, String> given = new EnumMap<>(Setting.class);
    private final List<Setting> due = new ArrayList<>();

    private Optional<OptionsFile> saved;
    private boolean wantsDefaults;

    /// Whether the store has been seen without history. Clients may write before a cluster can take
    /// the settings.
    private boolean wasEmpty;

    private boolean hasChanged;

    /// Whether this node has had a leader, without which it may not know the cluster's settings.
    private volatile boolean hasAttempted;

    /// @param directory that of the node
    /// @param isFirstStart whether the node has founded or joined its cluster at this start
    ClusterSetup(ServerConfig config, Disk directory, boolean isFirstStart) {
        this.trim = new TrimSetup(config);
        this.directory = directory;
        this.isFirstStart = isFirstStart;
        this.saved = OptionsFile.read(directory);
        OptionsFile last = saved.filter(_ -> !isFirstStart).orElse(OptionsFile.EMPTY);
        this.wantsDefaults = trim.holdsEtcdKeys() && !last.hadEtcd();
        for (Setting option : KeptSettings.given(config)) {
            given.put(option, KeptSettings.DEFAULTS.with(config, option).text(option));
            if (!Objects.equals(given.get(option), last.settled().get(option))) {
                due.add(option);
            }
        }
        save();
    }

    /// Whether the node should wait for the leader before it serves, so that no client writes to a
    /// new store first.
    boolean isUrgent(Store store) {
        try {
            return (wantsDefaults || (isFirstStart && !due.isEmpty())) && TrimSetup.isEmpty(store);
        } catch (StoreClosedException _) {
            return false; // A snapshot replaces the store, so the cluster is not new.
        }
    }

    /// Whether [#attempt] has something to do.
    boolean isPending() {
        return !hasAttempted && (wantsDefaults || !given.isEmpty());
    }

    /// Whether the audit trail should note a change that has been made since the last call.
    boolean takeChange() {
        boolean result = hasChanged;
        hasChanged = false;
        return result;
    }

    /// Tries to change the settings. This waits for the leader.
    void attempt(Store store) {
        try {
            store.snapshot().close(); // What this node knows is now as new as the leader's.
            wasEmpty |= TrimSetup.isEmpty(store);
            boolean isNew = isFirstStart && wasEmpty;
            boolean getsDefaults =
                    wantsDefaults && wasEmpty && store.trimSettings().equals(TrimSettings.defaults());
            hasChanged = trim.configure(store, due, isNew, getsDefaults) && !isNew && !getsDefaults;
            due.clear();
        } catch (NotLeadingException | StoreClosedException _) {
            return; // The next attempt may find a leader.
        } catch (StoreException e) {
            LOGGER.log(Level.ERROR, "the cluster has refused the options of this node: {0}", e.getMessage());
        }
        wantsDefaults = false;
        hasAttempted = true;
        trim.warn(store);
        save();
    }

    /// Returns a finding for each option of this node that differs from the cluster's setting.
    List<HealthFinding> findings(Store store) {
        return hasAttempted ? trim.findings(store) : List.of();
    }

    /// A full disk must not keep a node from starting.
    private void save() {
        Map<Setting, String> settled = new EnumMap<>(given);
        due.forEach(settled::remove);
        OptionsFile next = new OptionsFile(trim.holdsEtcdKeys() && !wantsDefaults, settled);
        try {
            if (!saved.equals(Optional.of(next))) {
                saved = Optional.empty();
                next.write(directory);
                saved = Optional.of(next);
            }
        } catch (IOException e) {
            LOGGER.log(Level.WARNING, "the node cannot remember its options: {0}", FileErrors.describe(e));
        }
    }
}
