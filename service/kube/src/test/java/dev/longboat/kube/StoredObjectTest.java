package dev.longboat.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.longboat.kube.RestorePlan.Item;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Reverts and newer kinds on the wire, with values that are put together byte by byte.
final class StoredObjectTest {
    private static final String KEY = "daemonsets/shop/agent";

    private static ByteString field(int number, ByteString... parts) {
        return UnknownFieldSet.newBuilder()
                .addField(number, WirePart.holding(ByteString.copyFrom(List.of(parts))))
                .build()
                .toByteString();
    }

    private static ByteString field(int number, String text) {
        return field(number, ByteString.copyFromUtf8(text));
    }

    private static byte[] stored(String apiVersion, String kind, ByteString... fields) {
        return KubeObject.PROTOBUF
                .concat(field(1, field(1, apiVersion), field(2, kind)))
                .concat(field(2, fields))
                .concat(field(99, "envelope"))
                .toByteArray();
    }

    private static byte[] daemonSet(int generation, String image, String status) {
        ByteString unknown = field(999, "of a later release");
        return stored(
                "apps/v1",
                "DaemonSet",
                field(
                        1,
                        field(5, "uid"),
                        ByteString.copyFrom(new byte[] {7 << 3, (byte) generation}),
                        field(12, field(1, StoredObject.TEMPLATE_GENERATION), field(2, Integer.toString(generation))),
                        unknown),
                field(2, field(2, field(2, field(2, field(2, image), unknown), unknown)), unknown),
                field(3, field(999, status)),
                unknown);
    }

    /// Tests invariant KU3.
    @Test
    void revertOfProtobuf_changesOnlyTheEditedBytesAndTheCounters() {
        SampleCluster cluster = new SampleCluster();
        cluster.storage.put(KEY, daemonSet(1, "good", "ready"));
        cluster.mark();
        cluster.storage.put(KEY, daemonSet(2, "bad", "ready"));
        cluster.storage.put(KEY, daemonSet(2, "bad", "failing"));

        assertThat(cluster.undo().items())
                .flatMap(Item::fields)
                .containsExactly("spec.template.spec.containers[0].image");
        cluster.run(cluster.undo());

        assertThat(cluster.storage.get(KEY, 0).orElseThrow().value()).isEqualTo(daemonSet(3, "good", "failing"));
    }

    @Test
    void json_keepsItsDigitsAndOrder() {
        byte[] json = "{\"z\":1.10,\"a\":[12345678901234567890.123456789,9007199254740993]}".getBytes(UTF_8);

        assertThat(StoredObject.decode(json).orElseThrow().encode()).isEqualTo(json);
    }

    @Test
    @Tag("ci")
    void damagedValues_stopNoListAndNoPlan() {
        byte[] whole = daemonSet(1, "good", "ready");
        Random random = new Random(3);
        for (int i = 0; i < whole.length; i++) {
            SampleCluster cluster = new SampleCluster();
            byte[] damaged = whole.clone();
            damaged[i] = (byte) random.nextInt();
            cluster.storage.put(KEY, damaged);
            cluster.mark();
            cluster.storage.put(KEY, daemonSet(2, "bad", "ready"));

            assertThat(cluster.bursts()).isNotEmpty();
            cluster.run(cluster.undo());
            assertThat(KubeObject.of(cluster.storage.get(KEY, 0).orElseThrow()).isReadable())
                    .isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "PodCertificateRequest,v1",
        "DeviceTaintRule,v1",
        "StorageVersionMigration,v1",
        "Workload,v1beta1",
        "PodGroup,v1beta1",
        "LeaseCandidate,v1beta1"
    })
    void kindOfKubernetes137_canBeNamedAndRead(String name, String version) {
        Kind kind = new Kinds(new MemoryStorage()).called(name.toLowerCase(Locale.ROOT) + "s");

        KubeObject object =
                KubeObject.of(new Version("", 1, 1, 1, 0, stored(kind.group() + "/" + version, name, field(2, ""))));

        assertThat(object.notice()).isEmpty();
        assertThat(object.tree().has("spec")).isTrue();
    }

    @Test
    void fieldsOfKubernetes137_areKnown() {
        KubeObject pod =
                KubeObject.of(new Version("", 1, 1, 1, 0, stored("v1", "Pod", field(2, field(44, field(1, "drain"))))));

        assertThat(pod.text("/spec/evictionResponders/0/name")).isEqualTo("drain");
        assertThat(Resources.table("newer.txt").map(List::getFirst)).allSatisfy(name -> {
            int dot = name.lastIndexOf('.');
            assertThat(Schemas.BUNDLED.find(name.substring(0, dot), name.substring(dot + 1)))
                    .isPresent();
        });
    }
}
