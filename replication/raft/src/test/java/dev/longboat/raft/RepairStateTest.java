package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Freshness;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.raft.RepairState.Action;
import dev.longboat.raft.RepairState.Fault;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks what a node with faults may do (RA21).
final class RepairStateTest {
    @ParameterizedTest
    @CsvSource({
        "'', VOTE LEAD FOLLOW REPAIR LEND READ",
        "DISK_FAILING, VOTE LEAD FOLLOW LEND READ",
        "TABLE_DAMAGED, VOTE FOLLOW REPAIR LEND READ",
        "DIFFERS, VOTE FOLLOW REPAIR",
        "SET_BACK, FOLLOW REPAIR LEND READ",
        "STAND_IN, FOLLOW REPAIR",
        "DIVERGED, ''",
        "DIFFERS SET_BACK, FOLLOW REPAIR",
        "TABLE_DAMAGED DISK_FAILING, VOTE FOLLOW LEND READ",
        "STAND_IN DIVERGED, ''"
    })
    void state_allowsWhatAllItsFaultsAllow(String faults, String allowed) {
        RepairState state = RepairState.SOUND;
        for (Fault fault : Fault.values()) {
            state = state.with(fault, faults.contains(fault.name()));
        }

        List<String> actions =
                Stream.of(Action.values()).filter(state::may).map(Action::name).toList();
        assertThat(String.join(" ", actions)).isEqualTo(allowed);
    }

    @Test
    void nodeThatDiffers_servesNoKeys_butVotesAndKnowsItsUsers() throws IOException {
        try (Trio trio = new Trio(NodeOptions.of(StoreOptions.tiny()))) {
            NodeId odd = trio.followers().getFirst();
            NodeId sound = trio.followers().getLast();
            Store store = trio.store(odd);
            Key key = Key.of("key");
            Key user = Key.of(Keyspace.ACCESS, "user");
            store.put(user, new byte[1]);
            long revision = store.put(key, new byte[1]).revision();
            AtomicBoolean isWoken = new AtomicBoolean();
            try (StoreWatch watch = store.core().watch(WatchQuery.prefix(""), () -> isWoken.set(true));
                    Snapshot earlier = store.snapshot()) {
                trio.node(odd).noteDiffers(true);
                trio.runUntil(isWoken::get);

                List<ThrowingCallable> reads = List.of(
                        watch::poll,
                        store.core()::image,
                        () -> store.watch(WatchQuery.prefix("k").from(revision)),
                        () -> store.get(key),
                        () -> store.get(key, View.at(revision)),
                        () -> store.core().tryGet(key, View.NEWEST, new Freshness.AtLeast(revision)),
                        () -> store.prefix("k"),
                        () -> earlier.count(KeyRange.all()),
                        () -> earlier.events(KeyRange.all(), 0),
                        () -> earlier.history(key, Long.MAX_VALUE, 1));
                assertThat(reads).allSatisfy(read -> assertThatThrownBy(read).isInstanceOf(NotLeadingException.class));
            }
            assertThat(store.get(user)).isPresent();

            trio.cutOnly(trio.leader());
            trio.runUntil(() -> trio.leads(sound));
            store.put("later", "confirmed by the node that differs");
            trio.node(odd).noteDiffers(false);
            assertThat(store.get("later")).isPresent();
        }
    }
}
