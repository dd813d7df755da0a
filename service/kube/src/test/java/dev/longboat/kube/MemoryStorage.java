package dev.longboat.kube;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A storage that keeps all versions in a list, stamped with the time 0. Confined to one thread.
final class MemoryStorage implements Storage {
    private final List<Version> versions = new ArrayList<>();
    private final Map<String, List<Version>> byKey = new TreeMap<>();

    void put(String key, byte[] value) {
        long revision = revision() + 1;
        add(new Version(
                key, revision, get(key, 0).map(Version::createRevision).orElse(revision), puts(key) + 1, 0, value));
    }

    void delete(String... keys) {
        Stream.of(keys).forEach(key -> add(Version.delete(key, revision() + 1, puts(key), 0)));
    }

    private long puts(String key) {
        return history(key, Long.MAX_VALUE).findFirst().map(Version::ordinal).orElse(0L);
    }

    private void add(Version version) {
        versions.add(version);
        byKey.computeIfAbsent(version.key(), _ -> new ArrayList<>()).addFirst(version);
    }

    long revision() {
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
    public boolean commit(List<Write> writes) {
        boolean holds = writes.stream()
                .allMatch(write -> get(write.key(), 0).map(Version::revision).orElse(0L) == write.expectedRevision());
        if (holds) {
            writes.forEach(write -> put(write.key(), write.value()));
        }
        return holds;
    }
}
