package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Operation;
import java.io.IOException;
import java.util.stream.IntStream;

/// The store has a damaged value that no backup has, and knows it. It reports that until a salvage
/// leaves the value behind, or the operator removes it in the end. Confined to one thread at a
/// time.
final class DamageUse implements Use {
    private static final String KEY = "damaged/key";
    private static final String MARK = "ROTTEN-";

    private boolean isRemoved;

    @Override
    public String name() {
        return "known damage";
    }

    @Override
    public void begin(Deployment store) throws IOException {
        store.client().put(KEY, BadDisk.marked(MARK, KEY));
        // Among so many live values, neither a start nor a compaction comes across it.
        store.client()
                .putAll(IntStream.range(0, 100)
                        .mapToObj(i -> Operation.put("damaged/beside/" + i, "x".repeat(20_000)))
                        .toList());
        store.stop();
        BadDisk.damageValues(store.first().data(), MARK);
        store.start();
        store.attempt("get " + KEY).exitedWith(11);
    }

    @Override
    public boolean hasDamage(Deployment store) {
        return !isRemoved && !store.fate().isNamed(KEY);
    }

    @Override
    public Check work(Deployment store, Round round) {
        String key = round.prefix("damaged") + "long";
        store.client().put(key, BadDisk.fragile(key));
        return (cell, pass) -> {
            store.fate().check(cell, round, key, store.get(key), BadDisk.fragile(key));
            if (round.number() == 0) {
                check(store, cell, pass == round.passes() - 1);
            }
        };
    }

    private void check(Deployment store, Cell cell, boolean isLast) {
        if (!hasDamage(store)) {
            assertThat(store.get(KEY)).isEmpty();
            store.run("scrub");
            cell.refused(Reason.NAMED_LOSS);
            return;
        }
        eventually(() -> store.attempt("scrub").exitedWith(11));
        eventually(() -> store.attempt("get " + KEY).exitedWith(11));
        cell.refused(Reason.DAMAGED_VALUE);
        if (isLast) {
            store.run("set " + KEY + " anew");
            store.run("trim " + KEY);
            store.run("vacuum");
            isRemoved = true;
            assertThat(store.get(KEY)).contains("anew");
        }
    }
}
