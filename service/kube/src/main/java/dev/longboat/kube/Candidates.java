package dev.longboat.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The objects that a deletion may have taken: its root, and those within its reach that existed at
/// the moment and have been written or deleted since. Objects that were being deleted already are
/// not among them. A backup cannot tell what has happened since, so there all within reach count.
/// Confined to one thread.
final class Candidates {

    private final Storage storage;
    private final Deletion deletion;
    private final Kinds kinds;
    private final Map<ObjectKey, Candidate> found = new LinkedHashMap<>();
    private final Set<ObjectKey> missing = new HashSet<>();
    private final Map<String, Map<String, Version>> lastChanges = new HashMap<>();
    private long keptBytes;

    Candidates(Storage storage, Deletion deletion) {
        this.storage = storage;
        this.deletion = deletion;
        this.kinds = new Kinds(storage);
        changedKeys().forEach(this::read);
    }

    Map<ObjectKey, Candidate> byKey() {
        return found;
    }

    /// Whether this is a candidate whose key does not exist now.
    boolean isMissing(ObjectKey key) {
        return missing.contains(key);
    }

    /// Returns the last change of a candidate's key. Those of a folder are read together.
    Optional<Version> lastChange(ObjectKey key) {
        return Optional.ofNullable(
                lastChanges.computeIfAbsent(key.parent(), this::lastChangesIn).get(key.key()));
    }

    private Map<String, Version> lastChangesIn(String parent) {
        Map<String, Version> changes = new HashMap<>();
        storage.forEachLastChange(
                parent,
                key -> ObjectKey.parse(key).filter(found::containsKey).isPresent(),
                last -> changes.put(last.key(), last));
        return changes;
    }

    /// Returns the last version of the same object that passes a test.
    Candidate last(Candidate then, Predicate<KubeObject> isWanted) {
        if (lastChange(then.key()).stream().anyMatch(last -> last.ordinal() == then.ordinal())) {
            return then;
        }
        return storage.history(then.key().key(), Long.MAX_VALUE)
                .takeWhile(version -> version.revision() > then.revision())
                .flatMap(version -> Stream.of(KubeObject.of(version))
                        .filter(object -> isWanted.test(object) && then.isSameObject(version, object))
                        .map(object -> Candidate.of(then.key(), version, object, kinds, false)))
                .findFirst()
                .orElse(then);
    }

    /// Walks the keys of then and now side by side, and returns those that differ by their parents.
    private Map<String, Set<ObjectKey>> changedKeys() {
        Map<String, Set<ObjectKey>> changed = new TreeMap<>();
        try (Stream<Version> then = storage.range("", deletion.moment(), false);
                Stream<Version> now = storage.range("", 0, false)) {
            Iterator<Version> present = now.iterator();
            Optional<Version> current = next(present);
            for (Iterator<Version> past = then.iterator(); past.hasNext(); ) {
                Version old = past.next();
                while (current.isPresent() && isBefore(current.get(), old)) {
                    current = next(present);
                }
                long revisionNow = current.filter(it -> it.key().equals(old.key()))
                        .map(Version::revision)
                        .orElse(0L);
                boolean mayDiffer = storage.isBackup() || revisionNow != old.revision();
                ObjectKey.parse(old.key())
                        .filter(key -> key.equals(deletion.root()) || (mayDiffer && isInReach(key)))
                        .ifPresent(key -> {
                            changed.computeIfAbsent(key.parent(), _ -> new HashSet<>())
                                    .add(key);
                            if (revisionNow == 0) {
                                missing.add(key);
                            }
                        });
            }
        }
        return changed;
    }

    private static Optional<Version> next(Iterator<Version> versions) {
        return versions.hasNext() ? Optional.of(versions.next()) : Optional.empty();
    }

    private static boolean isBefore(Version one, Version other) {
        return Arrays.compareUnsigned(one.key().getBytes(UTF_8), other.key().getBytes(UTF_8)) < 0;
    }

    /// An object in a namespace can own only others in it. One without can own any.
    private boolean isInReach(ObjectKey key) {
        String namespace = deletion.root().namespace();
        return !key.isIn(ObjectKey.EVENTS) && (namespace.isEmpty() || namespace.equals(key.namespace()));
    }

    private void read(String parent, Set<ObjectKey> keys) {
        try (Stream<Version> versions = keys.size() == 1
                ? storage.get(keys.iterator().next().key(), deletion.moment()).stream()
                : storage.range(parent, deletion.moment(), true)) {
            versions.forEach(version ->
                    ObjectKey.parse(version.key()).filter(keys::contains).ifPresent(key -> add(key, version)));
        }
    }

    private void add(ObjectKey key, Version version) {
        KubeObject object = KubeObject.of(version);
        if (!object.isTerminating()) {
            boolean keepsValue = missing.contains(key) && keptBytes < Candidate.KEPT_BYTES_MAX;
            keptBytes += keepsValue ? version.value().length : 0;
            found.put(key, Candidate.of(key, version, object, kinds, keepsValue));
        }
    }
}
