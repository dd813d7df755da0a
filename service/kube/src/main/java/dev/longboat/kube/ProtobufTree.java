package dev.longboat.kube;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Turns a protobuf message of Kubernetes into the tree of its JSON, by the rules of `fields.txt`.
/// Confined to one thread.
final class ProtobufTree {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Map<String, List<String>> RULES =
            Resources.table("fields.txt").collect(Collectors.toUnmodifiableMap(List::getFirst, words -> words));
    private static final DateTimeFormatter MICROSECONDS = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final Set<String> incomplete = new TreeSet<>();

    /// The messages that had fields which the schemas lack.
    Set<String> incomplete() {
        return incomplete;
    }

    ObjectNode object(Message message) {
        Descriptor type = message.getDescriptorForType();
        List<String> rules = RULES.getOrDefault(type.getFullName(), RULES.getOrDefault(type.getName(), List.of()));
        if (message.getUnknownFields().asMap().values().stream().anyMatch(ProtobufTree::hasContent)) {
            incomplete.add(type.getName());
        }
        ObjectNode object = NODES.objectNode();
        for (FieldDescriptor field : type.getFields()) {
            String name = field.getName();
            if (field.isRepeated() ? message.getRepeatedFieldCount(field) > 0 : message.hasField(field)) {
                JsonNode value =
                        field.isMapField() ? map((List<?>) message.getField(field)) : value(message.getField(field));
                if (rules.contains("^" + name)) {
                    object.setAll((ObjectNode) value);
                } else if (isShown(name, value, rules)) {
                    object.set(jsonName(name, rules), value);
                }
            } else if (rules.contains("~" + name)) {
                object.putNull(name);
            }
        }
        return object;
    }

    /// Other releases of Kubernetes also write those of their fields that are not set.
    static boolean hasContent(UnknownFieldSet.Field field) {
        return field.getVarintList().stream().anyMatch(number -> number != 0)
                || field.getLengthDelimitedList().stream().anyMatch(bytes -> !bytes.isEmpty());
    }

    private static boolean isShown(String name, JsonNode value, List<String> rules) {
        if (value.isString()) {
            return !value.stringValue().isEmpty() || rules.contains("+" + name);
        }
        boolean isZero = value.isNull()
                || (value.isBoolean() && !value.booleanValue())
                || (value.isNumber() && value.doubleValue() == 0);
        return !isZero || !rules.contains("-" + name);
    }

    private static String jsonName(String name, List<String> rules) {
        String start = name + "=";
        return rules.stream()
                .filter(rule -> rule.startsWith(start))
                .map(rule -> rule.substring(start.length()))
                .findFirst()
                .orElse(name);
    }

    private ObjectNode map(List<?> entries) {
        ObjectNode map = NODES.objectNode();
        for (Object entry : entries) {
            map.set((String) field((Message) entry, "key"), value(field((Message) entry, "value")));
        }
        return map;
    }

    private JsonNode value(Object value) {
        return switch (value) {
            case List<?> items ->
                NODES.arrayNode().addAll(items.stream().map(this::value).toList());
            case Message message -> message(message);
            case ByteString bytes -> NODES.stringNode(Base64.getEncoder().encodeToString(bytes.toByteArray()));
            case Boolean flag -> NODES.booleanNode(flag);
            case Double number -> NODES.numberNode(number.doubleValue());
            case Number number -> NODES.numberNode(number.longValue());
            default -> NODES.stringNode(value.toString());
        };
    }

    private JsonNode message(Message message) {
        return switch (message.getDescriptorForType().getName()) {
            case "Time" -> time(message, DateTimeFormatter.ISO_INSTANT);
            case "MicroTime" -> time(message, MICROSECONDS);
            case "Quantity" -> value(field(message, "string"));
            case "IntOrString" -> value(field(message, field(message, "type").equals(0L) ? "intVal" : "strVal"));
            case "ExtraValue" -> value(field(message, "items"));
            case "FieldsV1" -> json((ByteString) field(message, "Raw"));
            case "RawExtension", "JSON" -> json((ByteString) field(message, "raw"));
            default -> object(message);
        };
    }

    private static JsonNode time(Message time, DateTimeFormatter format) {
        Instant instant = Instant.ofEpochSecond((Long) field(time, "seconds"), (Integer) field(time, "nanos"));
        return time.getSerializedSize() == 0 ? NODES.nullNode() : NODES.stringNode(format.format(instant));
    }

    private static JsonNode json(ByteString bytes) {
        return bytes.isEmpty() ? NODES.nullNode() : JsonMapper.shared().readTree(bytes.toByteArray());
    }

    static Object field(Message message, String name) {
        return message.getField(message.getDescriptorForType().findFieldByName(name));
    }
}
