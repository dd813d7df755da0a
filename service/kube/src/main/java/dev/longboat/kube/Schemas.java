package dev.longboat.kube;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TextFormat;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The protobuf messages of Kubernetes. Each file of them is built when it is first needed. Safe
/// for concurrent use.
final class Schemas {
    static final String ANY_KIND = "PartialObjectMetadata";
    static final Schemas BUNDLED = new Schemas();

    /// Versions that Kubernetes stores and its artifact lacks, with the versions that they became.
    private static final Map<String, String> SAME_MESSAGES = Map.of("resource.v1beta2", "resource.v1");

    private final Map<String, FileDescriptorProto> files = new HashMap<>();
    private final Map<String, FileDescriptor> built = new HashMap<>();
    private final Map<String, Descriptor> byKind = new HashMap<>();

    private Schemas() {
        try {
            NewerFields.addedTo(FileDescriptorSet.parseFrom(Resources.bytes("schemas.binpb")))
                    .getFileList()
                    .forEach(file -> files.put(file.getName(), file));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the schemas of Kubernetes are damaged", e);
        }
    }

    /// Returns the message of a kind, such as `Role` in `rbac.authorization.k8s.io/v1`.
    synchronized Optional<Descriptor> ofKind(String apiVersion, String kind) {
        return Optional.ofNullable(byKind.computeIfAbsent(apiVersion + " " + kind, _ -> {
            String end = apiVersion.contains("/") ? apiVersion.replaceFirst("[./](.*/)?", ".") : "core." + apiVersion;
            return find(SAME_MESSAGES.getOrDefault(end, end), kind).orElse(null);
        }));
    }

    /// Returns the message that reads the metadata of any kind, which is always the first field.
    Descriptor ofAnyKind() {
        return find("meta.v1", ANY_KIND).orElseThrow();
    }

    /// Returns a message that is written in protobuf's text format.
    static DynamicMessage message(Descriptor type, String text) {
        try {
            DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
            TextFormat.merge(text, message);
            return message.build();
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /// Returns a message by the last words of its package, and its name.
    synchronized Optional<Descriptor> find(String packageEnd, String name) {
        String end = "." + packageEnd;
        return files.values().stream()
                .filter(file -> file.getPackage().endsWith(end))
                .findFirst()
                .map(file -> build(file.getName()).findMessageTypeByName(name));
    }

    private FileDescriptor build(String name) {
        FileDescriptor known = built.get(name);
        if (known != null) {
            return known;
        }
        FileDescriptorProto file = Objects.requireNonNull(files.get(name), name);
        try {
            FileDescriptor made = FileDescriptor.buildFrom(
                    file, file.getDependencyList().stream().map(this::build).toArray(FileDescriptor[]::new));
            built.put(name, made);
            return made;
        } catch (DescriptorValidationException e) {
            throw new IllegalStateException("the schemas of Kubernetes are damaged", e);
        }
    }
}
