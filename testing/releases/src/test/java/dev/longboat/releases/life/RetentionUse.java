package dev.longboat.releases.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Sessions have a shorter history than the setting beside them, and have forgotten a moment. The
/// rule is given once, so the store itself must carry it through each event. Confined to one thread
/// at a time.
final class RetentionUse implements Use {
    private static final String OPTION = "--retention-for";
    private static final String SESSIONS = "shorter/session/";
    private static final String SETTING = "shorter/setting";

    private long moment;
    private long horizon;
    private boolean hasForgotten;

    @Override
    public String name() {
        return "shorter history";
    }

    @Override
    public void prepare(Deployment store) {
        store.set(OPTION, SESSIONS + "=12h");
    }

    @Override
    public void begin(Deployment store) throws IOException {
        store.client().put(SESSIONS + "ended", "old");
        moment = store.client().put(SETTING, "old").revision();
        store.client().delete(SESSIONS + "ended");
        store.client().putAll(List.of(Operation.put(SETTING, "new"), Operation.put(SESSIONS + "alive", "new")));
        horizon = store.client().get(SETTING).orElseThrow().version().revision();
        forget(store);
    }

    /// Moves the horizon as time would, as soon as the server's release has rules.
    private void forget(Deployment store) throws IOException {
        if (hasForgotten
                || !store.knows(OPTION)
                || store.isCluster()
                || store.fate().isTrimmed(moment)) {
            return;
        }
        store.stop();
        try (Store stopped = Store.open(store.first().data(), StoreOptions.defaults())) {
            stopped.trimTo(Key.of(SESSIONS), horizon);
        }
        store.unset(OPTION);
        store.start();
        hasForgotten = true;
    }

    @Override
    public Check work(Deployment store, Round round) {
        String session = SESSIONS + round.number();
        long first = store.client().put(session, "first").revision();
        store.client().put(session, "second");
        return (cell, _) -> {
            forget(store);
            if (hasForgotten) {
                checkForgotten(store, cell);
            }
            store.fate().check(cell, round, session, store.get(session), "second");
            if (!store.fate().isLost(round) && !store.fate().isTrimmed(first)) {
                assertThat(store.run("get " + session + " --rev " + first).out())
                        .isEqualTo("first");
            }
        };
    }

    private void checkForgotten(Deployment store, Cell cell) {
        List<PrefixHorizon> rules = store.client().survey().prefixHorizons();
        assertThat(rules).hasSize(1);
        assertThat(rules.getFirst().age()).contains(Duration.ofHours(12));
        assertThat(rules.getFirst().oldestRevision()).isGreaterThanOrEqualTo(horizon);

        String revert = "revert --prefix shorter/ --rev " + moment;
        Output refusal = store.attempt(revert).exitedWith(4);
        if (store.fate().isTrimmed(moment)) {
            store.attempt(revert + " --skip-forgotten").exitedWith(4);
            cell.refused(Reason.BELOW_THE_HORIZON);
            return;
        }
        assertThat(refusal.err()).contains(SESSIONS, "--skip-forgotten");
        assertThat(store.run("keys shorter/ --skip-forgotten --rev " + moment)
                        .out()
                        .lines())
                .containsExactly(SETTING);
        store.client().put(SETTING, "newer");
        store.run(revert + " --skip-forgotten");
        assertThat(store.get(SETTING)).contains("old");
        assertThat(store.get(SESSIONS + "alive")).contains("new");
        assertThat(store.get(SESSIONS + "ended")).isEmpty();
    }
}
