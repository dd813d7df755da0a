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
        boolean hasController = false;
        for (JsonNode owner : object.tree().at("/metadata/ownerReferences")) {
            Optional<Kind> kind = kinds.of(
                    owner.path("apiVersion").asString(""), owner.path("kind").asString(""));
            owners.add(new Owner(
                    kind.map(it -> it.key(key.namespace(), owner.path("name").asString(""))),
                    owner.path("uid").asString("")));
            hasController |= owner.path("controller").asBoolean(false);
        }
        boolean isDerived = switch (key.folder()) {
            case ObjectKey.EVENTS -> true;
            case "pods" -> hasController;
            case "endpointslices" ->
                object.text("/metadata/labels/endpointslice.kubernetes.io~1managed-by")
                        .endsWith("-controller.k8s.io");
            case "services/endpoints" ->
                object.text("/metadata/labels/endpoints.kubernetes.io~1managed-by")
                        .equals("endpoint-controller");
            default -> false;
        };
        return new Candidate(
                key,
                version.revision(),
                version.createRevision(),
                version.ordinal(),
                object.uid(),
                List.copyOf(owners),
                isDerived,
                version.value().length,
                keepsValue ? Optional.of(version.value()) : Optional.empty());
    }

    /// Returns the original bytes.
    byte[] read(Storage storage, long moment) {
        return value.or(() -> storage.get(key.key(), Math.max(moment, revision)).map(Version::value))
                .orElseThrow(() -> new KubeException(Notice.Reason.FORGOTTEN.of(key)));
    }

    List<ObjectKey> ownerKeys() {
        return owners.stream().flatMap(owner -> owner.key().stream()).toList();
    }
}
