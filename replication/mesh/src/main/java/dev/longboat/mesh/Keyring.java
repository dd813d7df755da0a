package dev.longboat.mesh;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The signing keys that a site keeps in its store: its own secret under `m/secret`, and the public
/// keys of the sites that have been introduced under `m/site/NAME`, with the grants of confined
/// ones under `m/grants/NAME`. So all nodes of a cluster have them, and so does a backup. All
/// methods may block. Immutable.
record Keyring(Store store, String site, Randomness randomness) {
    private static final Key SECRET = Key.of(Keyspace.SITES, "m/secret");
    private static final String PREFIX = "m/site/";
    private static final String GRANTS = "m/grants/";

    /// The sites that have been introduced, and their grants at the same moment.
    record Entries(List<Introduction> introduced, Map<String, SiteGrants> confined) {}

    /// Returns the signer of this site, which is made when it is first needed.
    MessageSigner signer() {
        if (store.get(SECRET).isEmpty()) {
            ByteBuffer secret = ByteBuffer.allocate(MessageSigner.SECRET_BYTES);
            while (secret.hasRemaining()) {
                secret.putLong(randomness.nextLong());
            }
            var _ = store.commit(Transaction.when(Condition.on(SECRET).isAbsent())
                    .then(new Operation.Put(SECRET, NewValue.of(secret.array()))));
        }
        return new MessageSigner(site, store.get(SECRET).orElseThrow().value().bytes());
    }

    Entries entries() {
        Map<String, SiteGrants> confined = new TreeMap<>();
        List<Introduction> all = new ArrayList<>();
        try (Snapshot now = store.localSnapshot(View.NEWEST);
                KeyCursor keys = now.range(KeyRange.prefix(Keyspace.SITES, PREFIX), Order.ASCENDING)) {
            while (keys.next()) {
                all.add(Introduction.parse(keys.current().value().text()));
                String name = all.getLast().site();
                now.get(grantsOf(name))
                        .ifPresent(it ->
                                confined.put(name, LinkCodec.grants(it.value().bytes())));
            }
        }
        return new Entries(all, confined);
    }

    /// Whether a site has been introduced after a revision.
    boolean isAddedAfter(String other, long revision) {
        try (Snapshot now = store.localSnapshot(View.NEWEST)) {
            return now.get(Key.of(Keyspace.SITES, PREFIX + other))
                    .filter(it -> it.version().revision() > revision)
                    .isPresent();
        }
    }

    private static Key grantsOf(String site) {
        return Key.of(Keyspace.SITES, GRANTS + site);
    }

    /// Keeps the key of a site, and returns whether it has replaced another one.
    ///
    /// @param grants empty to leave them as they are, so that a new key lifts no confinement
    boolean add(Introduction other, Optional<SiteGrants> grants) {
        Key key = Key.of(Keyspace.SITES, PREFIX + other.site());
        Optional<String> former = store.get(key).map(pair -> pair.value().text());
        List<Operation> puts = new ArrayList<>();
        puts.add(new Operation.Put(key, NewValue.of(other.toString().getBytes(StandardCharsets.US_ASCII))));
        grants.ifPresent(it -> puts.add(new Operation.Put(grantsOf(other.site()), NewValue.of(LinkCodec.encode(it)))));
        var _ = store.commit(new Transaction(List.of(), puts, List.of()));
        return former.isPresent() && !former.get().equals(other.toString());
    }

    /// Asks for the [LostWrites] that another site holds.
    void vouchFor(String other) {
        var _ = store.commit(Transaction.of(new Operation.Put(LostWrites.keyOf(other), NewValue.of(new byte[0]))));
    }

    /// Forgets the key of a site, and its [PeerState].
    ///
    /// @return whether there was either
    boolean remove(String other) {
        return store.commit(Transaction.of(
                        new Operation.Delete(KeyRange.only(Key.of(Keyspace.SITES, PREFIX + other))),
                        Operation.delete(grantsOf(other)),
                        Operation.delete(LostWrites.keyOf(other)),
                        new Operation.Delete(KeyRange.only(PeerStates.keyOf(other)))))
                .changed();
    }
}
