package dev.longboat.kube;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// What a restore needs to know of a version of an object. Immutable.
///
/// @param uid empty if the value cannot be read
/// @param isDerived whether Kubernetes makes it anew from other objects
/// @param value the bytes, if there was memory to keep them
record Candidate(
        ObjectKey key,
        long revision,
        long createRevision,
        long ordinal,
        String uid,
        List<Owner> owners,
        boolean isDerived,
        int valueBytes,
        Optional<byte[]> value) {
    /// How many bytes of values a search keeps. The others are read again when they are needed.
    static final long KEPT_BYTES_MAX = 16 << 20;

    /// An owner reference.
    ///
    /// @param key empty if the kind is not stored here
    record Owner(Optional<ObjectKey> key, String uid) {
        /// Whether it may mean the object of its key that has this UID, or an unreadable one.
        boolean accepts(String other) {
            return other.isEmpty() || other.equals(uid);
        }
    }

    static Candidate of(ObjectKey key, Version version, KubeObject object, Kinds kinds, boolean keepsValue) {
        List<Owner> owners = new ArrayList<>();
        for (JsonNode owner : object.tree().at("/metadata/ownerReferences")) {
            Optional<Kind> kind = kinds.of(
                    owner.path("apiVersion").asString(""), owner.path("kind").asString(""));
            owners.add(new Owner(
                    kind.map(it -> it.key(key.namespace(), owner.path("name").asString(""))),
                    owner.path("uid").asString("")));
        }
        return new Candidate(
                key,
                version.revision(),
                version.createRevision(),
                version.ordinal(),
                object.uid(),
                List.copyOf(owners),
                isDerived(key, object),
                version.value().length,
                keepsValue ? Optional.of(version.value()) : Optional.empty());
    }

    static boolean isDerived(ObjectKey key, KubeObject object) {
        return switch (key.folder()) {
            case ObjectKey.EVENTS -> true;
            case "pods" -> object.hasController();
            case "endpointslices" ->
                object.text("/metadata/labels/endpointslice.kubernetes.io~1managed-by")
                        .endsWith("-controller.k8s.io");
            case "services/endpoints" ->
                object.text("/metadata/labels/endpoints.kubernetes.io~1managed-by")
                        .equals("endpoint-controller");
            case "apiregistration.k8s.io/apiservices" ->
                !object.text("/metadata/labels/kube-aggregator.kubernetes.io~1automanaged")
                        .isEmpty();
            default -> false;
        };
    }

    Version version(Storage storage, long moment) {
        return holding(read(storage, moment));
    }

    Version holding(byte[] bytes) {
        return new Version(key.key(), revision, createRevision, ordinal, 0, bytes);
    }

    /// Returns the original bytes.
    byte[] read(Storage storage, long moment) {
        return value.or(() -> storage.get(key.key(), Math.max(moment, revision)).map(Version::value))
                .orElseThrow(() -> new KubeException(Notice.Reason.FORGOTTEN.of(key)));
    }

    /// Whether a version of this key belongs to the same object, and not to a namesake.
    boolean isSameObject(Version version, KubeObject decoded) {
        return (decoded.isReadable() && !uid.isEmpty())
                ? decoded.uid().equals(uid)
                : version.createRevision() == createRevision;
    }

    /// Whether the object has outlived a backup, which therefore does not know how it ended.
    boolean outlives(Storage storage) {
        return storage.isBackup()
                && storage.get(key.key(), 0)
                        .filter(last -> last.createRevision() == createRevision)
                        .isPresent();
    }

    List<ObjectKey> ownerKeys() {
        return owners.stream().flatMap(owner -> owner.key().stream()).toList();
    }
}
