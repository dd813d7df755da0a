package dev.longboat.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.node.JsonNodeFactory;

/// Stored values become the YAML of kubectl. `KubeRestoreSuiteTest` compares with the real one.
final class KubeObjectTest {
    private static final Rendering MASKED = new Rendering(false, false);
    private static final String DEPLOYMENT = """
            metadata { name: "web" generateName: "" generation: 0 creationTimestamp { seconds: 60 }
                       managedFields { fieldsV1 { Raw: "{}" } } }
            spec { replicas: 0 paused: false
                   template { metadata { creationTimestamp {} } spec { containers {
                     name: "yes" resources { limits { key: "cpu" value { string: "1" } } }
                     readinessProbe { handler { tcpSocket { port { type: 1 strVal: "http" } } } } } } } }
            """;

    private static byte[] stored(String apiVersion, String fields) throws IOException {
        DynamicMessage.Builder object = DynamicMessage.newBuilder(
                Schemas.BUNDLED.ofKind("apps/v1", "Deployment").orElseThrow());
        TextFormat.merge(fields, object);
        DynamicMessage.Builder envelope = DynamicMessage.newBuilder(
                Schemas.BUNDLED.find("pkg.runtime", "Unknown").orElseThrow());
        TextFormat.merge(
                "typeMeta { apiVersion: '%s' kind: 'Deployment' } raw: '%s'"
                        .formatted(
                                apiVersion,
                                TextFormat.escapeBytes(object.build().toByteString())),
                envelope);
        return ByteString.copyFromUtf8("k8s\0")
                .concat(envelope.build().toByteString())
                .toByteArray();
    }

    private static KubeObject decoded(byte[] value) {
        return KubeObject.of(new Version("", 7, 7, 1, 0, value));
    }

    private static KubeObject decoded(String value) {
        return decoded(value.getBytes(UTF_8));
    }

    @Test
    void protobuf_followsTheRulesOfKubernetesJson() throws IOException {
        assertThat(MASKED.yaml(decoded(stored("apps/v1", DEPLOYMENT)), KubeObject.ABSENT))
                .isEqualTo("""
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  creationTimestamp: "1970-01-01T00:01:00Z"
                  name: web
                  resourceVersion: "7"
                spec:
                  replicas: 0
                  selector: null
                  template:
                    metadata: {}
                    spec:
                      containers:
                      - name: "yes"
                        readinessProbe:
                          tcpSocket:
                            port: http
                        resources:
                          limits:
                            cpu: "1"
                """);
    }

    @Test
    void unknownSchema_isNamed_andItsMetadataIsRead() throws IOException {
        KubeObject object = decoded(stored("apps/v9", DEPLOYMENT));

        assertThat(object.notice()).contains(Notice.Reason.UNKNOWN_SCHEMA.of("apps/v9 Deployment"));
        assertThat(object.text("/metadata/name")).isEqualTo("web");
    }

    /// Tests invariant KU1.
    @Test
    void damagedValue_isShownOrNamed() throws IOException {
        byte[] whole = stored("apps/v1", DEPLOYMENT);
        Random random = new Random(1);
        for (int i = 0; i < whole.length; i++) {
            byte[] changed = whole.clone();
            changed[i] = (byte) random.nextInt();
            KubeObject object = decoded(changed);
            assertThat(object.notice().isPresent()
                            || MASKED.yaml(object, object).contains("kind: Deployment"))
                    .isTrue();
            assertThat(decoded(Arrays.copyOf(whole, i)).notice()).isPresent();
        }
        assertThat(decoded("{\"a\":".repeat(10_000)).notice()).contains(Notice.Reason.MALFORMED.of());
        assertThat(decoded("k8s:enc:kms:v2:x").notice()).contains(Notice.Reason.ENCRYPTED.of("kms"));
    }

    /// Tests invariant KU2.
    @Test
    void secret_isMaskedInAnnotationsToo_andAChangeStillShows() {
        String secret = """
                {"apiVersion": "v1", "kind": "Secret", "metadata": {"annotations": {"copy": "fish"}}, "data": {"a": "fish1"}}""";
        KubeObject before = decoded(secret);
        KubeObject after = decoded(secret.replace("fish1", "fish2"));

        assertThat(MASKED.yaml(after, before) + MASKED.json(after, true))
                .doesNotContain("fish")
                .containsOnlyOnce("(changed)");
        assertThat(after.changedSince(before)).containsExactly("data.a");
        assertThat(new Rendering(true, false).yaml(after, before)).contains("a: fish2");
    }

    @Test
    void anyString_isReadBackFromItsYaml_whichHasNoControlCharacters() {
        Random random = new Random(2);
        List<String> parts = List.of(
                " ",
                "\n",
                "\r",
                "\t",
                "\033",
                "#",
                ":",
                "-",
                "'",
                "\"",
                "1",
                ".",
                "e",
                "null",
                "é",
                "long word ".repeat(9));
        for (int i = 0; i < 500; i++) {
            String text = random.ints(random.nextInt(5), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            String yaml = Yaml.of(JsonNodeFactory.instance.objectNode().put("a", text));

            assertThat(new Load(LoadSettings.builder().build()).loadFromString(yaml))
                    .as(yaml)
                    .isEqualTo(Map.of("a", text));
            assertThat(yaml).doesNotContain("\033", "\r");
        }
    }
}
