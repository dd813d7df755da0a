package dev.longboat.formats;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/// Reads JSON: nested names, or records that each have a key and a value. Comments and a comma
/// before a closing bracket are allowed. Confined to one thread.
final class JsonPairs {
    static final JsonFactory JSON = JsonFactory.builder()
            .enable(
                    JsonReadFeature.ALLOW_JAVA_COMMENTS,
                    JsonReadFeature.ALLOW_YAML_COMMENTS,
                    JsonReadFeature.ALLOW_TRAILING_COMMA)
            .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .build();

    static final Set<String> KEYS = Set.of("key", "key_base64");
    static final Set<String> VALUES = Set.of("value", "value_base64");

    /// Matches what Jackson says about its own settings and sources.
    private static final Pattern JARGON =
            Pattern.compile("(?s): enable `.*| \\((start marker|for \\w+ starting|not recognized|consider).*");

    private final Input input;
    private final JsonParser json;
    private final Format format;
    private final List<String> fields;
    private final Set<String> keyFields;
    private final Set<String> valueFields;
    private long recordCount;
    private boolean hasValues;

    /// The records that the replies of etcd have announced. A later reply may bring the rest.
    private long announcedCount;

    private JsonPairs(Input input, JsonParser json, Format format, List<String> fields) {
        this.input = input;
        this.json = json;
        this.format = format;
        this.fields = fields;
        this.keyFields = fields.isEmpty() ? KEYS : Set.of(CsvLayout.normalized(fields.getFirst()));
        this.valueFields = fields.isEmpty() ? VALUES : Set.of(CsvLayout.normalized(fields.getLast()));
    }

    /// @param fields those of a record's key and value; empty for the usual ones
    static void read(Input input, Format format, List<String> fields) throws IOException {
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), input)) {
            new JsonPairs(input, json, format, fields).documents();
        } catch (JacksonIOException e) {
            throw e.getCause();
        } catch (JacksonException e) {
            long line = e.getLocation() == null ? 0 : e.getLocation().getLineNr();
            throw new FormatException(
                    line,
                    Problem.SYNTAX,
                    "JSON",
                    JARGON.matcher(e.getOriginalMessage()).replaceFirst(""));
        }
    }

    private void documents() throws IOException {
        for (boolean isFirst = true; json.nextToken() != null; isFirst = false) {
            if (format == Format.ETCD) {
                etcdReply();
            } else if (format != Format.JSON_TREE) {
                records();
            } else if (json.currentToken().isStructStart()) {
                if (!isFirst) {
                    input.documents().requireChoice(line());
                    input.documents().next();
                }
                tree(new ArrayList<>(), line());
            } else {
                throw new FormatException(line(), Problem.NO_NAMES);
            }
        }
        if (format == Format.ETCD && !input.options().allowsPartial()) {
            requireWholeDump();
        }
    }

    private void requireWholeDump() throws FormatException {
        if (recordCount > 0 && !hasValues) {
            throw new FormatException(0, Problem.DUMP_WITHOUT_VALUES);
        } else if (recordCount < announcedCount) {
            throw new FormatException(0, Problem.DUMP_PARTIAL, recordCount, announcedCount);
        }
    }

    /// Reads the value that begins with the current token.
    private void tree(List<String> path, long line) throws IOException {
        input.beginPair(line);
        Pair.requireDepth(path, line);
        if (json.currentToken().isScalarValue()) {
            input.add(String.join("/", path), json.getString(), line);
            return;
        }
        boolean isObject = json.currentToken() == JsonToken.START_OBJECT;
        long count = 0;
        for (; !json.nextToken().isStructEnd(); count++) {
            long childLine = line();
            path.add(isObject ? json.currentName() : Long.toString(count));
            input.documents().enter(path);
            if (isObject) {
                json.nextToken();
            }
            tree(path, childLine);
            path.removeLast();
        }
        if (count == 0 && !path.isEmpty()) {
            input.add(String.join("/", path), isObject ? "{}" : "[]", line);
        }
    }

    private void etcdReply() throws IOException {
        long line = line();
        long before = recordCount;
        boolean isReply = false;
        boolean hasMore = false;
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            json.nextToken();
            isReply |= name.equals("kvs") || name.equals("header");
            hasMore |= name.equals("more") && json.currentToken() == JsonToken.VALUE_TRUE;
            if (name.equals("kvs") && json.currentToken() != JsonToken.VALUE_NULL) {
                records();
            } else if (name.equals("count") && json.getString().matches("\\d{1,18}")) {
                announcedCount = Math.max(announcedCount, before + Long.parseLong(json.getString()));
            } else {
                json.skipChildren();
            }
        }
        announcedCount = Math.max(announcedCount, hasMore ? recordCount + 1 : 0);
        if (!isReply) {
            throw new FormatException(line, Problem.RECORD);
        }
    }

    private void records() throws IOException {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            record();
            return;
        }
        while (json.nextToken() != JsonToken.END_ARRAY) {
            record();
        }
    }

    private void record() throws IOException {
        long line = line();
        input.beginPair(line);
        byte[] key = null;
        byte[] value = null;
        boolean isObject = json.currentToken() == JsonToken.START_OBJECT;
        boolean hasLength = false;
        boolean hasLease = false;
        boolean isVersion = format == Format.ETCD;
        long expires = Pair.PERMANENT;
        while (isObject && json.nextName() != null) {
            String name = json.currentName().toLowerCase(Locale.ROOT);
            boolean isText = json.nextToken().isScalarValue();
            if (keyFields.contains(name) && key == null && isText) {
                key = bytes(name, format == Format.ETCD, line);
            } else if (valueFields.contains(name) && value == null && isText) {
                value = bytes(name, format != Format.NDJSON, line);
            } else if (keyFields.contains(name) || valueFields.contains(name)) {
                throw new FormatException(line, Problem.RECORD);
            } else if (name.equals(Pair.EXPIRES) && json.currentToken() != JsonToken.VALUE_NULL) {
                expires = Pair.expiry(json.getString(), line);
            } else {
                hasLease |= name.equals("lease") && json.getString().matches("-?[1-9]\\d*");
                isVersion |= name.equals("create_revision");
                hasLength |= name.equals("value_bytes");
                json.skipChildren();
            }
        }
        if (key == null || (value == null && format != Format.ETCD)) { // etcd leaves an empty value out.
            throw fields.isEmpty()
                    ? new FormatException(line, hasLength ? Problem.VALUE_OMITTED : Problem.RECORD)
                    : new FormatException(line, Problem.FIELDS_MISSING, fields.toArray());
        }
        recordCount++;
        hasValues |= value != null && value.length > 0;
        byte[] stored = value == null ? new byte[0] : value;
        if (format == Format.CONSUL && Pair.isFolderEntry(key, stored.length)) {
            input.note(Warning.Kind.FOLDERS, line);
        } else {
            boolean isUnknown = expires == Pair.PERMANENT && hasLease && isVersion;
            input.add(key, stored, line, isUnknown ? Pair.EXPIRY_UNKNOWN : expires);
        }
    }

    private byte[] bytes(String name, boolean isEncoded, long line) throws FormatException {
        if (!isEncoded && !name.endsWith("_base64")) {
            return Input.utf8(json.getString(), line);
        }
        return json.currentToken() == JsonToken.VALUE_NULL ? new byte[0] : Input.base64(json.getString(), line);
    }

    private long line() {
        return json.currentTokenLocation().getLineNr();
    }
}
