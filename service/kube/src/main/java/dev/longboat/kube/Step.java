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
/// @param status the later version whose status a whole object gets
record Step(
        Candidate object, Item item, Optional<String> expected, List<List<String>> paths, Optional<Candidate> status) {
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
                object, new Item(key(), item.action(), item.fields(), Optional.of(remark)), expected, paths, status);
    }

    /// Returns the bytes to write over what the target has now.
    byte[] value(Storage source, long moment, Optional<Version> now) {
        Version old = object.version(source, moment);
        if (!isWhole() && now.isPresent()) {
            return reverted(old, now.get());
        }
        return status.map(last -> StoredObject.of(old)
                        .with(StoredObject.of(last.version(source, moment)), List.of(List.of("status")))
                        .encode())
                .orElseGet(old::value);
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
