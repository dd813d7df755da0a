package dev.longboat.kube;

import dev.longboat.kube.RestorePlan.Action;
import dev.longboat.kube.RestorePlan.Item;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// An object that a plan writes. Its bytes are made only then, so a plan needs little memory, and a
/// revert keeps the status of that very moment. Immutable.
///
/// @param object the old version
/// @param expected the [StoredObject#digest] of what it overwrites; empty if the key must not exist
/// @param paths what is taken from the old version; none if it is written as a whole
/// @param kept what a whole object gets from a later version
record Step(Candidate object, Item item, Optional<String> expected, List<List<String>> paths, Optional<Kept> kept) {
    record Kept(Candidate version, List<String> path) {}

    Step keeping(Candidate later, String... path) {
        return new Step(object, item, expected, paths, Optional.of(new Kept(later, List.of(path))));
    }

    ObjectKey key() {
        return object.key();
    }

    boolean isWhole() {
        return paths.isEmpty();
    }

    boolean cancelsDeletion() {
        return item.action() == Action.RESTORE && expected.isPresent();
    }

    Step with(Notice remark) {
        return new Step(
                object, new Item(key(), item.action(), item.fields(), Optional.of(remark)), expected, paths, kept);
    }

    /// Returns the bytes to write over what the target has now.
    byte[] value(Storage source, long moment, Optional<Version> now) {
        Version old = object.version(source, moment);
        if (!isWhole() && now.isPresent()) {
            return reverted(old, now.get());
        }
        byte[] whole = kept.map(it -> StoredObject.of(old)
                        .with(StoredObject.of(it.version().version(source, moment)), List.of(it.path()))
                        .encode())
                .orElseGet(old::value);
        return now.filter(_ -> cancelsDeletion())
                .map(present -> withEdits(object.holding(whole), present))
                .orElse(whole);
    }

    /// A cancelled deletion keeps what was edited meanwhile, except for the deletion's own marks.
    private static byte[] withEdits(Version old, Version now) {
        JsonNode metadata = KubeObject.of(now).tree().path(StoredObject.METADATA);
        StoredObject intact = StoredObject.of(old);
        StoredObject present = StoredObject.of(now);
        List<List<String>> edited = intact.differences(present);
        edited.remove(List.of("spec", "finalizers"));
        if (edited.isEmpty() || !metadata.hasNonNull("deletionTimestamp") || !intact.fits(present)) {
            return old.value();
        }
        return intact.with(present, edited)
                .with(present, List.of(List.of(StoredObject.METADATA, "generation")))
                .encode();
    }

    /// The fields go back to their managers, and the counters rise by which controllers see edits.
    private byte[] reverted(Version old, Version now) {
        StoredObject donor = StoredObject.of(old);
        StoredObject result = StoredObject.of(now)
                .with(donor, paths)
                .with(donor, List.of(List.of(StoredObject.METADATA, "managedFields")));
        JsonNode metadata = KubeObject.of(now).tree().path(StoredObject.METADATA);
        long generation = metadata.path("generation").asLong(0);
        long ofTemplate = metadata.path("annotations")
                .path(StoredObject.TEMPLATE_GENERATION)
                .asLong(0);
        if (ofTemplate > 0 && paths.stream().anyMatch(path -> path.indexOf("template") == 1)) {
            result = result.withTemplateGeneration(ofTemplate + 1);
        }
        return (generation > 0 ? result.withGeneration(generation + 1) : result).encode();
    }
}
