package dev.longboat.kube;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.longboat.kube.Notice.Reason;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/// A stored value of Kubernetes, decoded as far as that is possible (KU1). Immutable.
public final class KubeObject {
    /// Stands for an object that does not exist.
    public static final KubeObject ABSENT = new KubeObject(MissingNode.getInstance(), Optional.empty());

    static final ByteString PROTOBUF = ByteString.copyFromUtf8("k8s\0");
    private static final Pattern ENCRYPTED = Pattern.compile("k8s:enc:(\\w*)");
    private static final int HEADER_BYTES = 32;
    private static final String OWNERS = "/metadata/ownerReferences";
    private static final String LAST_APPLIED = "metadata.annotations.kubectl.kubernetes.io/last-applied-configuration";

    private final JsonNode tree;
    private final Optional<Notice> notice;

    private KubeObject(JsonNode tree, Optional<Notice> notice) {
        this.tree = tree;
        this.notice = notice;
    }

    /// Decodes a version, whose revision becomes the `resourceVersion`.
    public static KubeObject of(Version version) {
        try {
            KubeObject object = version.isDelete() ? ABSENT : decode(ByteString.copyFrom(version.value()));
            if (object.tree.path("metadata") instanceof ObjectNode metadata) {
                metadata.put("resourceVersion", Long.toString(version.revision()));
            }
            return object;
        } catch (InvalidProtocolBufferException | JacksonException | DateTimeException | ArithmeticException _) {
            return unreadable(Reason.MALFORMED.of());
        }
    }

    private static KubeObject decode(ByteString value) throws InvalidProtocolBufferException {
        if (value.startsWith(PROTOBUF)) {
            return decodeProtobuf(value.substring(PROTOBUF.size()));
        }
        String header = value.substring(0, Math.min(value.size(), HEADER_BYTES)).toStringUtf8();
        Matcher encrypted = ENCRYPTED.matcher(header);
        if (encrypted.lookingAt()) {
            return unreadable(Reason.ENCRYPTED.of(encrypted.group(1)));
        }
        JsonNode tree =
                header.strip().startsWith("{") ? JsonMapper.shared().readTree(value.toByteArray()) : ABSENT.tree;
        return tree.has("kind") && tree.has("apiVersion")
                ? new KubeObject(tree, Optional.empty())
                : unreadable(Reason.UNKNOWN_FORMAT.of());
    }

    private static KubeObject decodeProtobuf(ByteString bytes) throws InvalidProtocolBufferException {
        Message envelope = DynamicMessage.parseFrom(
                Schemas.BUNDLED.find("pkg.runtime", "Unknown").orElseThrow(), bytes);
        Message type = (Message) ProtobufTree.field(envelope, "typeMeta");
        String apiVersion = (String) ProtobufTree.field(type, "apiVersion");
        String kind = (String) ProtobufTree.field(type, "kind");
        ByteString raw = (ByteString) ProtobufTree.field(envelope, "raw");
        if (kind.isEmpty() || raw.isEmpty()) {
            return unreadable(Reason.MALFORMED.of());
        }
        Optional<Descriptor> schema = Schemas.BUNDLED.ofKind(apiVersion, kind);
        Descriptor known = schema.orElseGet(Schemas.BUNDLED::ofAnyKind);
        ProtobufTree decoder = new ProtobufTree();
        ObjectNode tree = decoder.object(DynamicMessage.parseFrom(known, raw))
                .put("apiVersion", apiVersion)
                .put("kind", kind);
        if (schema.isEmpty()) {
            return new KubeObject(tree, Optional.of(Reason.UNKNOWN_SCHEMA.of(apiVersion + " " + kind)));
        }
        return new KubeObject(
                tree,
                decoder.incomplete().isEmpty()
                        ? Optional.empty()
                        : Optional.of(Reason.UNKNOWN_FIELDS.of(String.join(", ", decoder.incomplete()))));
    }

    private static KubeObject unreadable(Notice why) {
        return new KubeObject(MissingNode.getInstance(), Optional.of(why));
    }

    /// Whether at least its metadata is known.
    public boolean isReadable() {
        return tree.isObject();
    }

    /// Says why it cannot be read, or not all of it.
    public Optional<Notice> notice() {
        return notice;
    }

    boolean hasNotice(Reason reason) {
        return notice.filter(it -> it.reason() == reason).isPresent();
    }

    /// Whether Kubernetes has begun to delete it, or Helm to uninstall the release that it records.
    public boolean isTerminating() {
        return tree.path("metadata").hasNonNull("deletionTimestamp")
                || (text("/metadata/labels/owner").equals("helm")
                        && text("/metadata/labels/status").startsWith("uninstall"));
    }

    boolean hasController() {
        return elements(OWNERS).anyMatch(owner -> owner.path("controller").asBoolean(false));
    }

    /// Returns one field of each owner reference.
    List<String> ofOwners(String field) {
        return tree.at(OWNERS).findValuesAsString(field);
    }

    /// Returns its conditions that hold and have one of some types.
    Stream<JsonNode> conditions(Set<String> types) {
        return elements("/status/conditions")
                .filter(it -> types.contains(it.path("type").asString(""))
                        && it.path("status").asString("").equals("True"));
    }

    /// Whether it has values that are masked until they are asked for.
    public boolean isSecret() {
        return text("/kind").equals("Secret");
    }

    /// Returns the paths of the fields in which it differs from an earlier version, without those
    /// that change with every write.
    public List<String> changedSince(KubeObject earlier) {
        List<String> paths = new ArrayList<>();
        if (isReadable() && earlier.isReadable()) {
            compare("", earlier.tree, tree, paths);
        }
        paths.removeIf(path -> path.matches("metadata\\.(resourceVersion|generation|managedFields.*)"));
        return withoutLastApplied(paths);
    }

    /// `kubectl apply` repeats each edit in an annotation, which is named only if it is alone.
    private static List<String> withoutLastApplied(List<String> fields) {
        return fields.stream()
                .filter(field -> fields.size() == 1 || !field.equals(LAST_APPLIED))
                .toList();
    }

    /// Names the paths in which it differs from another version, and within lists their fields.
    List<String> fieldsAt(List<List<String>> paths, KubeObject other) {
        List<String> fields = new ArrayList<>();
        for (List<String> path : paths) {
            JsonNode ours = tree;
            JsonNode theirs = other.tree;
            for (String name : path) {
                ours = ours.path(name);
                theirs = theirs.path(name);
            }
            if (ours.equals(theirs)) { // The difference is in fields that the schema lacks.
                fields.add(String.join(".", path));
            } else {
                compare(String.join(".", path), theirs, ours, fields);
            }
        }
        return withoutLastApplied(fields);
    }

    private static void compare(String path, JsonNode before, JsonNode after, List<String> paths) {
        if (before.isObject() && after.isObject()) {
            Set<String> names = new TreeSet<>(before.propertyNames());
            names.addAll(after.propertyNames());
            names.forEach(name ->
                    compare(path.isEmpty() ? name : path + "." + name, before.path(name), after.path(name), paths));
        } else if (before.isArray() && after.isArray() && before.size() == after.size()) {
            for (int i = 0; i < before.size(); i++) {
                compare(path + "[" + i + "]", before.path(i), after.path(i), paths);
            }
        } else if (!before.equals(after)) {
            paths.add(path);
        }
    }

    /// The fields, which must not be changed; a missing node if it cannot be read.
    JsonNode tree() {
        return tree;
    }

    /// Returns the text at a JSON pointer; empty if there is none.
    String text(String pointer) {
        return tree.at(pointer).asString("");
    }

    /// Returns the elements of the list at a JSON pointer.
    Stream<JsonNode> elements(String pointer) {
        return tree.at(pointer).valueStream();
    }

    String uid() {
        return text("/metadata/uid");
    }
}
