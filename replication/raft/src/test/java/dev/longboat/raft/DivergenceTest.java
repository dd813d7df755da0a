package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.View;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Lets an old copy of a voter elect a leader that lacks acknowledged writes (RA20).
@Tag("ci")
final class DivergenceTest {
    private static final NodeOptions OPTIONS = new NodeOptions(StoreOptions.tiny(), 1 << 20, 16 << 10);

    /// @param isTermForgotten whether the lost writes have a term that is then used again
    @ParameterizedTest
    @CsvSource({
        "false,0,false",
        "false,1,true",
        "false,45,false",
        "true,0,false",
        "true,1,true",
        "true,10,false",
        "true,25,false"
    })
    void nodeWithTheLostWrites_keepsThem_andTakesNoMorePart(
            boolean isTermForgotten, int laterWrites, boolean isRestarted) throws IOException {
        try (Trio trio = new Trio(OPTIONS)) {
            trio.pass(Duration.ofSeconds(1));
            NodeId copied = trio.followers().getFirst();
            NodeId absent = isTermForgotten ? trio.leader() : trio.followers().getLast();
            NodeId witness = isTermForgotten ? trio.followers().getLast() : trio.leader();
            SimDisk old = trio.disk(copied).crash(CrashChoice.dropAll());
            trio.cutOnly(absent);
            trio.pass(Duration.ofSeconds(10));
            put(trio, witness, "lost", 30);
            trio.cutOnly(witness);
            trio.restore(copied, old);
            trio.restart(absent);
            trio.pass(Duration.ofSeconds(10));
            put(trio, copied, "later", laterWrites);
            if (isRestarted) {
                trio.restart(witness);
            }

            trio.cutOnly();

            assertThatThrownBy(() -> trio.store(witness).get("lost0")).isInstanceOf(NotLeadingException.class);
            assertThat(trio.all()).filteredOn(id -> trio.node(id).hasDiverged()).containsExactly(witness);
            assertThat(trio.store(copied).get("lost0")).isEmpty();

            trio.cutOnly(trio.leader());
            trio.restore(witness, trio.disk(witness).crash(CrashChoice.dropAll()));
            trio.pass(Duration.ofSeconds(10));
            assertThat(trio.all()).noneMatch(trio::leads);
            assertThat(trio.node(witness).hasDiverged()).isTrue();
            try (Snapshot kept = trio.store(witness).localSnapshot(View.NEWEST)) {
                assertThat(kept.get(Key.of("lost28"))).isPresent();
                assertThat(kept.get(Key.of("later0"))).isEmpty();
            }
        }
    }

    private static void put(Trio trio, NodeId at, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            trio.store(at).put(prefix + i, "value");
        }
    }
}
