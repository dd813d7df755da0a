package dev.longboat.cli.verbs.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.client.Condition;
import dev.longboat.client.FolderEntry;
import dev.longboat.client.FolderPage;
import dev.longboat.client.FolderQuery;
import dev.longboat.client.HistoryQuery;
import dev.longboat.client.Key;
import dev.longboat.client.KeyEvent;
import dev.longboat.client.KeyValue;
import dev.longboat.client.KeyVersion;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Operation;
import dev.longboat.client.RangeQuery;
import dev.longboat.client.Transaction;
import dev.longboat.client.Value;
import dev.longboat.client.View;
import dev.longboat.kube.Storage;
import dev.longboat.kube.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The keys of Kubernetes at a server. Safe for concurrent use.
///
/// @param prefix with a slash at the end
record ClientStorage(LongboatClient client, String prefix) implements Storage {
    @Override
    public Optional<Version> get(String key, long revision) {
        return client.get(Key.of(prefix + key), view(revision)).map(this::version);
    }

    @Override
    public Stream<Version> range(String folder, long revision, boolean withValues) {
        RangeQuery query = RangeQuery.prefix(prefix + folder).in(view(revision));
        return client.range(withValues ? query : query.withoutValues()).stream()
                .filter(pair -> pair.key().isText())
                .map(this::version);
    }

    @Override
    public List<Version> historyPage(String key, long before, int limit) {
        HistoryQuery query = new HistoryQuery(Key.of(prefix + key), View.NEWEST, before, limit, false);
        return client.history(query).events().stream()
                .map(this::withValue)
                .map(this::change)
                .toList();
    }

    /// Fetches a value that was too long for its page. Its revision may be below the oldest one.
    private KeyEvent withValue(KeyEvent event) {
        return event instanceof KeyEvent.Put(KeyValue pair) && pair.valueOmitted()
                ? new KeyEvent.Put(client.get(
                                pair.key(), View.NEWEST.stampMax(pair.version().stampMs()))
                        .orElse(pair))
                : event;
    }

    @Override
    public void forEachLastChange(String folder, Predicate<String> isWanted, Consumer<Version> visitor) {
        FolderQuery query = FolderQuery.of(prefix + folder).includingDeleted();
        FolderPage page;
        do {
            page = client.survey().folder(query);
            for (FolderEntry entry : page.entries()) {
                if (entry instanceof FolderEntry.Folder inner
                        && inner.prefix().isText()
                        && isWanted.test(relative(inner.prefix()))) {
                    forEachLastChange(relative(inner.prefix()), isWanted, visitor);
                } else if (entry instanceof FolderEntry.Leaf leaf
                        && isWanted.test(relative(leaf.event().key()))) {
                    visitor.accept(change(leaf.event()));
                }
            }
            query = query.from(page.next());
        } while (!page.isLast());
    }

    @Override
    public boolean commit(List<Write> writes) {
        List<Condition> conditions = new ArrayList<>();
        List<Operation> puts = new ArrayList<>();
        for (Write write : writes) {
            Key key = Key.of(prefix + write.key());
            conditions.add(Condition.on(key).revision(Condition.Is.EQUAL, write.expectedRevision()));
            puts.add(Operation.put(key, Value.wrap(write.value())));
        }
        return client.commit(new Transaction(conditions, puts, List.of())).succeeded();
    }

    private static View view(long revision) {
        return revision == 0 ? View.NEWEST : View.at(revision);
    }

    private String relative(Key key) {
        return new String(key.bytes(), UTF_8).substring(prefix.length());
    }

    private Version change(KeyEvent event) {
        return switch (event) {
            case KeyEvent.Put(KeyValue pair) -> version(pair);
            case KeyEvent.Deleted gone ->
                Version.delete(relative(gone.key()), gone.revision(), gone.ordinal(), gone.stampMs());
        };
    }

    private Version version(KeyValue pair) {
        KeyVersion it = pair.version();
        return new Version(
                relative(it.key()),
                it.revision(),
                it.createRevision(),
                it.ordinal(),
                it.stampMs(),
                pair.valueOmitted() ? new byte[0] : pair.value().bytes());
    }
}
