package dev.longboat.releases.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.View;
import java.util.ArrayList;
import java.util.List;

/// Reads earlier revisions and moments, and takes changes back. Immutable.
record PastUse() implements Use {
    @Override
    public String name() {
        return "past and undo";
    }

    @Override
    public Check work(Deployment store, Round round) {
        String prefix = round.prefix("past");
        String key = prefix + "key";
        long first = store.client().put(key, "first").revision();
        long second = store.client().put(key, "second").revision();
        store.client().put(prefix + "long", BadDisk.fragile(prefix));
        List<Long> edits = new ArrayList<>();
        for (int pass = 0; pass < round.passes(); pass++) {
            store.client().put(prefix + "edited/" + pass, "good");
            edits.add(store.client().put(prefix + "edited/" + pass, "bad").revision());
        }
        return (cell, pass) -> {
            Fate fate = store.fate();
            fate.check(cell, round, key, store.get(key), "second");
            fate.check(cell, round, prefix + "long", store.get(prefix + "long"), BadDisk.fragile(prefix));
            store.run("timeline --from 1h");
            store.run("timeline --large");
            String edited = prefix + "edited/" + pass;
            if (fate.isTrimmed(first) || fate.isLost(round)) {
                boolean isTrimmed = fate.isTrimmed(first);
                cell.refused(
                        isTrimmed ? Reason.BELOW_THE_HORIZON : Reason.SKIPPED_REVISION,
                        isTrimmed ? "REVISION_TRIMMED" : "REVISION_LOST",
                        () -> store.client().get(Key.of(key), View.at(first)));
                store.attempt("undo " + edits.get(pass)).exitedWith(4);
                store.attempt("revert --prefix " + prefix + " --rev " + first).exitedWith(4);
                fate.check(cell, round, edited, store.get(edited), "bad");
                return;
            }
            assertThat(store.run("get " + key + " --rev " + first).out()).isEqualTo("first");
            assertThat(store.client().history(HistoryQuery.of(Key.of(key))).events())
                    .extracting(KeyEvent::revision)
                    .containsExactly(second, first);
            assertThat(store.run("diff " + key).out()).contains("-first", "+second");
            takeBack(store, edited, edits.get(pass));
        };
    }

    /// Undoes an edit, reverts to it, and undoes all that has happened to its key since.
    private static void takeBack(Deployment store, String key, long edit) {
        store.run("undo " + edit);
        assertThat(store.get(key)).contains("good");
        store.run("revert --prefix " + key + " --rev " + edit);
        assertThat(store.get(key)).contains("bad");
        store.run("undo " + edit + "-" + store.revision() + " --prefix " + key);
        assertThat(store.get(key)).contains("good");
    }
}
