package dev.longboat.releases;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lease;
import dev.longboat.api.Order;
import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Answers the recorded commands of `lbclient` from an embedded store, which is quicker than two
/// processes and works on a simulated disk. Confined to one thread.
record StoreAnswers(Store store) {
    private static final Pattern ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");

    List<JsonNode> to(String command) {
        List<String> words = List.of(command.replace("'", "").split(" "));
        String last = words.getLast();
        try {
            return switch (words.getFirst()) {
                case "stat" -> List.of(stat());
                case "horizon" ->
                    List.of(document()
                            .put("oldest_revision", store.oldestRevision())
                            .put("revision", store.revision()));
                case "getprefix" -> {
                    View view = words.contains("--rev") ? View.at(Long.parseLong(last)) : View.NEWEST;
                    yield keys(words.contains("--skip-forgotten") ? view.skippingForgotten() : view);
                }
                case "get" -> orNotFound(get(key(words.get(1)), Instant.parse(last)));
                case "history" -> orNotFound(history(key(last)));
                case "lease" -> last.equals("list") ? leases() : List.of(leaseWithKeys(Long.parseLong(last)));
                default -> throw new IllegalArgumentException("an embedded store cannot answer: " + command);
            };
        } catch (RevisionException e) {
            return List.of(ReadBack.error("REVISION_" + e.reason()));
        }
    }

    private JsonNode stat() {
        return document()
                .put("store_id", store.id().toString().replace("-", ""))
                .put("revision", store.revision())
                .put("keys", store.statistics().keys());
    }

    private List<JsonNode> keys(View view) {
        List<JsonNode> keys = new ArrayList<>();
        try (Snapshot snapshot = store.snapshot(view);
                KeyCursor cursor = snapshot.keys(KeyRange.all(), Order.ASCENDING)) {
            while (cursor.next()) {
                keys.add(version(cursor.current().version()));
            }
        }
        return keys;
    }

    private List<JsonNode> get(Key key, Instant time) {
        return store.get(key, View.at(store.revisionAt(time))).map(StoreAnswers::pair).stream()
                .toList();
    }

    private List<JsonNode> history(Key key) {
        try (Snapshot snapshot = store.snapshot()) {
            return snapshot.history(key, Long.MAX_VALUE, 1000).stream()
                    .map(event -> switch (event) {
                        case KeyEvent.Put put -> pair(put.pair());
                        case KeyEvent.Deleted deleted ->
                            with(document(), "key", key.bytes())
                                    .put("revision", deleted.revision())
                                    .put("ordinal", deleted.ordinal())
                                    .put("stamp_ms", deleted.stampMs())
                                    .put("deleted", true);
                    })
                    .toList();
        }
    }

    private List<JsonNode> leases() {
        return store.leases(0, 1000).stream()
                .<JsonNode>map(status -> lease(status.lease()))
                .toList();
    }

    private JsonNode leaseWithKeys(long id) {
        Lease lease = store.lease(id).orElseThrow().lease();
        ObjectNode document = lease(lease);
        ArrayNode keys = document.putArray("keys");
        store.core()
                .heldKeys(lease, new byte[0], 1000)
                .keys()
                .forEach(key -> keys.add(with(document(), "key", key.bytes())));
        return document;
    }

    private static ObjectNode lease(Lease lease) {
        return document()
                .put("lease", lease.id())
                .put("ttl_ms", lease.ttl().toMillis())
                .put("revision", lease.revision());
    }

    private static JsonNode pair(KeyValue pair) {
        return with(version(pair.version()), "value", pair.value().bytes());
    }

    private static ObjectNode version(KeyVersion version) {
        return with(document(), "key", version.key().bytes())
                .put("revision", version.revision())
                .put("create_revision", version.createRevision())
                .put("version", version.version())
                .put("ordinal", version.ordinal())
                .put("stamp_ms", version.stampMs())
                .put("lease", version.lease())
                .put("value_bytes", version.valueBytes());
    }

    /// Adds bytes as text, or in Base64 if they are not UTF-8.
    private static ObjectNode with(ObjectNode document, String field, byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), bytes)
                ? document.put(field, text)
                : document.put(field + "_base64", Base64.getEncoder().encodeToString(bytes));
    }

    private static Key key(String escaped) {
        String bytes =
                ESCAPE.matcher(escaped).replaceAll(at -> Character.toString(HexFormat.fromHexDigits(at.group(1))));
        return Key.of(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static List<JsonNode> orNotFound(List<JsonNode> found) {
        return found.isEmpty() ? List.of(ReadBack.error("")) : found;
    }

    private static ObjectNode document() {
        return ReadBack.JSON.createObjectNode();
    }
}
