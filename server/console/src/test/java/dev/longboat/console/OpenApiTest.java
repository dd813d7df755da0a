package dev.longboat.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.access.DeniedException;
import dev.longboat.access.Grant;
import dev.longboat.access.Origin;
import dev.longboat.access.Permission;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.backup.internal.BackupStatus;
import dev.longboat.calls.ConditionReport;
import dev.longboat.calls.SlowCalls;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.etcdproto.TxnResponse;
import dev.longboat.etcdproto.internal.copy.EtcdEditor;
import dev.longboat.proto.v1.ReportedCondition;
import dev.longboat.proto.v1.SiteStatus;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: `openapi.yaml` is complete and honest (I3), and reading changes nothing (I4). Method: ask
/// a real store everything that can be asked, and hold each answer against the file, and the file
/// against the answers.
final class OpenApiTest {
    /// Fields that need a damaged or very large store, a quota, a long trail, a merge at the right
    /// moment, the module `web`, or other nodes. The room `server` tests the answers of a cluster.
    private static final List<String> NOT_IN_A_SMALL_STORE = List.of(
            "/estimated",
            "/damaged_files",
            "/quota",
            "/merging",
            "Cluster/properties/nodes/items/properties/damaged",
            "Cluster/properties/nodes/items/properties/trouble",
            "Cluster/properties/nodes/items/properties/term",
            "Leader/properties/leader",
            "Access/properties/more",
            "Tokens/properties/more",
            "Audit/properties/next",
            "Revocation/properties/more",
            "Refusal/properties/details",
            "Refusal/properties/applied");

    private final ApiSchema schema = ApiSchema.read();
    private final OpenConsole console;

    OpenApiTest(@TempDir Path directory) throws IOException {
        console = new OpenConsole(directory, StoreOptions.tiny());
    }

    @AfterEach
    void close() {
        console.close();
    }

    /// Tests invariant I3.
    @Test
    void file_hasExactlyTheCallsThatThereAre() {
        assertThat(schema.routes()).containsExactlyInAnyOrderElementsOf(console.site.routes());
    }

    /// Tests invariant I3.
    @Test
    void file_hasExactlyTheFieldsThatBodiesMayHave() {
        for (String route : schema.routes()) {
            assertThat(schema.bodyFields(route)).as(route).isEqualTo(Question.FIELDS.getOrDefault(route, List.of()));
        }
    }

    /// Tests invariant I3.
    @Test
    void file_hasExactlyTheParametersThatAddressesMayHave() {
        for (String route : schema.routes()) {
            assertThat(schema.queryParameters(route))
                    .as(route)
                    .isEqualTo(Question.QUERIES.getOrDefault(route, List.of()));
        }
    }

    /// Tests invariants I3 and I4.
    @Test
    @Tag("ci")
    void everyAnswer_hasExactlyTheFieldsOfItsSchema() throws Exception {
        Caller root = console.root();
        checked("POST", "/transaction", root.transact("{'then': [{'op': 'delete', 'all': true}]}"));
        fill();
        long then = console.store.revision();
        change(root, then);
        people(root);
        program(root);
        kubernetes(root);
        liveCopy(root);
        conflicts(root);
        console.resources.statistics().noteBackups(BackupStatus.UNKNOWN.withTaken(OptionalLong.of(1)));
        OptionalLong lastChange = lastChange();
        read(root, "r" + then);
        assertThat(lastChange()).isEqualTo(lastChange);
        try (OpenConsole other =
                new OpenConsole(new SimDisk(), StoreOptions.defaults().withMemoryBytes(32 << 20))) {
            forgottenPrefixes(other);
        }
        send(root, "DELETE", "/session");
        assertThat(schema.neverMet())
                .filteredOn(place -> NOT_IN_A_SMALL_STORE.stream().noneMatch(place::endsWith))
                .isEmpty();
    }

    @Test
    void answerWithAnotherField_isSeen() {
        assertThat(schema.faults("Written", Told.JSON.readTree("{\"revision\": \"2\", \"time\": 1}")))
                .containsExactly(
                        "Written/revision is \"2\", not of the type integer", "Written has the unknown field time");
        assertThat(schema.faults("Written", Told.JSON.readTree("{}")))
                .containsExactly("Written lacks the field revision");
    }

    private OptionalLong lastChange() {
        try (Snapshot snapshot = console.store.snapshot()) {
            return snapshot.lastChange(KeyRange.all());
        }
    }

    /// Asks a question, and checks that the answer is as the file says.
    private Told get(Caller caller, String path, Object... namesAndValues) {
        return checked("GET", path, caller.get(path, namesAndValues));
    }

    private Told send(Caller caller, String method, String path, Object... namesAndValues) {
        return checked(method, path, caller.send(method, path, namesAndValues));
    }

    private Told checked(String method, String path, Told told) {
        assertThat(told.status()).as(new String(told.body(), UTF_8)).isEqualTo(200);
        assertThat(schema.faults(method, path, "application/json", told.document()))
                .isEmpty();
        return told;
    }

    /// Writes keys and values of every kind, and two folders with more keys than a page has.
    private void fill() {
        put("changed", "x".repeat(300));
        put("ended", "v");
        put("gone/1", "v");
        console.store.put(Key.of(new byte[] {(byte) 0xff}), "y".repeat(10_000).getBytes(UTF_8));
        console.store.put(Key.of(new byte[] {(byte) 0xff, '/', '1'}), new byte[] {(byte) 0xff});
        console.store.commit(Transaction.of(new Operation.Put(
                Key.of("leased"), NewValue.of(new byte[0]), console.store.core().drawLease(), 3_600_000)));
        for (String folder : List.of("many/", "\u00fe/")) {
            List<Operation> puts = new ArrayList<>();
            IntStream.range(0, 201)
                    .mapToObj(i -> Key.of((folder + i).getBytes(ISO_8859_1)))
                    .forEach(key -> puts.add(new Operation.Put(key, NewValue.of(new byte[] {'v'}))));
            console.store.commit(new Transaction(List.of(), puts, List.of()).by("ada"));
        }
    }

    private void put(String key, String value) {
        console.store.put(key, value);
    }

    /// Changes keys, brings them back, and takes that back too.
    private void change(Caller root, long then) {
        for (String version : List.of("2", "3")) {
            send(root, "PUT", "/value", "key", "changed", "value", version);
            send(root, "PUT", "/value", "key_base64", "/w==", "value", version);
        }
        get(root, "/undo", "revisions", (then + 1) + "-" + console.store.revision());
        send(root, "PUT", "/value", "key", "created", "value", "1");
        send(root, "DELETE", "/value", "key", "ended");
        send(root, "DELETE", "/value", "key", "gone/1");
        long reverted =
                send(root, "POST", "/revert", "all", true, "at", "r" + then).number("/revision");
        send(root, "PUT", "/value", "key", "changed", "value", "4");
        send(root, "PUT", "/value", "key_base64", "/w==", "value", "4");
        get(root, "/undo", "revisions", reverted);
        send(root, "POST", "/undo", "revision", reverted, "skip_conflicts", true, "message", "m", "on_behalf_of", "p");
        get(root, "/log", "limit", 4);
        get(root, "/log/last");
        get(root, "/diff", "since", "r" + then, "limit", 1);
        get(root, "/moment/parse", "text", "5m");
        send(root, "DELETE", "/log/message", "change", reverted);
        send(root, "PUT", "/value", "key", "folder/1", "value", "1");
        send(
                root,
                "PUT",
                "/value",
                "key",
                "folder/2",
                "value",
                "1",
                "lease",
                send(root, "POST", "/lease", "ttl", "1h").at("/lease"));
        String full = "r" + console.store.revision();
        send(root, "DELETE", "/folder", "prefix", "folder/");
        get(root, "/revert", "prefix", "folder/", "at", full);
        send(root, "POST", "/revert", "prefix", "folder/", "at", full);
    }

    /// Reads and restores an encrypted Secret, but only by the plan that was shown.
    private void health(Caller root) {
        ReportedCondition damage = ReportedCondition.newBuilder()
                .setName("damage")
                .setNode("n1")
                .setMessage("Wrong.")
                .setNextStep("Act.")
                .build();
        console.resources
                .statistics()
                .reportConditionsBy(
                        () -> CompletableFuture.completedFuture(new ConditionReport(List.of(damage), Set.of())));
        get(root, "/health");
        get(console.user(root.principal(), "bob", "dev"), "/health");
    }

    private void kubernetes(Caller root) {
        String key = "/registry/secrets/shop/login";
        put("/registry/namespaces/shop", "k8s:enc:aesgcm:v1:one:a");
        put(key, "k8s:enc:aesgcm:v1:one:b");
        get(root, "/kube/object", "key", key);
        console.store.delete(key);
        String plan =
                get(root, "/kube/restore", "key", key).document().path("plan").asString();
        assertThatThrownBy(() -> root.send("POST", "/kube/restore", "key", key, "plan", "other"))
                .hasMessageContaining("has changed");
        assertThatThrownBy(() -> console.anybody().send("POST", "/kube/restore", "key", key))
                .isInstanceOf(DeniedException.class);
        assertThat(send(root, "POST", "/kube/restore", "key", key, "plan", plan).number("/restored"))
                .isEqualTo(1);

        console.store.delete(key);
        String burst = Long.toString(console.store.revision());
        assertThat(get(root, "/kube/changes", "since", "1h").number("/missing")).isEqualTo(1);
        put(".longboat/import/checkpoint", "stage=following revision=7 ");
        assertThatThrownBy(() -> root.send("POST", "/kube/restore", "key", key)).hasMessageContaining("--into");
        assertThatThrownBy(() -> root.send("POST", "/kube/undo", "burst", burst))
                .hasMessageContaining("--into");
        assertThat(get(root, "/kube/restore", "key", key).document().has("refusal"))
                .isTrue();
        put(".longboat/import/gap/1", "open since=5000");
        put(".longboat/import/gap/1", "closed since=5000");
        assertThat(get(root, "/moment").number("/gaps/0/from_ms")).isEqualTo(5000);
        console.store.delete(".longboat/import/gap/1");
        console.store.delete(".longboat/import/checkpoint");
        assertThatThrownBy(() -> console.anybody().send("POST", "/kube/undo", "burst", burst))
                .isInstanceOf(DeniedException.class);
        assertThat(get(root, "/kube/undo", "burst", burst).number("/count")).isEqualTo(1);
        assertThat(send(root, "POST", "/kube/undo", "burst", burst).number("/restored"))
                .isEqualTo(1);
    }

    /// @param other whose store is no site, because a site has no rules
    private void forgottenPrefixes(OpenConsole other) {
        Caller root = other.anybody();
        other.store.put(
                ".longboat/import/checkpoint:e/", "stage=following revision=7 events=0 cluster=1 checked=1 version=1");
        other.site = other.site(Optional.of(new EmptyEtcd("e/")));
        String then = "r" + other.store.revision();
        long last = other.store.put("e/jobs/1", "new").revision();
        List<Key> prefixes = List.of(Key.of("e/jobs/"), Key.of(new byte[] {(byte) 0xff}));
        other.store.configureRetentionRules(prefixes.stream()
                .map(it -> new RetentionRule(it, Duration.ofHours(1)))
                .toList());
        prefixes.forEach(it -> other.store.trimTo(it, last));

        List.of("/moment", "/tree", "/entries", "/status").forEach(path -> get(root, path, "at", then));
        List.of("/export/preview", "/revert", "/etcd/revert")
                .forEach(path -> get(root, path, "at", then, "skip_forgotten", true));
        get(root, "/undo", "revisions", last, "skip_forgotten", true);
        send(root, "POST", "/undo", "revision", last, "skip_forgotten", true);
        send(root, "POST", "/revert", "all", true, "at", then, "skip_forgotten", true);
        other.store
                .core()
                .compactAsync(last, new dev.longboat.engine.internal.shared.Caller())
                .join();
        get(root, "/storage");
    }

    /// An etcd without keys, which takes every write.
    private record EmptyEtcd(String prefix) implements FollowedEtcd {
        @Override
        public void admit(Principal by) {}

        @Override
        public EtcdEditor open(Principal by, Origin from, String folder) {
            return new EtcdEditor(
                    _ -> TxnResponse.newBuilder().setSucceeded(true).build());
        }
    }

    /// Of two deleted keys, the one that a repair of the copy has deleted does not go to etcd.
    private void liveCopy(Caller root) {
        ConsoleSite usual = console.site;
        console.site = console.site(Optional.of(new EmptyEtcd("e/")));
        put(".longboat/import/checkpoint:e/", "stage=following revision=7 events=0 cluster=1 checked=1 version=1");
        put("e/repaired", "wrong"); // At its own revision it was right, so the moment is a later one.
        put("e/deleted", "right");
        long then = console.store.revision();
        console.store.delete("e/repaired");
        put(".longboat/import/gap/2:e/", "closed since=5000 repair=" + then);
        console.store.delete("e/deleted");

        assertThat(get(root, "/moment").document().at("/copies/0/writes_back").asBoolean())
                .isTrue();
        var plan = get(root, "/etcd/revert", "at", "r" + then).document();
        assertThat(plan.at("/left_keys/0/key").asString()).isEqualTo("e/repaired");
        assertThat(send(
                                root,
                                "POST",
                                "/etcd/revert",
                                "all",
                                true,
                                "at",
                                "r" + then,
                                "plan",
                                plan.path("plan").asString())
                        .number("/keys"))
                .isEqualTo(1);
        timeInDoubt(root);
        console.store.core().deleteAll(KeyRange.prefix(".longboat/"), "");
        console.site = usual;
    }

    /// A plan for a time warns if the copy has no records, and is refused in a recorded outage.
    private void timeInDoubt(Caller root) {
        long after = console.store
                .put(".longboat/import/lock:e/", "SERVER 1 heartbeat")
                .revision();
        Instant time = Instant.ofEpochSecond(Clock.system().wallMillis() / 1000 + 1);
        await().until(() -> Clock.system().wallMillis() > time.toEpochMilli());
        long late = console.store.put("e/late", "v").revision();
        put(".longboat/import/checkpoint:e/", "stage=following revision=8 events=0 cluster=1 checked=1 version=2");
        assertThat(get(root, "/etcd/revert", "at", time).at("/undated")).isEqualTo(late + " (e/late)");

        put(".longboat/import/outage/" + after + ":e/", "from=5000 after=" + after + " until=" + late + " to=9000");
        assertThatThrownBy(() -> root.get("/etcd/revert", "at", time)).hasMessageContaining(late + " (e/late)");
        Told moment = get(root, "/moment", "at", time);
        assertThat(moment.number("/outage/until")).isEqualTo(late);
        assertThat(moment.header("Longboat-Outage")).isEqualTo("1970-01-01T00:00:05Z/1970-01-01T00:00:09Z");
    }

    /// Uses the routes that are made for programs.
    private void program(Caller root) {
        checked("PUT", "/value/raw", root.upload("PUT", "/value/raw", "v", "key", "p/a", "ttl", "1h"));
        console.store.put(Key.of("p/long"), new byte[(1 << 20) + 1]);
        checked("POST", "/transaction", root.transact("""
                {'then': [{'op': 'get', 'key': 'p/a'}, {'op': 'get', 'key_base64': '/y8x'},
                          {'op': 'get', 'key': 'p/long'}, {'op': 'delete', 'key': 'p/long'},
                          {'op': 'increment', 'key': 'p/count', 'by': -2}]}"""));
        long lease = send(root, "POST", "/lease", "ttl", "1h").number("/lease");
        send(root, "POST", "/lease/renew", "lease", lease);
        send(root, "DELETE", "/lease", "lease", lease);
        String table = "A title\nkey,value\np/a," + "x".repeat(300);
        for (String file : List.of(table, "{\"key\": \"p/b\", \"value_base64\": \"/w==\"}")) {
            checked("POST", "/import/preview", root.upload("POST", "/import/preview", file));
            checked("POST", "/import", root.upload("POST", "/import", file));
        }
        for (String path : List.of("/import/preview", "/import")) {
            console.store.put("q/old", "1");
            checked("POST", path, root.upload("POST", path, "A=1\nB", "name", ".env", "prefix", "q/", "replace", true));
        }
        get(root, "/export/preview");
        console.store.put("q/", "");
        get(root, "/export/preview", "prefix", "q/", "format", "yaml");
        checked("DELETE", "/value/raw", root.upload("DELETE", "/value/raw", "", "key", "p/a"));
    }

    /// Makes a role with every kind of range, makes a token and revokes it, and tries to log in.
    private void people(Caller root) {
        console.access.putRole(
                root.principal(),
                new Role(
                        "dev",
                        List.of(
                                new Grant(Right.READ, KeyRange.only(Key.of("a"))),
                                new Grant(Right.WRITE, KeyRange.between("b", "d")))));
        console.access
                .accounts()
                .grantPermission(
                        root.principal(), "dev", new Permission(Permission.Kind.WRITE_ONLY, KeyRange.prefix("log/")));
        send(root, "POST", "/access/user", "name", "ada");
        String id = send(root, "POST", "/access/token", "note", "for a job").at("/id");
        get(root, "/access/token");
        get(root, "/access");
        send(root, "DELETE", "/access/token", "id", id);
        assertThatThrownBy(() -> console.anybody().send("POST", "/session", "name", "root", "password", "wrong"))
                .isInstanceOf(UnauthenticatedException.class);
        await().until(() -> console.access.audit(root.principal(), 0, 100).stream()
                .anyMatch(event -> event.what().equals("login-failed")));
    }

    /// Makes the store a site with more conflicts than an answer has, and brings a loser back.
    private void conflicts(Caller root) {
        SiteStatus.Builder status = SiteStatus.newBuilder().setName("bergen").setHealth(SiteStatus.Health.HEALTHY);
        status.addSitesBuilder().setName("oslo").addShare("");
        status.addStrangersBuilder().setName("pirate").setWhy("nobody has introduced it");
        console.sites.status = status.build();
        var _ = SiteStore.begin(console.store, "bergen");
        contest(Key.of(new byte[] {(byte) 0xfd}), new byte[] {(byte) 0xff});
        contest(Key.of("l"), new byte[(1 << 20) + 1]);
        IntStream.range(0, 99)
                .forEach(i -> contest(Key.of("c/" + i), "o".repeat(300).getBytes(UTF_8)));
        send(root, "POST", "/conflicts/bring-back", "key", "c/1", "site", "oslo", "ordinal", 1);
        assertThat(root.get("/value/raw", "key", "c/1").body()).hasSize(300);
    }

    /// Writes a key, and merges a version of the site oslo that loses against it.
    private void contest(Key key, byte[] loser) {
        console.store.put(key, new byte[] {'b'});
        Update update = new Update(key, Update.Kind.PUT, new Rank(1, 1000, "oslo", 1), "eva (oslo)");
        console.store.commit(Transaction.of(new Operation.Merge(update, NewValue.of(loser), 0))
                .by(SiteStore.authorOf(update, "oslo")));
    }

    /// Asks everything that changes nothing.
    ///
    /// @param then a moment before some of the changes
    private void read(Caller root, String then) throws Exception {
        get(root, "/moment", "at", then, "step", "next");
        get(root, "/timeline", "to_ms", Clock.system().wallMillis() + 1000, "parts", 3);
        get(root, "/large-changes");
        get(root, "/tree", "at", then, "open", "many/,%FE%2F");
        get(root, "/tree", "deleted", 1);
        get(root, "/tree", "at", then, "open", "many/,%FE%2F", "seen_from", 1, "seen_to", 2);
        get(root, "/entries", "deleted", true);
        get(root, "/entries", "at", then, "differs", true, "exact", true);
        get(root, "/value", "key", "changed", "at", then);
        get(root, "/history", "key_base64", "/w==", "limit", 1);
        get(root, "/history", "key_base64", "/w==", "at", then);
        get(root, "/revert", "prefix", "", "at", then);
        get(root, "/session");
        get(root, "/cluster");
        health(root);
        get(root, "/conflicts");
        get(root, "/storage"); // Nothing is measured yet.
        console.measure();
        get(root, "/storage");
        get(root, "/status");
        get(root, "/settings");
        get(root, "/slow");
        SlowCalls.Call call = new SlowCalls.Call("get", "a/b", "ada", 1, 20.5, Map.of("read", 20.5));
        assertThat(schema.faults("Slow", Told.JSON.readTree(Json.bytes(ServerCalls.slow(20, List.of(call))))))
                .isEmpty();
        await().until(() -> !console.resources.pulse().samples().isEmpty());
        get(root, "/pulse");
        get(root, "/access");
        get(root, "/audit");
        assertThat(root.get("/value/raw", "key", "changed").body()).isEqualTo(new byte[] {'4'});
        assertThat(schema.faults("Refusal", root.get("/nowhere").document())).isEmpty();
        assertThat(root.follow("/watch", 420, "from_revision", 2))
                .hasSize(420)
                .allSatisfy(event -> assertThat(schema.faults("GET", "/watch", "text/event-stream", event.document()))
                        .isEmpty());
    }

    /// A site that has been restored writes against its own lost versions.
    @Test
    void bringBack_withAStamp_takesThatVersionOfTheSite() {
        var _ = SiteStore.begin(console.store, "bergen");
        for (int stamp = 1; stamp <= 3; stamp++) {
            Update update = new Update(Key.of("k"), Update.Kind.PUT, new Rank(1, stamp, "oslo", stamp), "");
            console.store.commit(Transaction.of(new Operation.Merge(update, NewValue.of(new byte[stamp]), 0))
                    .by(SiteStore.authorOf(update, "oslo")));
        }

        send(console.anybody(), "POST", "/conflicts/bring-back", "key", "k", "site", "oslo", "stamp_ms", 1);

        assertThat(console.store.get("k").orElseThrow().value().size()).isEqualTo(1);
    }

    /// What is ignored may have been meant to prevent the change.
    @Test
    void change_withAParameterThatWouldBeIgnored_isRefused() {
        Caller page = console.anybody();
        put("a", "1");
        assertThatThrownBy(() -> page.send("POST", "/revert", "all", true, "at", "r1", "dry_run", true))
                .hasMessageContaining("POST /revert has no field dry_run");
        assertThatThrownBy(() -> page.send("PUT", "/value", "key", "a", "value", "2", "if_rev", 1))
                .hasMessageContaining("if_revision");
        assertThatThrownBy(() -> page.send("POST", "/revert", "key", "a", "prefix", "b", "at", "r1"))
                .hasMessageContaining("not both");
        byte[] body = Json.bytes(Map.of("key", "a"));
        assertThatThrownBy(() -> page.ask("DELETE", "/value", Map.of("if_revision", "1"), body))
                .hasMessageContaining("not in the address");
        assertThat(console.store.revision()).isEqualTo(2);
    }

    /// The answer would be to another question than the one that was meant.
    @Test
    void read_withAParameterThatWouldBeIgnored_isRefused() {
        Caller page = console.anybody();
        put("a", "1");
        put("a", "2");
        assertThatThrownBy(() -> page.get("/value", "key", "a", "rev", 2))
                .hasMessageContaining("GET /value has no field rev");
        assertThatThrownBy(() -> page.get("/revert", "key", "a", "prefix", "b", "at", "r1"))
                .hasMessageContaining("not both");
    }

    @Test
    void keyAsTextAndInBase64_isRefused() {
        put("b", "1");
        assertThatThrownBy(() -> console.anybody().send("DELETE", "/value", "key", "a", "key_base64", "Yg=="))
                .hasMessageContaining("not both");
    }
}
