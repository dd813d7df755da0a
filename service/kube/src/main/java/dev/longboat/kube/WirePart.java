package dev.longboat.kube;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A field of a protobuf message as it is on the wire. The schema only gives names, so a field that
/// it lacks keeps its bytes (KU3), and is called by its number, such as `#42`. Immutable.
///
/// @param type that of a message, or of the entries of a map; null for all other fields
record WirePart(int number, Field content, @Nullable Descriptor type, boolean isKnown) implements Part {
    /// The messages that are single values in Kubernetes' JSON.
    private static final Set<String> SCALARS = Set.of("Time", "MicroTime", "Quantity", "IntOrString", "RawExtension");

    static Field holding(ByteString bytes) {
        return Field.newBuilder().addLengthDelimited(bytes).build();
    }

    /// Returns the fields of a message; none if it is malformed, which [KubeObject] reports.
    static UnknownFieldSet fields(ByteString message) {
        try {
            return UnknownFieldSet.parseFrom(message);
        } catch (InvalidProtocolBufferException _) {
            return UnknownFieldSet.getDefaultInstance();
        }
    }

    /// Returns a field that has a string, bytes or a message.
    static ByteString field(UnknownFieldSet message, int number) {
        return ByteString.copyFrom(message.getField(number).getLengthDelimitedList());
    }

    @Override
    public boolean isBranch() {
        return type != null;
    }

    private boolean isMap() {
        return type != null && type.getOptions().getMapEntry();
    }

    @Override
    public Map<String, Part> children() {
        Map<String, Part> children = new TreeMap<>();
        if (isMap()) {
            for (ByteString entry : content.getLengthDelimitedList()) {
                children.put(field(fields(entry), 1).toStringUtf8(), new WirePart(number, holding(entry), null, true));
            }
        } else if (type != null) {
            for (Map.Entry<Integer, Field> each : fields(bytes()).asMap().entrySet()) {
                FieldDescriptor known = type.findFieldByNumber(each.getKey());
                Descriptor inner = known == null ? null : branchType(known);
                children.put(
                        known == null ? "#" + each.getKey() : known.getName(),
                        new WirePart(each.getKey(), each.getValue(), inner, known != null));
            }
        }
        return children;
    }

    private static @Nullable Descriptor branchType(FieldDescriptor field) {
        boolean isMessage = field.getType() == FieldDescriptor.Type.MESSAGE
                && !field.isRepeated()
                && !SCALARS.contains(field.getMessageType().getName());
        return isMessage || field.isMapField() ? field.getMessageType() : null;
    }

    @Override
    public Part with(Map<String, Part> children) {
        if (isMap()) {
            Field.Builder entries = Field.newBuilder();
            children.values().forEach(entry -> entries.addLengthDelimited(entry.bytes()));
            return new WirePart(number, entries.build(), type, isKnown);
        }
        UnknownFieldSet.Builder message = UnknownFieldSet.newBuilder();
        children.values().stream()
                .map(WirePart.class::cast)
                .forEach(child -> message.addField(child.number, child.content));
        return new WirePart(number, holding(message.build().toByteString()), type, isKnown);
    }

    @Override
    public ByteString bytes() {
        return ByteString.copyFrom(content.getLengthDelimitedList());
    }

    @Override
    public boolean isUnset() {
        return !isKnown && !ProtobufTree.hasContent(content);
    }
}
