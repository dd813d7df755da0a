package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Held;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Shows that what a faulty site sends does not keep another one from serving the rest.
final class FaultySiteTest {
    private static final Key A = Key.of("a");

    private final Store store =
            Store.open(new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(1), false), StoreOptions.tiny());

    @AfterEach
    void close() {
        store.close();
    }

    private void merge(Update.Kind kind, long ordinal, long stampMs, String value) {
        Update update = new Update(A, kind, new Rank(ordinal, stampMs, "ship", 1), "(ship)");
        Operation merge = new Operation.Merge(update, NewValue.of(value.getBytes(StandardCharsets.UTF_8)), 0);
        store.commit(Transaction.of(merge).by(SiteStore.authorOf(update, "ship")));
    }

    private static List<Update> updates(SiteStore site) {
        return SiteViews.updates(site, KeyRange.all()).stream()
                .map(Held::update)
                .toList();
    }

    @Test
    void deleteWithAValue_isPassedOnWithoutIt() {
        SiteStore site = SiteStore.begin(store, "bergen");
        store.put("a", "1");
        store.put("a", "2");

        merge(Update.Kind.DELETE, 1, 1, "as long as the ship likes");

        assertThat(updates(site))
                .filteredOn(it -> it.kind() == Update.Kind.DELETE)
                .extracting(Update::author)
                .containsExactly("(ship)");
    }

    @Test
    void removalsBeyondTheLastStamp_keepNoKeysFromBeingCompared() {
        IntStream.range(0, 4).forEach(_ -> store.put("a", ""));
        store.commit(Transaction.of(new Operation.Erase(A, store.revision())));
        SiteStore site = SiteStore.begin(store, "bergen");
        store.put("b", "");

        merge(Update.Kind.TRIM, 1, Rank.NUMBER_MAX, "");
        merge(Update.Kind.TRIM, 2, Rank.NUMBER_MAX, "");

        assertThat(updates(site)).extracting(Update::key).contains(A, Key.of("b"));
    }

    @Test
    void putWithALease_isMergedAfterTheLastStamp() {
        var _ = SiteStore.begin(store, "bergen");
        merge(Update.Kind.ERASE, 1, Rank.NUMBER_MAX, "");
        Optional<Operation.Grant> lease = Optional.of(new Operation.Grant(7, 5000));
        Update put = new Update(A, Update.Kind.PUT, new Rank(2, 1, "oslo", 1), "(oslo)", lease);

        store.commit(Transaction.of(new Operation.Merge(put, NewValue.of(new byte[0]), 0))
                .by(SiteStore.authorOf(put, "oslo")));

        assertThat(store.get(A)).isPresent();
    }

    @Test
    void letterWithALongerShareThanASiteMayHave_isNotRead() {
        Share longest = new Share(List.of("a".repeat(2047), "b".repeat(2048)));
        Share longer = new Share(List.of("a".repeat(2048), "b".repeat(2048)));

        assertThat(MessageCodec.decode(push(longest)).share()).isEqualTo(longest);
        assertThatThrownBy(() -> MessageCodec.decode(push(longer))).hasMessageContaining("4096 characters");
    }

    private static byte[] push(Share share) {
        Message push = new Message.Push(0, Message.UpdateBatch.EMPTY, Map.of(), List.of(), Map.of(), Map.of());
        return MessageCodec.encode(Envelopes.of("ship", Optional.empty(), new Watermark(1, 1), 1, 0, share, push));
    }
}
