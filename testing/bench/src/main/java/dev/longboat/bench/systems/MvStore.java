package dev.longboat.bench.systems;

import dev.longboat.api.Value;
import dev.longboat.rig.BlockingConnection;
import dev.longboat.rig.Change;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.StringDataType;

/// The library H2 MVStore, with a group commit that it lacks itself. Safe for concurrent use.
final class MvStore implements BlockingConnection {
    private static final int CACHE_MIB = 384;

    static final String SETTINGS = "H2 MVStore, cache of " + CACHE_MIB
            + " MiB, commit and sync for every group of puts, group commit supplied by us";

    private final MVStore store;
    private final MVMap<String, byte[]> pairs;
    private final GroupCommit group = new GroupCommit(this::commit);

    MvStore(Path directory) {
        store = new MVStore.Builder()
                .fileName(directory.resolve("pairs.mv").toString())
                .cacheSize(CACHE_MIB)
                .autoCommitDisabled()
                .open();
        pairs = store.openMap(
                "pairs",
                new MVMap.Builder<String, byte[]>()
                        .keyType(StringDataType.INSTANCE)
                        .valueType(ByteArrayDataType.INSTANCE));
    }

    @Override
    public Optional<Value> get(String key) {
        return Optional.ofNullable(pairs.get(key)).map(Value::wrap);
    }

    @Override
    public boolean apply(Change change) throws Exception {
        group.apply(change);
        return true;
    }

    private void commit(List<Change> changes) {
        changes.forEach(
                change -> pairs.put(change.key(), change.value().orElseThrow().bytes()));
        store.commit();
        store.sync();
    }

    @Override
    public void close() {
        store.close();
    }
}
