package dev.longboat.cli.verbs.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.cli.source.KeySource;
import dev.longboat.kube.Storage;
import dev.longboat.kube.Version;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// The reads of Kubernetes' keys that are the same at a server and in a backup. Confined to the
/// main thread.
abstract class SourceStorage implements Storage {
    private final KeySource source;

    /// Has a slash at the end.
    final String prefix;

    SourceStorage(KeySource source, String prefix) {
        this.source = source;
        this.prefix = prefix;
    }

    @Override
    public String prefix() {
        return prefix;
    }

    @Override
    public List<String> forgottenAt(long revision) {
        return source.forgottenAt(KeyRange.prefix(absolute("")), revision).stream()
                .map(it -> new String(it.prefix().bytes(), UTF_8))
                .toList();
    }

    /// Returns the horizon of a rule that covers all keys, or 1.
    long commonHorizon() {
        return source.forgottenAt(KeyRange.only(key("")), 1).stream()
                .mapToLong(PrefixHorizon::oldestRevision)
                .max()
                .orElse(1);
    }

    @Override
    public void forEachWrite(
            String from, String to, long after, long until, BiConsumer<Optional<Version>, Version> visitor) {
        source.keptAt(GivenKeys.between(absolute(from), absolute(to)), after)
                .forEach(part -> forEachWriteIn(part, after, until, visitor));
    }

    abstract void forEachWriteIn(KeyRange keys, long after, long until, BiConsumer<Optional<Version>, Version> visitor);

    @Override
    public boolean hasKeyWithoutLease(String folder) {
        return source.hasAny(
                KeyRange.prefix(absolute(folder)),
                View.NEWEST,
                pair -> pair.version().lease() == 0);
    }

    @Override
    public Optional<Version> get(String key, long revision) {
        return source.get(key(key), View.at(revision)).map(this::version);
    }

    @Override
    public Stream<Version> range(String folder, long revision, boolean withValues) {
        RangeQuery query = RangeQuery.of(KeyRange.prefix(absolute(folder))).in(View.at(revision));
        return source.without(source.forgottenAt(query.selector(), revision))
                .range(withValues ? query : query.withoutValues())
                .filter(pair -> pair.key().isText())
                .map(this::version);
    }

    @Override
    public List<Version> historyPage(String key, long before, int limit) {
        HistoryQuery query = new HistoryQuery(key(key), View.NEWEST, before, limit, false);
        return source.history(query).events().stream()
                .map(this::withValue)
                .map(this::change)
                .toList();
    }

    /// Fetches a value that was too long for its page. Its revision may be below the oldest one.
    private KeyEvent withValue(KeyEvent event) {
        return event instanceof KeyEvent.Put(KeyValue pair) && !pair.value().isLoaded()
                ? new KeyEvent.Put(source.get(
                                pair.key(), View.NEWEST.stampMax(pair.version().stampMs()))
                        .orElse(pair))
                : event;
    }

    Key key(String relative) {
        return GivenKeys.key(absolute(relative));
    }

    String relative(Key key) {
        return Version.relative(prefix, key);
    }

    Version change(KeyEvent event) {
        return Version.of(
                prefix, event, pair -> pair.value().isLoaded() ? pair.value().bytes() : new byte[0]);
    }

    Version version(KeyValue pair) {
        return change(new KeyEvent.Put(pair));
    }
}
