package dev.longboat.kube;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.UnknownFieldSet;
import dev.longboat.api.internal.Sha256;
import dev.longboat.kube.Notice.Reason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A stored value as [Part]s, to find and take back edits without encoding anything else anew. Its
/// *content* is what people declare: all but the status and Kubernetes' bookkeeping. Immutable.
final class StoredObject {
    static final String METADATA = "metadata";
    static final String TEMPLATE_GENERATION = "deprecated.daemonset.template.generation";

    private static final int TYPE_FIELD = 1;
    private static final int RAW_FIELD = 2;
    private static final Pattern BOOKKEEPING = Pattern.compile("(deployment|pv|volume)\\.kubernetes\\.io/.*"
            + "|volume\\.beta\\.kubernetes\\.io/storage-provisioner|control-plane\\.alpha\\.kubernetes\\.io/leader|"
            + Pattern.quote(TEMPLATE_GENERATION));

    private final Part root;

    /// What stands around a protobuf message; null for JSON.
    private final @Nullable UnknownFieldSet envelope;

    private StoredObject(Part root, @Nullable UnknownFieldSet envelope) {
        this.root = root;
        this.envelope = envelope;
    }

    /// Returns nothing for a value that is encrypted or in an unknown format.
    static Optional<StoredObject> decode(byte[] value) {
        ByteString bytes = ByteString.copyFrom(value);
        if (bytes.startsWith(KubeObject.PROTOBUF)) {
            UnknownFieldSet envelope = WirePart.fields(bytes.substring(KubeObject.PROTOBUF.size()));
            UnknownFieldSet type = WirePart.fields(WirePart.field(envelope, TYPE_FIELD));
            Descriptor schema = Schemas.BUNDLED
                    .ofKind(
                            WirePart.field(type, 1).toStringUtf8(),
                            WirePart.field(type, 2).toStringUtf8())
                    .orElseGet(Schemas.BUNDLED::ofAnyKind);
            return Optional.of(
                    new StoredObject(new WirePart(RAW_FIELD, envelope.getField(RAW_FIELD), schema, true), envelope));
        }
        try {
            return Optional.of(JsonPart.decode(value)).filter(Part::isBranch).map(json -> new StoredObject(json, null));
        } catch (JacksonException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    /// Decodes a value that is known to be readable.
    static StoredObject of(Version version) {
        return decode(version.value()).orElseThrow(() -> new KubeException(Reason.MALFORMED.of()));
    }

    byte[] encode() {
        if (envelope == null) {
            return root.bytes().toByteArray();
        }
        UnknownFieldSet filled = envelope.toBuilder()
                .addField(RAW_FIELD, WirePart.holding(root.bytes()))
                .build();
        return KubeObject.PROTOBUF.concat(filled.toByteString()).toByteArray();
    }

    /// Returns a digest that only an edit, another UID or the start of a deletion changes.
    static String digest(byte[] value) {
        return Sha256.hexOf(decode(value)
                .map(object -> object.essence().bytes().toByteArray())
                .orElse(value));
    }

    /// Returns the content, with the UID and the mark of a deletion.
    Part essence() {
        return content(Set.of("labels", "annotations", "uid", "deletionTimestamp"));
    }

    private Part content(Set<String> metadata) {
        Map<String, Part> fields = root.children();
        fields.remove("status");
        String schema = root instanceof WirePart wire && wire.type() != null
                ? wire.type().getName()
                : "";
        if (schema.equals(Schemas.ANY_KIND)) {
            fields.remove("#3"); // By convention, this is the status.
        } else if (schema.equals("Pod")) {
            fields.computeIfPresent("spec", (_, spec) -> Part.graft(spec, null, List.of("nodeName")));
        } else if (fields.containsKey("aggregationRule")) {
            fields.remove("rules");
        }
        fields.computeIfPresent(METADATA, (_, all) -> declared(all, metadata));
        return root.with(fields);
    }

    private static Part declared(Part metadata, Set<String> names) {
        Map<String, Part> fields = new TreeMap<>(metadata.children());
        fields.keySet().retainAll(names);
        fields.computeIfPresent("annotations", (_, all) -> {
            Map<String, Part> annotations = all.children();
            annotations.keySet().removeIf(BOOKKEEPING.asMatchPredicate());
            return annotations.isEmpty() ? null : all.with(annotations);
        });
        return metadata.with(fields);
    }

    /// Returns the paths at which the contents of two objects differ.
    List<List<String>> differences(StoredObject other) {
        Set<String> metadata = Set.of("labels", "annotations");
        List<List<String>> paths = new ArrayList<>();
        compare(List.of(), content(metadata), other.content(metadata), paths);
        return paths;
    }

    private static void compare(List<String> path, @Nullable Part one, @Nullable Part other, List<List<String>> paths) {
        if (Objects.equals(one, other) || ((one == null || one.isUnset()) && (other == null || other.isUnset()))) {
            return;
        }
        boolean isMapOfMetadata = path.size() == 2 && path.getFirst().equals(METADATA);
        if (!isMapOfMetadata && (one == null || other == null || !one.isBranch() || !other.isBranch())) {
            paths.add(path);
            return;
        }
        Map<String, Part> left = Part.childrenOf(one);
        Map<String, Part> right = Part.childrenOf(other);
        Set<String> names = new TreeSet<>(left.keySet());
        names.addAll(right.keySet());
        for (String name : names) {
            compare(Stream.concat(path.stream(), Stream.of(name)).toList(), left.get(name), right.get(name), paths);
        }
    }

    /// Whether parts of another object fit into this one: both have one encoding and API version.
    boolean fits(StoredObject other) {
        return Objects.equals(type(), other.type());
    }

    private @Nullable Object type() {
        return envelope == null ? root.children().get("apiVersion") : envelope.getField(TYPE_FIELD);
    }

    /// Returns this object with some paths as they are in a donor that [#fits].
    StoredObject with(StoredObject donor, Collection<List<String>> paths) {
        Part changed = root;
        for (List<String> path : paths) {
            changed = Objects.requireNonNull(Part.graft(changed, donor.root, path));
        }
        return new StoredObject(changed, envelope);
    }

    StoredObject withGeneration(long generation) {
        return withMetadata(generation, "", List.of(METADATA, "generation"));
    }

    StoredObject withTemplateGeneration(long generation) {
        return withMetadata(0, Long.toString(generation), List.of(METADATA, "annotations", TEMPLATE_GENERATION));
    }

    /// Builds an object with nothing but the two counters, and takes one path from it.
    private StoredObject withMetadata(long generation, String templateGeneration, List<String> path) {
        Part donor;
        if (envelope == null) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            object.putObject(METADATA)
                    .put("generation", generation)
                    .putObject("annotations")
                    .put(TEMPLATE_GENERATION, templateGeneration);
            donor = new JsonPart(object);
        } else {
            DynamicMessage object = Schemas.message(
                    Schemas.BUNDLED.ofAnyKind(),
                    "metadata { generation: %s annotations { key: '%s' value: '%s' } }"
                            .formatted(generation, TEMPLATE_GENERATION, templateGeneration));
            donor = new WirePart(
                    RAW_FIELD, WirePart.holding(object.toByteString()), object.getDescriptorForType(), true);
        }
        return with(new StoredObject(donor, envelope), List.of(path));
    }
}
