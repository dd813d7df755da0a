package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.ClusterCalls.HealthCondition;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.Optional;

/// The history of one key fills the quota, and the operator does what `health` advises. Immutable.
record FullStore() implements Event {
    private static final String KEY = "filler";
    private static final int QUOTA_MEBIBYTES = 24;

    @Override
    public String name() {
        return "full";
    }

    @Override
    public void prepare(Deployment store) {
        store.set("--quota", QUOTA_MEBIBYTES + "MiB");
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        Runnable whileFull = uses.prepareForFull();
        eventually(() -> {
            fill(store);
            assertThat(fullness(store).map(HealthCondition::name)).contains("store_full");
        });
        whileFull.run();
        uses.workElsewhere();
        eventually(() -> {
            fullness(store).ifPresent(full -> Output.adviceIn(full.nextStep()).forEach(it -> follow(store, it)));
            assertThat(fullness(store)).isEmpty();
        });
        store.fate()
                .trimTo(store.run("horizon -o json")
                        .json()
                        .path("oldest_revision")
                        .asLong());
    }

    private static void fill(Deployment store) throws IOException {
        try {
            for (int i = 0; i < 4 && store.client().stat().diskBytes() <= QUOTA_MEBIBYTES << 20; i++) {
                store.homeOf(KEY).put(KEY, "f".repeat(900_000));
            }
        } catch (StatusRuntimeException refusal) {
            assertThat(refusal).hasMessageContaining("database space exceeded");
        }
    }

    private static void follow(Deployment store, String advice) {
        if (advice.equals("vacuum")) {
            TrimAndVacuum.vacuum(store);
        } else {
            store.run(advice);
        }
    }

    /// A full store may free just enough by itself to be only short of space.
    private static Optional<HealthCondition> fullness(Deployment store) {
        return store.health().stream()
                .filter(it -> it.name().equals("store_full") || it.name().equals("space_low"))
                .findFirst();
    }
}
