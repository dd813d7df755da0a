package dev.longboat.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.RestorePlan.Item;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A cluster with the namespace `shop`, whose objects are written as JSON without double quotes.
/// Confined to one thread.
final class SampleCluster {
    static final String SHOP = "namespaces/shop";
    static final String TERMINATING = "metadata: {deletionTimestamp: '1970-01-01T00:00:00Z'}";
    static final Instant NOW = Instant.ofEpochSecond(86_400);
    static final Restore.Options REPLACE = new Restore.Options(true, false, false);

    private static final JsonMapper LENIENT = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
            .build();

    final MemoryStorage storage = new MemoryStorage();
    Restore.Options options = Restore.Options.CAREFUL;

    /// The revision after which the accident begins.
    long mark;

    SampleCluster() {
        make(SHOP, "");
        mark();
    }

    static ObjectKey key(String key) {
        return ObjectKey.parse(key).orElseThrow();
    }

    void mark() {
        mark = storage.revision();
        storage.pass(Duration.ofMinutes(10));
    }

    /// Makes an object with a new UID.
    void make(String key, String fields) {
        write(
                key,
                LENIENT.readTree(
                        "{apiVersion: 'example.com/v1', kind: 'Any', metadata: {uid: 'u" + storage.revision() + "'}}"),
                fields);
    }

    void patch(String key, String fields) {
        write(key, LENIENT.readTree(storage.get(key, 0).orElseThrow().value()), fields);
    }

    void patchAs(String manager, String key, String fields) {
        patch(
                key,
                fields
                        + ", metadata: {managedFields: [{manager: '%s', time: '%s'}]}"
                                .formatted(manager, Instant.ofEpochSecond(storage.revision())));
    }

    private void write(String key, JsonNode object, String fields) {
        storage.put(key, LENIENT.writeValueAsBytes(merged(object, LENIENT.readTree("{" + fields + "}"))));
    }

    private static JsonNode merged(JsonNode old, JsonNode patch) {
        if (old instanceof ObjectNode object && patch.isObject()) {
            patch.properties()
                    .forEach(field -> object.set(field.getKey(), merged(old.path(field.getKey()), field.getValue())));
            return object;
        }
        return patch;
    }

    void encrypt(String key, String keyName) {
        storage.put(key, ("k8s:enc:aesgcm:v1:" + keyName + ":" + storage.revision()).getBytes(UTF_8));
    }

    String ownedBy(String apiVersion, String kind, String owner) {
        return "metadata: {ownerReferences: [{apiVersion: '%s', kind: '%s', name: '%s', uid: '%s', controller: true}]}"
                .formatted(apiVersion, kind, key(owner).name(), uid(owner));
    }

    void delete(String... keys) {
        storage.delete(keys);
    }

    /// Writes the net result of a gap.
    void inGap(Runnable result) {
        String key = CopyGap.FOLDER + storage.revision();
        storage.put(key, "open since=0".getBytes(UTF_8));
        result.run();
        storage.put(key, "closed since=0".getBytes(UTF_8));
    }

    /// Scales an object as an autoscaler does, which takes the field over.
    void autoscale(String manager, String key, int replicas) {
        patch(key, """
        spec: {replicas: %d}, metadata: {managedFields: [
          {manager: '%2$s', subresource: 'scale', fieldsV1: {'f:spec': {'f:replicas': {}}}},
          {manager: '%2$s', subresource: 'status', fieldsV1: {'f:status': {'f:observedGeneration': {}}}}]}
        """.formatted(replicas, manager));
    }

    String text(String key, String pointer) {
        return KubeObject.of(storage.get(key, 0).orElseThrow()).text(pointer);
    }

    String uid(String key) {
        return text(key, "/metadata/uid");
    }

    List<Burst> bursts() {
        return Burst.list(storage, mark, Selection.ALL, _ -> {}).reversed();
    }

    Restore restore() {
        return new Restore(storage, storage, options, _ -> {});
    }

    RestorePlan restoreToMark() {
        return restore().plan(key(SHOP), mark, NOW);
    }

    RestorePlan undo() {
        return undo(Selection.ALL, storage.revision());
    }

    RestorePlan undo(Selection selection, long until) {
        return restore()
                .plan(new Span(Reach.toRevision(storage, mark, NOW), until, false, selection, Span.Edits.USUAL), NOW);
    }

    RestorePlan undo(Burst burst) {
        return restore().plan(Span.ofBurst(storage, burst.id(), Selection.ALL, Span.Edits.USUAL, NOW), NOW);
    }

    /// Carries a plan out, and returns the keys that it has written.
    List<String> run(RestorePlan plan) {
        long before = storage.revision();
        Restore.Result result = restore().run(plan);
        assertThat(storage.writtenAfter(before)).hasSize(result.restored());
        return storage.writtenAfter(before);
    }

    static Reason remark(RestorePlan plan, String key) {
        return plan.items().stream()
                .filter(item -> item.key().equals(key(key)))
                .findFirst()
                .flatMap(Item::notice)
                .orElseThrow()
                .reason();
    }
}
