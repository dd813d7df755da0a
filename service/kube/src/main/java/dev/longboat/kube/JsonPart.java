package dev.longboat.kube;

import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A part of an object that is stored as JSON. Numbers keep all their digits. Immutable.
record JsonPart(JsonNode node) implements Part {
    private static final JsonMapper EXACT = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    static JsonPart decode(byte[] json) {
        return new JsonPart(EXACT.readTree(json));
    }

    @Override
    public boolean isBranch() {
        return node.isObject();
    }

    @Override
    public Map<String, Part> children() {
        Map<String, Part> children = new LinkedHashMap<>();
        node.properties().forEach(field -> children.put(field.getKey(), new JsonPart(field.getValue())));
        return children;
    }

    @Override
    public Part with(Map<String, Part> children) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        children.forEach((name, child) -> object.set(name, ((JsonPart) child).node));
        return new JsonPart(object);
    }

    @Override
    public ByteString bytes() {
        return ByteString.copyFrom(EXACT.writeValueAsBytes(node));
    }

    @Override
    public boolean isUnset() {
        return node.isNull();
    }
}
