package dev.longboat.cli.source;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Tally;
import dev.longboat.api.View;
import dev.longboat.client.SurveyCalls.FolderEntry;
import dev.longboat.client.SurveyCalls.FolderPage;
import dev.longboat.client.SurveyCalls.FolderQuery;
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
    private final byte[] prefix;
    private final List<FolderEntry> entries = new ArrayList<>();
    private Tally holds = Tally.NONE;
    private Optional<Key> next = Optional.empty();

    private BackupFolder(FolderQuery query) {
        this.query = query;
        this.prefix = query.prefix().map(Key::bytes).orElse(new byte[0]);
    }

    static FolderPage firstPage(Backup backup, FolderQuery query) {
        BackupFolder folder = new BackupFolder(query);
        RangeQuery keys = RangeQuery.of(KeyRange.prefix(folder.prefix)).in(View.at(query.revision()));
        try (Stream<KeyValue> pairs = new SkippingSource(backup, query.leftOut()).range(keys.withoutValues())) {
            pairs.forEachOrdered(folder::add);
        }
        long revision = query.revision() == 0 ? backup.revision() : query.revision();
        return new FolderPage(revision, folder.holds, folder.entries, folder.next);
    }

    private void add(KeyValue pair) {
        Tally one = new Tally(1, pair.version().valueBytes(), true);
        holds = holds.plus(one);
        Optional<Key> inner = innerFolder(pair.key().bytes());
        if (!entries.isEmpty()
                && entries.getLast() instanceof FolderEntry.Folder last
                && inner.equals(Optional.of(last.prefix()))) {
            entries.set(
                    entries.size() - 1,
                    new FolderEntry.Folder(last.prefix(), last.holds().plus(one), 0));
        } else if (entries.size() < Math.min(query.limit(), ENTRIES_MAX)) {
            entries.add(
                    inner.isPresent()
                            ? new FolderEntry.Folder(inner.get(), one, 0)
                            : new FolderEntry.Leaf(new KeyEvent.Put(pair), FolderEntry.Since.SAME));
        } else if (next.isEmpty()) {
            next = Optional.of(inner.orElse(pair.key()));
        }
    }

    private Optional<Key> innerFolder(byte[] key) {
        for (int at = prefix.length; at < key.length; at++) {
            if (key[at] == '/') {
                return Optional.of(GivenKeys.key(Arrays.copyOf(key, at + 1)));
            }
        }
        return Optional.empty();
    }
}
