package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.Upload;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Shows that a site without room can still free some, and does not fill its line.
final class FullSiteTest implements MessageSender {
    private static final Key A = Key.of("a");

    private final SimClock clock = new SimClock();
    private final StorePorts ports = new StorePorts(new SimDisk(), clock, new SimRandomness(1), false);

    @Test
    void loserOfAPurgedKey_isRemoved_althoughALinkCannotBeSaved() {
        try (Store store = Store.open(ports, StoreOptions.tiny())) {
            var _ = SiteStore.begin(store, "ship");
            store.put("a", "winner");
            Update loser = new Update(A, Update.Kind.PUT, new Rank(1, 0, "oslo", 1), "(oslo)");
            store.commit(Transaction.of(new Operation.Merge(loser, NewValue.of(new byte[5000]), 0))
                    .by(SiteStore.authorOf(loser, "oslo")));
        }
        StoreOptions full = StoreOptions.tiny().toBuilder().quotaBytes(1).build();
        try (Store store = Store.open(ports, full);
                Mesh mesh = new Mesh(SiteStore.begin(store, "ship"), Share.ALL, this, clock, MessageLimits.USUAL)) {
            Message push = new Message.Push(0, Message.UpdateBatch.EMPTY, Map.of(), List.of(), Map.of(), Map.of());
            mesh.take(Envelopes.of("bergen", Optional.empty(), new Watermark(1, 1), 1, 0, Share.ALL, push));
            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(A))));
            assertThat(keepsAnyLoser(store)).isTrue();

            assertThatThrownBy(mesh::step).isInstanceOf(ResourceExhaustedException.class);

            assertThat(keepsAnyLoser(store)).isFalse();
        }
    }

    @Test
    void siteThatHasBeenSetBack_disownsItsEpochs_withoutRoom() {
        try (Store store = Store.open(ports, StoreOptions.tiny())) {
            var _ = SiteStore.begin(store, "ship");
        }
        try (Store store = Store.open(
                        ports, StoreOptions.tiny().toBuilder().quotaBytes(1).build());
                Mesh mesh = new Mesh(SiteStore.begin(store, "ship"), Share.ALL, this, clock, MessageLimits.USUAL)) {
            Message push = new Message.Push(
                    0, Message.UpdateBatch.EMPTY, Map.of(), List.of("ship"), Map.of("ship", 9L), Map.of());
            Envelope envelope = Envelopes.of("bergen", Optional.empty(), new Watermark(1, 1), 1, 0, Share.ALL, push);

            assertThatThrownBy(() -> mesh.take(envelope)).isInstanceOf(EpochEndedException.class);
        }
    }

    @Test
    @Tag("ci")
    void valueForWhichThereIsNoRoom_isPulledEverMoreSeldom_andComesWhenThereIs() {
        try (Wire wire = new Wire()) {
            Store bergen = wire.open(StoreOptions.tiny());
            Store ship = wire.open(
                    StoreOptions.tiny().toBuilder().quotaBytes(3 << 20).build());
            var _ = wire.start("bergen", bergen);
            Mesh mesh = wire.start("ship", ship).mesh();
            wire.pass(3);
            ship.put(Key.of("own"), new byte[1_200_000]);
            wire.pass(3);

            bergen.put(A, new byte[1_200_000]);
            wire.pass(180);
            assertThat(ship.get(A)).isEmpty();
            assertThat(wire.refusals()).isBetween(2, 10);
            assertThat(mesh.pauses()).isTrue();

            ship.commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("own")))));
            wire.pass(65);
            assertThat(ship.get(A)).isPresent();
            assertThat(mesh.pauses()).isFalse();
        }
    }

    @Test
    @Tag("ci")
    void halfOfAValue_givesItsRoomBack_whileTheLineIsDown() {
        try (Wire wire = new Wire()) {
            Store bergen = wire.open(StoreOptions.tiny());
            Store ship = wire.open(
                    StoreOptions.tiny().toBuilder().quotaBytes(6 << 20).build());
            var _ = wire.start("bergen", bergen);
            var _ = wire.start("ship", ship);
            wire.pass(3);
            wire.cutAfter(1_500_000);
            bergen.put(A, new byte[4_000_000]);
            wire.pass(3);
            int taken = 0;
            while (takes(ship, "own" + taken)) {
                taken++;
            }

            wire.pass(10);

            assertThat(takes(ship, "one more")).isTrue();
        }
    }

    private static boolean takes(Store store, String key) {
        try {
            store.put(Key.of(key), new byte[50_000]);
            return true;
        } catch (ResourceExhaustedException _) {
            return false;
        }
    }

    @Test
    void purgeOfAnotherSite_arrives_althoughALinkCannotBeSaved() {
        try (Wire wire = new Wire()) {
            Store bergen = wire.open(StoreOptions.tiny());
            var _ = wire.start("bergen", bergen);
            bergen.put("a", "takes room");
            try (Store ship = Store.open(ports, StoreOptions.tiny())) {
                Wire.Speaker speaker = wire.start("ship", ship);
                wire.pass(3);
                speaker.mesh().finish();
                assertThat(ship.get(A)).isPresent();
            }
            bergen.commit(Transaction.of(new Operation.Purge(KeyRange.only(A))));

            try (Store ship = Store.open(
                    ports, StoreOptions.tiny().toBuilder().quotaBytes(1).build())) {
                var _ = wire.start("ship", ship);
                wire.pass(10);

                assertThat(ship.get(A)).isEmpty();
            }
        }
    }

    @Test
    @Tag("ci")
    void purgeThatMustBeTakenApart_arrives_althoughALinkCannotBeSaved() {
        try (Wire wire = new Wire()) {
            Store bergen = wire.open(StoreOptions.tiny().toBuilder()
                    .segmentBytes(4 << 20)
                    .frameBytesMax(1 << 20)
                    .build());
            var _ = wire.start("bergen", bergen);
            List<Key> keys = IntStream.range(0, 100)
                    .mapToObj(i -> Key.of(i + "x".repeat(500)))
                    .toList();
            keys.forEach(key -> bergen.put(key, new byte[1]));
            try (Store ship = Store.open(ports, StoreOptions.tiny())) {
                Wire.Speaker speaker = wire.start("ship", ship);
                wire.pass(3);
                speaker.mesh().finish();
                assertThat(keys).allMatch(key -> ship.get(key).isPresent());
            }
            bergen.commit(Transaction.of(new Operation.Purge(KeyRange.all())));

            try (Store ship = Store.open(
                    ports, StoreOptions.tiny().toBuilder().quotaBytes(1).build())) {
                var _ = wire.start("ship", ship);
                wire.pass(10);

                assertThat(keys.stream()
                                .filter(key -> ship.get(key).isPresent())
                                .count())
                        .isZero();
            }
        }
    }

    @Test
    @Tag("ci")
    void purge_arrives_behindOneThatComesAgainAfterARestart() {
        StoreOptions full = StoreOptions.tiny().toBuilder().quotaBytes(1).build();
        try (Wire wire = new Wire()) {
            Store bergen = wire.open(StoreOptions.tiny().toBuilder()
                    .segmentBytes(4 << 20)
                    .frameBytesMax(1 << 20)
                    .build());
            var _ = wire.start("bergen", bergen);
            bergen.put("a", "takes room");
            IntStream.range(0, 100).forEach(i -> bergen.put("k" + i + "x".repeat(500), "1"));
            try (Store ship = Store.open(ports, StoreOptions.tiny())) {
                Wire.Speaker speaker = wire.start("ship", ship);
                wire.pass(3);
                speaker.mesh().finish();
            }
            bergen.commit(Transaction.of(new Operation.Purge(KeyRange.prefix("k"))));
            try (Store ship = Store.open(ports, full)) {
                var _ = wire.start("ship", ship);
                wire.pass(10);
                assertThat(ship.get(A)).isPresent();
            }
            bergen.commit(Transaction.of(new Operation.Purge(KeyRange.only(A))));

            try (Store ship = Store.open(ports, full)) {
                var _ = wire.start("ship", ship);
                wire.pass(120);

                assertThat(ship.get(A)).isEmpty();
            }
        }
    }

    @Tag("long")
    @Test
    void comparisonThatHasMoved_isTriedAgainSoon() {
        try (Wire wire = new Wire()) {
            Store bergen = wire.open(StoreOptions.tiny());
            Store ship = wire.open(
                    StoreOptions.tiny().toBuilder().quotaBytes(6 << 20).build());
            IntStream.range(100, 165).forEach(i -> bergen.put(Key.of("k" + i), new byte[30_000]));
            ship.put(Key.of("small"), new byte[700_000]);
            ship.put(Key.of("large"), new byte[1_600_000]);
            var _ = wire.start("bergen", bergen);
            var _ = wire.start("ship", ship);
            wire.pass(100);

            ship.commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("small")))));
            Key lacking = IntStream.range(100, 165)
                    .mapToObj(i -> Key.of("k" + i))
                    .filter(key -> ship.get(key).isEmpty())
                    .findFirst()
                    .orElseThrow();
            for (int left = 65; left > 0 && ship.get(lacking).isEmpty(); left--) {
                wire.pass(1);
            }
            assertThat(ship.get(lacking)).isPresent();
            assertThat(ship.get("k164")).isEmpty();

            ship.commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("large")))));
            wire.pass(10);
            assertThat(ship.get("k164")).isPresent();
        }
    }

    @Test
    @Tag("ci")
    void repriseForWhichThereIsNoRoom_isCopiedEverMoreSeldom_andComesWhenThereIs() {
        SimDisk disk = new SimDisk();
        StoreOptions options =
                StoreOptions.tiny().toBuilder().quotaBytes(4 << 20).build();
        try (Store store = Store.open(new StorePorts(disk, clock, new SimRandomness(1), false), options)) {
            SiteStore ship = SiteStore.begin(store, "ship");
            long winner = store.put("a", "winner").revision();
            Update loser = new Update(A, Update.Kind.PUT, new Rank(1, 0, "oslo", 1), "(oslo)");
            try (Upload upload = store.upload()) {
                upload.append(ByteBuffer.allocate(900_000)).join();
                store.commit(Transaction.of(
                                new Operation.Merge(loser, upload.finish().join(), 0))
                        .by(SiteStore.authorOf(loser, "oslo")));
            }
            store.put(Key.of("own"), new byte[750_000]);
            store.commit(Transaction.of(new Operation.Erase(A, winner)));

            int copies = 0;
            int refusals = 0;
            for (int second = 0; second < 180; second++) {
                long calls = disk.calls();
                refusals += catchThrowable(ship::tidy) instanceof ResourceExhaustedException ? 1 : 0;
                copies += disk.calls() - calls > 100 ? 1 : 0;
                clock.advance(Duration.ofSeconds(1));
            }
            assertThat(copies).isBetween(2, 10);
            assertThat(refusals).isEqualTo(180);

            store.commit(Transaction.of(new Operation.Purge(KeyRange.only(Key.of("own")))));
            clock.advance(Duration.ofMinutes(1));
            var _ = ship.tidy();
            assertThat(store.get(A)).isPresent();
        }
    }

    private static boolean keepsAnyLoser(Store store) {
        try (Snapshot now = store.snapshot();
                KeyCursor beside = now.keys(KeyRange.prefix(Keyspace.SITES, "k"), Order.ASCENDING)) {
            return beside.next();
        }
    }

    @Override
    public boolean isOpen() {
        return false;
    }

    @Override
    public void send(Envelope envelope) {}
}
