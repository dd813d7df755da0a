package dev.longboat.formats;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/// Tells the kinds of JSON apart by the fields of the first object, in whatever order they come.
/// Confined to one thread.
final class JsonShape {
    /// The other fields that Longboat and Consul give a record, in lower case.
    private static final Set<String> DETAILS = Set.of(("revision create_revision version ordinal stamp_ms lease author"
                    + " expires_ms value_bytes deleted flags namespace partition lockindex createindex modifyindex session")
            .split(" "));

    private static final Set<String> ETCD_REPLY = Set.of("header", "kvs", "more", "count");

    /// Matches a name whose first letter is needlessly escaped, which marks a nested export.
    private static final Pattern NESTED_MARK = Pattern.compile("(?m)^ ++\"\\\\u00[4-7]\\p{XDigit}[^\"\\n]*+\": ");

    /// The fields in lower case.
    private final Set<String> names = new TreeSet<>();

    /// The fields within `header` and `kvs` without underscores, such as `kvs.modrevision`.
    private final Set<String> inner = new HashSet<>();

    private boolean begins;
    private boolean inArray;
    private boolean isFlat = true;
    private boolean isWhole = true;

    private JsonShape(String head) {
        try (JsonParser json = parser(head)) {
            inArray = json.nextToken() == JsonToken.START_ARRAY;
            begins = inArray || json.currentToken() == JsonToken.START_OBJECT;
            if ((inArray ? json.nextToken() : json.currentToken()) == JsonToken.START_OBJECT) {
                for (String name = json.nextName(); name != null; name = json.nextName()) {
                    field(json, name.toLowerCase(Locale.ROOT));
                }
            }
        } catch (JacksonException _) {
            isWhole = false; // The head ends within the object, or reading will name the error.
        }
    }

    private static JsonParser parser(String head) {
        return JsonPairs.JSON.createParser(ObjectReadContext.empty(), head);
    }

    private void field(JsonParser json, String name) {
        names.add(name);
        int depth = 0;
        do {
            JsonToken token = json.nextToken();
            depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            isFlat &= depth == 0;
            if (token == JsonToken.PROPERTY_NAME && depth <= 2 && ETCD_REPLY.contains(name)) {
                inner.add(
                        name + "." + json.currentName().toLowerCase(Locale.ROOT).replace("_", ""));
            }
        } while (depth > 0);
    }

    /// Whether an object or an array begins after the comments.
    static boolean begins(String head) {
        return new JsonShape(head).begins;
    }

    static boolean hasFields(String head) {
        return !new JsonShape(head).names.isEmpty();
    }

    static boolean isValid(String text) {
        try (JsonParser json = parser(text)) {
            while (json.nextToken() != null) {
                json.skipChildren();
            }
            return true;
        } catch (JacksonException _) {
            return false;
        }
    }

    static Format formatOf(String head, List<Warning> warnings) {
        JsonShape shape = new JsonShape(head);
        if (NESTED_MARK.matcher(head).find()) {
            return Format.JSON_TREE;
        } else if (shape.isEtcd()) {
            return Format.ETCD;
        } else if (shape.isRecord()) {
            return shape.names.contains("flags") ? Format.CONSUL : Format.NDJSON;
        }
        Optional<String> key = shape.ending("key").or(() -> shape.ending("name"));
        Optional<String> value = shape.ending("value");
        if (shape.inArray && key.isPresent() && value.isPresent()) {
            warnings.add(Warning.Kind.RECORDS.with(key.get(), value.get()));
        }
        return Format.JSON_TREE;
    }

    private Optional<String> ending(String word) {
        return names.stream().filter(name -> name.endsWith(word)).min(Comparator.comparingInt(String::length));
    }

    private boolean isEtcd() {
        boolean hasOwnField = Stream.of("header.raftterm", "kvs.createrevision", "kvs.modrevision")
                .anyMatch(inner::contains);
        boolean hasOutline = inner.contains("header.clusterid")
                || (names.size() > 1 && (inner.contains("kvs.key") || inner.contains("header.revision")));
        return !inArray && (hasOwnField || (hasOutline && ETCD_REPLY.containsAll(names)));
    }

    private boolean isRecord() {
        boolean hasValue = !Collections.disjoint(names, JsonPairs.VALUES) || names.contains("stamp_ms");
        boolean hasKey = !Collections.disjoint(names, JsonPairs.KEYS);
        return isFlat
                && names.stream()
                        .allMatch(name -> JsonPairs.KEYS.contains(name)
                                || JsonPairs.VALUES.contains(name)
                                || DETAILS.contains(name))
                && (isWhole ? hasKey && hasValue : hasKey || hasValue);
    }
}
