package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.Right;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.engine.internal.shared.Cancellation;
import dev.longboat.kube.Selection;
import dev.longboat.kube.Storage;
import dev.longboat.kube.Target;
import dev.longboat.kube.Version;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The keys of Kubernetes, as the caller of a question may use them. Safe for concurrent use.
///
/// @param prefix with a slash at the end
record KubeStorage(Question question, String prefix) implements Storage, Target {
    /// Kubernetes stores nothing that is longer, and the server's memory must be spared.
    private static final long VALUE_BYTES_MAX = 4 << 20;

    /// Returns the keys below the `etcd_prefix` of a question.
    static KubeStorage of(Question question) {
        return new KubeStorage(
                question, Storage.normalized(question.text("etcd_prefix").orElse(USUAL_PREFIX)));
    }

    /// Returns the objects to which the question is narrowed.
    Selection selection() {
        return Selection.parse(this, question.text("namespace").orElse(""), "", "", "");
    }

    @Override
    public Storage root() {
        return new KubeStorage(question, "");
    }

    @Override
    public long revision() {
        try (GuardedSnapshot now = question.store().snapshot()) {
            return now.revision();
        }
    }

    @Override
    public long oldestRevision() {
        return Math.max(
                question.store().oldestRevision(),
                question.store().prefixHorizons().oldestRevision(KeyRange.between(absolute(""), absolute("\0"))));
    }

    @Override
    public List<String> forgottenAt(long revision) {
        return question.store().prefixHorizons().forgottenAt(KeyRange.prefix(absolute("")), revision).stream()
                .map(it -> new String(it.bytes(), UTF_8))
                .toList();
    }

    @Override
    public OptionalLong revisionAt(Instant time) {
        try {
            return OptionalLong.of(question.store().findRevision(time).revision());
        } catch (RevisionException e) {
            if (e.reason() == RevisionException.Reason.TRIMMED) {
                return OptionalLong.empty();
            } else if (e.asked() == e.limit()) {
                return OptionalLong.of(e.limit()); // It lies between a backup and its restore.
            }
            throw e;
        }
    }

    @Override
    public boolean mayRead(String folder) {
        return question.store().principal().rights().allow(Right.READ, KeyRange.prefix(absolute(folder)));
    }

    @Override
    public boolean hasKeyWithoutLease(String folder) {
        try (Stream<KeyValue> pairs = pairs(folder, 0)) {
            return pairs.anyMatch(pair -> pair.version().lease() == 0);
        }
    }

    @Override
    public Optional<Version> get(String key, long revision) {
        return question.store().get(Key.of(absolute(key)), View.at(revision)).map(pair -> version(pair, true));
    }

    @Override
    public Stream<Version> range(String folder, long revision, boolean withValues) {
        return pairs(folder, revision).map(pair -> version(pair, withValues));
    }

    private Stream<KeyValue> pairs(String folder, long revision) {
        KeyRange keys = KeyRange.prefix(absolute(folder));
        question.store().requireReading(keys);
        GuardedSnapshot snapshot = question.store().snapshot(View.at(revision));
        KeyCursor cursor = new PartsCursor(snapshot.prefixHorizons().keptAt(keys, revision), snapshot::keys);
        return Stream.generate(cursor::next)
                .takeWhile(isThere -> isThere)
                .map(_ -> cursor.current())
                .onClose(cursor::close)
                .onClose(snapshot::close);
    }

    @Override
    public List<Version> historyPage(String key, long before, int limit) {
        try (GuardedSnapshot now = question.store().snapshot()) {
            return now.history(Key.of(absolute(key)), before, limit).stream()
                    .map(event -> change(event, true))
                    .toList();
        }
    }

    @Override
    public void forEachLastChange(String folder, Predicate<String> isWanted, Consumer<Version> visitor) {
        try (GuardedSnapshot now = question.store().snapshot();
                EventCursor events = now.events(KeyRange.prefix(absolute(folder)), 0)) {
            for (; events.next(); events.skipKey()) {
                Version last = change(events.current(), false);
                if (isWanted.test(last.key())) {
                    visitor.accept(last);
                }
            }
        }
    }

    /// The cursor has the newest event of a key first. Values are read only while they are shown.
    @Override
    public void forEachWrite(
            String from, String to, long after, long until, BiConsumer<Optional<Version>, Version> visitor) {
        try (GuardedSnapshot end = question.store().snapshot(View.at(until))) {
            end.prefixHorizons()
                    .keptAt(KeyRange.between(absolute(from), absolute(to)), after)
                    .forEach(part -> forEachWrite(end, part, after, visitor));
        }
    }

    private void forEachWrite(
            GuardedSnapshot end, KeyRange keys, long after, BiConsumer<Optional<Version>, Version> visitor) {
        try (EventCursor events = end.events(keys, after)) {
            for (boolean hasMore = events.next(); hasMore; ) {
                Key key = events.current().key();
                Deque<KeyEvent> writes = new ArrayDeque<>();
                for (; hasMore && events.current().key().equals(key); hasMore = events.next()) {
                    writes.addFirst(events.current());
                }
                Optional<Version> previous =
                        end.history(key, after + 1, 1).stream().findFirst().map(event -> change(event, true));
                for (KeyEvent write : writes) {
                    Version version = change(write, true);
                    visitor.accept(previous.filter(it -> !it.isDelete()), version);
                    previous = Optional.of(version);
                }
            }
        }
    }

    @Override
    public List<Version> current(List<String> keys) {
        return keys.stream().flatMap(key -> get(key, 0).stream()).toList();
    }

    @Override
    public Stream<Version> currentIn(String folder) {
        return range(folder, 0, true);
    }

    @Override
    public Target.Outcome commit(List<Write> writes) {
        return Target.commitIn(
                writes, key -> Key.of(absolute(key)), all -> question.renewed().commit(all));
    }

    private Version change(KeyEvent event, boolean withValue) {
        Cancellation.check();
        return Version.of(prefix, event, pair -> withValue ? value(pair) : new byte[0]);
    }

    private Version version(KeyValue pair, boolean withValue) {
        return change(new KeyEvent.Put(pair), withValue);
    }

    private static byte[] value(KeyValue pair) {
        if (pair.version().valueBytes() > VALUE_BYTES_MAX) {
            throw KubeCalls.tooLarge(pair.key());
        }
        return pair.value().bytes();
    }
}
