package dev.longboat.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.RestorePlan.Item;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What a restore writes, in which order, and what it leaves out.
final class RestoreTest {
    private static final String SHOP = "namespaces/shop";
    private static final String WEB = "deployments/shop/web";
    private static final String SET = "replicasets/shop/web-1";
    private static final String POD = "pods/shop/web-1-a";
    private static final String SECRET = "secrets/shop/login";
    private static final String TERMINATING = ", 'deletionTimestamp': '1970-01-01T00:00:00Z'";

    private final MemoryStorage storage = new MemoryStorage();
    private final Restore restore = new Restore(storage, storage, Restore.Options.CAREFUL, _ -> {});

    RestoreTest() {
        put(SHOP, "shop", "", "");
        put(WEB, "web", "", "");
        put(SET, "web-1", ownedBy("apps/v1", "Deployment", "web"), "");
        put(POD, "pod", ownedBy("apps/v1", "ReplicaSet", "web-1"), "");
        storage.put(SECRET, "k8s:enc:aesgcm:v1:one:x".getBytes(UTF_8));
    }

    private void put(String key, String uid, String metadata, String spec) {
        storage.put(
                key,
                "{'apiVersion': 'v1', 'kind': 'Any', 'metadata': {'uid': '%s'%s}, 'spec': {%s}}"
                        .formatted(uid, metadata, spec)
                        .replace('\'', '"')
                        .getBytes(UTF_8));
    }

    private static String ownedBy(String apiVersion, String kind, String name) {
        return ", 'ownerReferences': [{'apiVersion': '%s', 'kind': '%s', 'name': '%s', 'uid': '%s', 'controller': true}]"
                .formatted(apiVersion, kind, name, name);
    }

    private void deleteShop(String... more) {
        put(SHOP, "shop", TERMINATING, "");
        storage.delete(more);
        storage.delete(WEB, SET, POD, SECRET, SHOP);
    }

    private static ObjectKey key(String key) {
        return ObjectKey.parse(key).orElseThrow();
    }

    private RestorePlan plan(String root, long revision) {
        return restore.plan(key(root), revision, Instant.ofEpochSecond(3600));
    }

    private List<String> written(RestorePlan plan) {
        long before = storage.revision();
        restore.run(plan);
        return storage.writtenAfter(before);
    }

    @Test
    void namespace_comesLast_withoutWhatWasGoingOrGoneOrElsewhere() {
        List.of("jobs/shop/gone", "jobs/shop2/other", "events/shop/event", "pods/shop/bare")
                .forEach(key -> put(key, key, "", ""));
        put("jobs/shop/going", "going", TERMINATING, "");
        storage.delete("jobs/shop/gone");
        deleteShop("jobs/shop2/other", "events/shop/event", "pods/shop/bare", "jobs/shop/going");

        assertThat(written(plan(SHOP, 0))).containsExactly(WEB, SET, "pods/shop/bare", SECRET, SHOP);
        assertThat(storage.get(SHOP, 0).orElseThrow().value())
                .isEqualTo(storage.get(SHOP, 1).orElseThrow().value());
    }

    @Test
    void interruptedRestore_isFinished_andLaterDeletionsStay() {
        String[] maps =
                IntStream.range(0, 200).mapToObj(i -> "configmaps/shop/" + i).toArray(String[]::new);
        Stream.of(maps).forEach(key -> put(key, key, "", ""));
        deleteShop(maps);
        storage.commitBy(writes -> {
            storage.apply(writes);
            throw new CancellationException();
        });
        assertThatThrownBy(() -> restore.run(plan(SHOP, 0))).isInstanceOf(CancellationException.class);
        storage.commitBy(storage::apply);

        assertThat(written(plan(SHOP, 0))).hasSize(204 - 64);
        storage.delete(SECRET);
        assertThat(written(plan(SHOP, 0))).isEmpty();
        long moment = plan(SHOP, 0).moment();
        assertThat(plan(SHOP, 0).items())
                .map(RestorePlan.Item::notice)
                .contains(Optional.of(Reason.DELETED_LATER.of(moment)));
        assertThat(written(plan(SHOP, moment))).containsExactly(SECRET);
    }

    @Test
    void objectMadeSince_beforeOrAfterThePlan_staysAndGetsNoOldDependents() {
        deleteShop();
        put(SHOP, "new shop", "", "");
        RestorePlan early = plan(SHOP, 0);
        put(WEB, "new web", "", "");

        assertThat(plan(SHOP, 0).count()).isEqualTo(1);
        assertThat(plan(WEB, 0).obstacle(key(WEB))).contains(Reason.MADE_SINCE.of());
        Restore.Result result = restore.run(early);
        assertThat(result.restored()).isEqualTo(1);
        assertThat(result.skipped()).map(Item::key).containsExactly(key(WEB), key(SET));
    }

    @Test
    void deployment_bringsItsDependents_butNoOrphanAndNoNeighbour() {
        storage.delete(WEB, SET, POD, SECRET);
        assertThat(plan(SET, 0).obstacle(key(SET))).contains(Reason.NEEDS.of(key(WEB)));
        assertThat(plan(WEB, 0).items()).contains(Item.left(key(SECRET), Reason.OWNER_UNKNOWN.of()));
        assertThat(written(plan(WEB, 0))).containsExactly(WEB, SET);

        put(WEB, "web", TERMINATING, "");
        put(SET, "web-1", "", "");
        storage.delete(WEB, SET);
        assertThat(written(plan(WEB, 0))).containsExactly(WEB);
    }

    @Test
    void definition_comesFirst_withItsResourcesInNamespacesThatExist() {
        String definition = ObjectKey.DEFINITIONS + "/widgets.example.com";
        String widget = "example.com/widgets/shop/one";
        put(
                definition,
                "crd",
                "",
                "'group': 'example.com', 'names': {'kind': 'Widget', 'plural': 'widgets', 'shortNames': ['wd']}");
        put(widget, "one", "", "");
        put("example.com/widgets/gone/two", "two", "", "");
        put("configmaps/shop/a", "a", ownedBy("example.com/v1", "Widget", "one"), "");
        storage.delete(definition, widget, "example.com/widgets/gone/two", "configmaps/shop/a");

        assertThat(List.of("wd", "Widget", "widgets.v1.example.com"))
                .allMatch(word ->
                        new Kinds(storage).called(word).key("shop", "one").equals(key(widget)));
        assertThat(written(plan(definition, 0))).containsExactly(definition, widget, "configmaps/shop/a");
    }

    @Test
    void terminatingNamespace_isRestoredOnlyWhenStuck_withWhatTheLastPassTook() {
        put(SHOP, "shop", TERMINATING, "");
        put(WEB, "web", TERMINATING, "");
        assertThatThrownBy(() -> restore.plan(key(SHOP), 0, Instant.EPOCH)).hasMessageContaining("still deleting");

        new Restore(storage, storage, Restore.Options.CAREFUL, _ -> storage.delete(SECRET)).run(plan(SHOP, 0));

        assertThat(storage.range("", 0, true))
                .hasSize(5)
                .noneMatch(version -> KubeObject.of(version).isTerminating());
    }

    @Test
    void editDuringTheDeletion_comesBack() {
        put(SHOP, "shop", TERMINATING, "");
        put(WEB, "web", "", "'replicas': 7");
        put(WEB, "web", TERMINATING, "'replicas': 8");
        deleteShop();

        written(plan(SHOP, 0));

        assertThat(KubeObject.of(storage.get(WEB, 0).orElseThrow()).text("/spec/replicas"))
                .isEqualTo("7");
    }

    @Test
    void cancelledDeletion_keepsEditsSinceTheMoment_andNamesWhatCannotBeRead() {
        long then = storage.revision();
        put(WEB, "web", "", "'replicas': 7");
        put(WEB, "web", TERMINATING, "'replicas': 7");
        storage.put(SECRET, "k8s:enc:aesgcm:v1:one:y".getBytes(UTF_8));

        assertThat(plan(SHOP, then).items()).contains(Item.left(key(SECRET), Reason.MAYBE_TERMINATING.of()));
        assertThat(written(plan(SHOP, then))).containsExactly(WEB);
        assertThat(KubeObject.of(storage.get(WEB, 0).orElseThrow()).text("/spec/replicas"))
                .isEqualTo("7");
    }

    @Test
    void emptiedNamespace_needsAMoment() {
        long then = storage.revision();
        storage.delete(WEB, SET);

        assertThatThrownBy(() -> plan(SHOP, 0)).hasMessageContaining("has not been deleted");
        assertThat(written(plan(SHOP, then))).containsExactly(WEB, SET);
    }

    @Test
    void plan_namesTakenAddressesAndCredentials() {
        String addresses = "'clusterIP': '10.0.0.7', 'ports': [{'nodePort': 30080}]";
        put("services/specs/shop/web", "old", "", addresses);
        deleteShop("services/specs/shop/web");
        put("services/specs/yard/new", "new", "", addresses);

        assertThat(plan(SHOP, 0).warnings())
                .contains(
                        Reason.CREDENTIALS.of("secret shop/login"),
                        Reason.IP_TAKEN.of("10.0.0.7", "service shop/web", "service yard/new"),
                        Reason.PORT_TAKEN.of(30080, "service shop/web", "service yard/new"));
    }
}
