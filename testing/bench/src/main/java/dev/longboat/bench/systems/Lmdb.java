package dev.longboat.bench.systems;

import dev.longboat.api.Value;
import dev.longboat.bench.load.Bytes;
import dev.longboat.rig.BlockingConnection;
import dev.longboat.rig.Change;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.lmdbjava.ByteArrayProxy;
import org.lmdbjava.Dbi;
import org.lmdbjava.DbiFlags;
import org.lmdbjava.Env;
import org.lmdbjava.Txn;

/// The library LMDB, with a group commit that it lacks itself. Safe for concurrent use.
final class Lmdb implements BlockingConnection {
    private static final long MAP_BYTES = 64L << 30;

    static final String SETTINGS = "LMDB (lmdbjava), every transaction synced, map of " + Bytes.text(MAP_BYTES)
            + ", group commit supplied by us: writers that wait together share a transaction";

    private final Env<byte[]> env;
    private final Dbi<byte[]> pairs;
    private final GroupCommit group = new GroupCommit(this::commit);

    Lmdb(Path directory) {
        env = Env.builder(ByteArrayProxy.PROXY_BA)
                .mapSize(MAP_BYTES)
                .maxDbs(1)
                .maxReaders(256)
                .open(directory);
        pairs = env.dbiBuilder()
                .name("pairs")
                .defaultComparator()
                .flags(DbiFlags.MDB_CREATE)
                .open();
    }

    @Override
    public Optional<Value> get(String key) {
        try (Txn<byte[]> view = env.txnRead()) {
            return Optional.ofNullable(pairs.get(view, bytes(key))).map(Value::wrap);
        }
    }

    @Override
    public boolean apply(Change change) throws Exception {
        group.apply(change);
        return true;
    }

    private void commit(List<Change> changes) {
        try (Txn<byte[]> transaction = env.txnWrite()) {
            for (Change change : changes) {
                pairs.put(
                        transaction,
                        bytes(change.key()),
                        change.value().orElseThrow().bytes());
            }
            transaction.commit();
        }
    }

    private static byte[] bytes(String key) {
        return key.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        env.close();
    }
}
