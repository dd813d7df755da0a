package dev.longboat.kube;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A storage that keeps all versions in a list, with a clock of its own. Confined to one thread.
final class MemoryStorage implements Storage, Target {
    private final List<Version> versions = new ArrayList<>();
    private final Map<String, List<Version>> byKey = new TreeMap<>();
    private long nowMs;
    private long oldest = 1;
    private Function<List<Write>, Outcome> committing = this::apply;

    void pass(Duration time) {
        nowMs += time.toMillis();
    }

    void forgetThePast() {
        oldest = revision();
    }

    /// Puts another way to commit in place of [#apply].
    void commitBy(Function<List<Write>, Outcome> way) {
        committing = way;
    }

    void put(String key, byte[] value) {
        long revision = revision() + 1;
        add(new Version(
                key, revision, get(key, 0).map(Version::createRevision).orElse(revision), puts(key) + 1, nowMs, value));
    }

    void delete(String... keys) {
        Stream.of(keys).forEach(key -> add(Version.delete(key, revision() + 1, puts(key), nowMs)));
    }

    private long puts(String key) {
        return history(key, Long.MAX_VALUE).findFirst().map(Version::ordinal).orElse(0L);
    }

    private void add(Version version) {
        versions.add(version);
        byKey.computeIfAbsent(version.key(), _ -> new ArrayList<>()).addFirst(version);
    }

    @Override
    public long revision() {
        return versions.size();
    }

    List<String> writtenAfter(long revision) {
        return versions.stream().skip(revision).map(Version::key).toList();
    }

    @Override
    public Optional<Version> get(String key, long revision) {
        return historyPage(key, revision == 0 ? Long.MAX_VALUE : revision + 1, 1).stream()
                .filter(last -> !last.isDelete())
                .findFirst();
    }

    @Override
    public Stream<Version> range(String folder, long revision, boolean withValues) {
        return byKey.keySet().stream()
                .filter(key -> key.startsWith(folder))
                .flatMap(key -> get(key, revision).stream());
    }

    @Override
    public List<Version> historyPage(String key, long before, int limit) {
        return byKey.getOrDefault(key, List.of()).stream()
                .filter(version -> version.revision() < before)
                .limit(limit)
                .toList();
    }

    @Override
    public void forEachLastChange(String folder, Predicate<String> isWanted, Consumer<Version> visitor) {
        byKey.values().stream()
                .map(List::getFirst)
                .filter(last -> last.key().startsWith(folder) && isWanted.test(last.key()))
                .forEach(visitor);
    }

    @Override
    public String prefix() {
        return "";
    }

    @Override
    public Storage root() {
        return this;
    }

    @Override
    public long oldestRevision() {
        return oldest;
    }

    @Override
    public OptionalLong revisionAt(Instant time) {
        long revision = Math.max(
                1,
                versions.stream()
                        .filter(it -> it.stampMs() < time.getEpochSecond() * 1000)
                        .count());
        return revision < oldest ? OptionalLong.empty() : OptionalLong.of(revision);
    }

    @Override
    public boolean mayRead(String folder) {
        return true;
    }

    @Override
    public boolean hasKeyWithoutLease(String folder) {
        return currentIn(folder).findAny().isPresent();
    }

    @Override
    public void forEachWrite(
            String from, String to, long after, long until, BiConsumer<Optional<Version>, Version> visitor) {
        versions.stream()
                .limit(until)
                .skip(after)
                .filter(it -> !it.key().startsWith(CopyGap.FOLDER))
                .filter(it -> it.key().compareTo(from) >= 0 && it.key().compareTo(to) < 0)
                .forEach(it -> visitor.accept(get(it.key(), it.revision() - 1), it));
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
    public Outcome commit(List<Write> writes) {
        return committing.apply(writes);
    }

    Outcome apply(List<Write> writes) {
        boolean holds = writes.stream()
                .allMatch(write -> get(write.key(), 0).map(Version::revision).orElse(0L) == write.expectedRevision());
        if (holds) {
            writes.forEach(write -> put(write.key(), write.value()));
        }
        return holds ? Outcome.COMMITTED : Outcome.CONFLICT;
    }
}
