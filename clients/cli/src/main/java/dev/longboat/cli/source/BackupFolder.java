package dev.longboat.cli.source;

import dev.longboat.client.FolderEntry;
import dev.longboat.client.FolderPage;
import dev.longboat.client.FolderQuery;
import dev.longboat.client.Key;
import dev.longboat.client.KeyEvent;
import dev.longboat.client.KeyRange;
import dev.longboat.client.KeyValue;
import dev.longboat.client.PrefixHorizon;
import dev.longboat.client.RangeQuery;
import dev.longboat.client.Tally;
import dev.longboat.client.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Lists a folder of a [Backup] by reading all its keys, so every number is exact. It compares
/// nothing with the newest revision. Confined to the main thread.
final class BackupFolder {
    /// A server's page has no more.
    private static final int ENTRIES_MAX = 1000;

    private final FolderQuery query;
    private final List<FolderEntry> entries = new ArrayList<>();
    private Tally holds = new Tally(0, 0, true);
    private Key next = Key.of("");

    private BackupFolder(FolderQuery query) {
        this.query = query;
    }

    static FolderPage firstPage(Backup backup, FolderQuery query, List<PrefixHorizon> skipped) {
        BackupFolder folder = new BackupFolder(query);
        RangeQuery keys = RangeQuery.of(new KeyRange.Prefix(query.prefix())).in(View.at(query.revision()));
        try (Stream<KeyValue> pairs = backup.without(skipped).range(keys.withoutValues())) {
            pairs.forEachOrdered(folder::add);
        }
        long revision = query.revision() == 0 ? backup.revision() : query.revision();
        return new FolderPage(revision, folder.holds, folder.entries, folder.next);
    }

    private void add(KeyValue pair) {
        holds = plus(holds, pair);
        Optional<Key> inner = innerFolder(pair.key().bytes());
        if (!entries.isEmpty()
                && entries.getLast() instanceof FolderEntry.Folder last
                && inner.equals(Optional.of(last.prefix()))) {
            entries.set(entries.size() - 1, new FolderEntry.Folder(last.prefix(), plus(last.holds(), pair), 0));
        } else if (entries.size() < Math.min(query.limit(), ENTRIES_MAX)) {
            entries.add(
                    inner.isPresent()
                            ? new FolderEntry.Folder(
                                    inner.get(), new Tally(1, pair.version().valueBytes(), true), 0)
                            : new FolderEntry.Leaf(new KeyEvent.Put(pair), FolderEntry.Since.SAME));
        } else if (next.size() == 0) {
            next = inner.orElse(pair.key());
        }
    }

    private Optional<Key> innerFolder(byte[] key) {
        for (int at = query.prefix().size(); at < key.length; at++) {
            if (key[at] == '/') {
                return Optional.of(Key.of(Arrays.copyOf(key, at + 1)));
            }
        }
        return Optional.empty();
    }

    private static Tally plus(Tally tally, KeyValue pair) {
        return new Tally(tally.keys() + 1, tally.valueBytes() + pair.version().valueBytes(), true);
    }
}
