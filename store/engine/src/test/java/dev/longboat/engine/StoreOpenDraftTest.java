package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.backup.internal.Image;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Position;
import dev.longboat.rows.Draft;
import dev.longboat.rows.DraftChunk;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// An open draft holds the applied position back. It must not keep a store from leaving damage in
/// its journal behind.
final class StoreOpenDraftTest {
    private final SimDisk disk = new SimDisk();
    private final Draft draft = new Draft(1, List.of(new DraftChunk(List.of(), ByteBuffer.allocate(0))));
    private final AtomicBoolean isOpen = new AtomicBoolean(true);

    @Test
    void damageFoundWhileADraftIsOpen_doesNotStopTheNextStart() {
        try (Store store = open()) {
            damageAnEntryBehindAChunk(store);
            store.core().scrub().start();
            isOpen.set(false);
        }

        try (Store store = open()) {
            assertThat(store.get("key").map(found -> found.value().text())).contains("value");
        }
    }

    @Test
    void imageOfADamagedJournal_isTaken_andTheDraftMustBeMadeAgain() {
        try (Store store = open()) {
            damageAnEntryBehindAChunk(store);

            try (Image image = store.core().image()) {
                assertThat(image.revision()).isEqualTo(store.revision());
            }

            CompletableFuture<OptionalLong> committed = new CompletableFuture<>();
            store.parts
                    .writer()
                    .propose(new Proposal.CommitDraft(draft, (_, _) -> List.of(), () -> true, new Caller(), committed));
            assertThat(committed).isCompletedWithValue(OptionalLong.empty());
        }
    }

    private Store open() {
        return Store.open(new StorePorts(disk, new SimClock(), new SimRandomness(1), false), StoreOptions.tiny());
    }

    private void damageAnEntryBehindAChunk(Store store) {
        store.parts
                .writer()
                .propose(new Proposal.Chunk(draft, 0, false, isOpen::get, new Caller(), new CompletableFuture<>()));
        Position entry = store.parts.journal().durable();
        store.put("key", "value");
        disk.atRest().flipBit(JournalFiles.nameOf(entry.segment()), 8L * entry.offset());
    }
}
