package dev.longboat.server.node;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.TrimSettings;
import dev.longboat.calls.ConditionType;
import dev.longboat.disk.Disk;
import dev.longboat.disk.FileErrors;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.shared.Features;
import dev.longboat.proto.v1.ClusterStatus;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.health.HealthFinding;
import dev.longboat.server.node.OptionsFile.Line;
import dev.longboat.server.node.OptionsFile.Outcome;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives a cluster the [KeptSettings] that the options of this node ask for. An option counts only
/// if it has changed since the node's last start, so a restart with an old file does not undo what
/// other nodes have set since. Confined to one thread at a time, but any may ask for [#findings].
///
/// A node may not know whether an option has changed: it is new or replaced, comes from an earlier
/// release, or has crashed while it applied the option. Such an option counts if the cluster
/// forgets no more by it, if no node can have set another value, or if all nodes have it in the
/// same way, as when it comes with an upgrade.
final class ClusterSetup {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.RunningNode");

    /// How the node has come to its cluster at this start.
    enum Arrival {
        FOUNDED,
        JOINED,
        RESTARTED
    }

    private enum State {
        /// The option has changed, and is to be applied.
        DUE(Outcome.OPEN),
        /// It is unknown whether the option has changed.
        UNSURE(Outcome.OPEN),
        /// The same, and the cluster would forget more. It waits for all nodes to ask for it.
        HELD(Outcome.OPEN),
        REFUSED(Outcome.REFUSED),
        SETTLED(Outcome.SETTLED);

        private final Outcome remembered;

        State(Outcome remembered) {
            this.remembered = remembered;
        }
    }

    private final ServerConfig config;
    private final TrimSetup trim;
    private final Disk directory;
    private final Arrival arrival;
    private final Map<Setting, State> states = new ConcurrentHashMap<>();

    private Optional<OptionsFile> saved;
    private boolean wantsDefaults;

    /// Whether the store has been seen to be new. Clients may write before a cluster can take the
    /// settings.
    private boolean wasNew;

    private boolean hasChanged;
    private boolean hasWarnedOfWait;
    private boolean hasWarnedOfFile;

    /// Whether this node has had a leader, without which it may not know the cluster's settings.
    private volatile boolean hasAttempted;

    /// Remembers the options before any is applied, so that a crash cannot make one count twice.
    ///
    /// @param directory that of the node
    ClusterSetup(ServerConfig config, Disk directory, Arrival arrival) {
        this.config = config;
        this.trim = new TrimSetup(config);
        this.directory = directory;
        this.arrival = arrival;
        this.saved = OptionsFile.read(directory);
        Optional<OptionsFile> last = arrival == Arrival.FOUNDED ? Optional.of(OptionsFile.EMPTY) : saved;
        this.wantsDefaults =
                trim.holdsEtcdKeys() && last.filter(OptionsFile::hadEtcd).isEmpty();
        KeptSettings.given(config)
                .forEach(option ->
                        states.put(option, last.map(it -> state(option, it)).orElse(State.UNSURE)));
        save();
    }

    private State state(Setting option, OptionsFile last) {
        Line line = last.lines().get(option);
        if (line == null || !line.value().equals(value(option))) {
            return State.DUE;
        }
        return switch (line.outcome()) {
            case SETTLED -> State.SETTLED;
            case OPEN -> State.UNSURE;
            case REFUSED -> hasOtherRetention(last) ? State.DUE : State.REFUSED;
        };
    }

    /// Whether one of the two options has changed that can contradict each other, which may be the
    /// remedy for a refusal. Any other change must not bring back a value that was refused long
    /// ago.
    private boolean hasOtherRetention(OptionsFile last) {
        return Stream.of(Setting.RETENTION, Setting.RETENTION_FOR).anyMatch(option -> {
            Optional<String> before =
                    Optional.ofNullable(last.lines().get(option)).map(Line::value);
            return KeptSettings.given(config).contains(option)
                    ? !before.equals(Optional.of(value(option)))
                    : before.isPresent();
        });
    }

    private String value(Setting option) {
        return KeptSettings.DEFAULTS.with(config, option).text(option);
    }

    private List<Setting> options(State state) {
        return KeptSettings.OPTIONS.stream()
                .filter(option -> states.get(option) == state)
                .toList();
    }

    /// Whether the node should wait for the leader before it serves, so that no client writes to a
    /// new store first.
    boolean isUrgent(Store store) {
        try {
            return (wantsDefaults || !config.trim().isEmpty()) && TrimSetup.isNew(store);
        } catch (StoreClosedException _) {
            return false; // A snapshot replaces the store, so the cluster is not new.
        }
    }

    /// Whether [#attempt] has something to do.
    boolean isPending() {
        return wantsDefaults
                || states.containsValue(State.DUE)
                || states.containsValue(State.UNSURE)
                || (!hasAttempted && !states.isEmpty());
    }

    /// Whether [#review] has something to do.
    boolean needsReview() {
        return states.containsValue(State.HELD) || !saved.equals(Optional.of(file()));
    }

    /// Whether the audit trail should note a change that has been made since the last call.
    boolean takeChange() {
        boolean result = hasChanged;
        hasChanged = false;
        return result;
    }

    /// Tries to change the settings. This waits for the leader.
    ///
    /// @param inUse gives the features that the cluster has ever used
    void attempt(Store store, Supplier<Features> inUse) {
        try {
            store.snapshot().close(); // What this node knows is now as new as the leader's.
            wasNew |= TrimSetup.isNew(store);
            KeptSettings present = KeptSettings.of(store);
            for (Setting option : options(State.UNSURE)) {
                boolean isSafe = !present.with(config, option).forgetsMoreThan(present)
                        || isUnset(option, present, inUse.get(), store);
                states.put(option, isSafe ? State.DUE : State.HELD);
            }
            configure(store);
            configureTrimming(store);
            hasAttempted = true;
        } catch (NotLeadingException | StoreClosedException _) {
            // The next attempt may find a leader.
        } catch (StoreException e) {
            refuse(options(State.UNSURE), e);
            refuse(options(State.DUE), e);
            wantsDefaults = false;
            hasAttempted = true;
        }
        save();
    }

    /// Whether the option cannot be one that another node has overruled: the cluster has never had
    /// such a setting, or it has no history yet when this node joins.
    private boolean isUnset(Setting option, KeptSettings present, Features inUse, Store store) {
        Features needed = switch (option) {
            case RETENTION_FOR -> Features.PREFIX_RETENTION;
            case DELETED_KEYS, ETCD_HISTORY -> Features.TRIM_STATE;
            default -> Features.NONE;
        };
        return present.text(option).equals(KeptSettings.DEFAULTS.text(option))
                && (!inUse.containsAll(needed) || (arrival == Arrival.JOINED && TrimSetup.isEmpty(store)));
    }

    private void configure(Store store) {
        List<Setting> due = options(State.DUE).stream()
                .filter(List.of(Setting.RETENTION, Setting.COMPRESSION, Setting.LEASES)::contains)
                .toList();
        KeptSettings present = KeptSettings.of(store);
        KeptSettings wanted = present.with(config, due);
        try {
            if (!wanted.equals(present)) {
                if (due.contains(Setting.RETENTION) && states.get(Setting.RETENTION_FOR) == State.DUE) {
                    trim.makeWayForRetention(store);
                }
                store.configure(wanted.settings());
                hasChanged = true;
                LOGGER.log(
                        Level.INFO,
                        "the cluster now has the settings {0}",
                        due.stream().map(it -> it.option() + " " + value(it)).collect(Collectors.joining(" ")));
            }
            due.forEach(option -> states.put(option, State.SETTLED));
        } catch (NotLeadingException | StoreClosedException e) {
            throw e;
        } catch (StoreException e) {
            refuse(due, e);
        }
    }

    private void configureTrimming(Store store) {
        List<Setting> due = options(State.DUE);
        KeptSettings present = KeptSettings.of(store);
        boolean getsDefaults = wantsDefaults && wasNew && present.trim().equals(TrimSettings.defaults());
        try {
            KeptSettings start = getsDefaults ? present.with(trim.ofNewStore(store)) : present;
            trim.configure(store, present, start.with(config, due));
            hasChanged |= !wasNew && !present.with(config, due).equals(present);
            due.forEach(option -> states.put(option, State.SETTLED));
            wantsDefaults = false;
        } catch (InvalidRequestException e) {
            if (trim.isSite(store)) {
                throw e;
            }
            if (!hasWarnedOfWait) {
                hasWarnedOfWait = true;
                LOGGER.log(
                        Level.WARNING,
                        "--retention-for, --etcd-history and --deleted-keys must wait: {0}",
                        e.getMessage());
            }
        }
    }

    private void refuse(List<Setting> options, StoreException refusal) {
        if (!options.isEmpty()) {
            options.forEach(option -> states.put(option, State.REFUSED));
            LOGGER.log(Level.ERROR, "the settings of the cluster stay as they are: {0}", refusal.getMessage());
        }
    }

    /// Looks whether the cluster has got the value of an option that is held back, or whether all
    /// nodes hold back the same one. They tell each other in their [#findings].
    void review(Store store, ClusterStatus cluster) {
        KeptSettings present = KeptSettings.of(store);
        for (Setting option : options(State.HELD)) {
            if (present.with(config, option).equals(present)) {
                states.put(option, State.SETTLED);
            } else if (isReportedByAll(finding(option, present), cluster)) {
                states.put(option, State.DUE);
            }
        }
        save();
    }

    /// Long messages are cut off, so this compares what is left of them.
    private static boolean isReportedByAll(HealthFinding finding, ClusterStatus cluster) {
        List<NodeState> nodes = cluster.getNodesList();
        return !nodes.isEmpty()
                && nodes.stream()
                        .allMatch(node -> node.getConditionsList().stream()
                                .anyMatch(it -> it.getNextStep().equals(finding.nextStep())
                                        && finding.message()
                                                .startsWith(it.getMessage().replaceFirst("…$", ""))));
    }

    /// Returns a finding for each option of this node that differs from the cluster's setting.
    List<HealthFinding> findings(Store store) {
        KeptSettings present = KeptSettings.of(store);
        return KeptSettings.given(config).stream()
                .filter(option -> hasAttempted && !present.with(config, option).equals(present))
                .map(option -> finding(option, present))
                .toList();
    }

    private HealthFinding finding(Setting option, KeptSettings present) {
        String restart = "start this node once without the option, and then with it again.";
        String nextStep = switch (states.getOrDefault(option, State.SETTLED)) {
            case DUE, UNSURE -> "Wait until the option has been applied. If that takes long, the node's log says why.";
            case HELD ->
                "Correct or remove the option. The node cannot tell whether it is an old one, and the cluster would"
                        + " forget more with it. If you want this value, give it to all nodes, or " + restart;
            case REFUSED -> "The cluster has refused the option, and the node's log says why. Correct or remove it.";
            case SETTLED ->
                "Correct or remove the option. It counts only at a start at which it has changed. If you want this"
                        + " value, " + restart;
        };
        return new HealthFinding(
                ConditionType.OPTIONS_DIFFER,
                option.option(),
                "This node was started with " + option.option() + " " + value(option) + ", but the cluster keeps "
                        + present.text(option) + ".",
                nextStep);
    }

    private OptionsFile file() {
        Map<Setting, Line> lines = new EnumMap<>(Setting.class);
        states.forEach((option, state) -> lines.put(option, new Line(state.remembered, value(option))));
        return new OptionsFile(trim.holdsEtcdKeys() && !wantsDefaults, lines);
    }

    /// A full disk must not keep an option from counting, because that may be what frees space.
    private void save() {
        OptionsFile next = file();
        try {
            if (!saved.equals(Optional.of(next))) {
                saved = Optional.empty();
                next.write(directory);
                saved = Optional.of(next);
            }
        } catch (IOException e) {
            if (!hasWarnedOfFile) {
                hasWarnedOfFile = true;
                LOGGER.log(Level.WARNING, "the node cannot remember its options yet: {0}", FileErrors.describe(e));
            }
        }
    }
}
