package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks the Compose file and the Helm chart with their own tools, and starts no server.
@Tag("ci")
final class ContainerFilesTest {
    static final Path CHART = Program.checkout().resolve("packaging/helm/longboat");

    /// Returns a Helm that knows no cluster unless it is given one.
    static Program helm() {
        return Program.tool("helm", "kubernetes-helm").with("--kubeconfig=/dev/null");
    }

    static JsonNode composeServices() throws IOException {
        Path file = Program.checkout().resolve("packaging/container/compose.yaml");
        String config =
                Program.tool("docker-compose", "docker-compose").run("--file=" + file, "config", "--format=json");
        return JsonMapper.shared().readTree(config).path("services");
    }

    @Test
    void allFiles_nameTheVersionOfTheProject() throws IOException {
        String version = Image.read().version();

        assertThat(Files.readString(Program.checkout().resolve("pom.xml"))).contains("\n  <version>" + version + "<");
        assertThat(composeServices().findValuesAsString("image")).containsOnly("longboat:" + version);
        assertThat(render("replicas=3")).contains("image: \"longboat:" + version + "\"", "chart: longboat-" + version);
    }

    @Test
    void composeFile_publishesOnlyOnTheLoopback() throws IOException {
        assertThat(composeServices().findParents("published"))
                .hasSize(6)
                .allMatch(port -> port.path("host_ip").asString().equals("127.0.0.1"));
    }

    @Test
    void chart_passesLint() throws IOException {
        String everything = "etcd.enabled=true,tls.existingSecret=t,existingSecret=s,antiAffinity=required,"
                + "follow.url=etcd://db1,follow.existingSecret=e,follow.write=true,"
                + "podMonitor.enabled=true,podMonitor.secret=m,settings.retention=30d,nodeSelector.disk=ssd";

        assertThat(helm().run("lint", "--strict", CHART.toString())).endsWith("0 chart(s) failed");
        assertThat(helm().run("lint", "--strict", CHART.toString(), "--set=" + everything))
                .endsWith("0 chart(s) failed");
    }

    @Test
    void notes_suggestNoWriteToALiveCopy() throws IOException {
        Program install = helm().with("install", "db", CHART.toString(), "--dry-run=client");

        assertThat(install.run("--set=follow=null")).contains("lbclient set greeting");
        assertThat(install.run("--set=follow.url=etcd://db1"))
                .contains("lbclient kube changes")
                .doesNotContain("lbclient set");
    }

    @Test
    void settings_becomeVariables_withWholeNumbers() throws IOException {
        assertThat(helm().run(
                                "template",
                                CHART.toString(),
                                "--set-json=settings={\"leases\":2000000,\"log-format\":\"json\"}"))
                .containsPattern("LB_LEASES\\s+value: \"2000000\"")
                .containsPattern("LB_LOG_FORMAT\\s+value: \"json\"");
    }

    @Test
    void destination_isInitialisedOnlyAtTheRevisionThatIsNamed() throws IOException {
        String backups = "settings.backup-to=s3://bucket/shop,initBackupsAtRevision=";

        assertThat(render(backups + 1)).containsSubsequence("kind: Job", "[lbserver, init-backups]", "LB_BACKUP_TO");
        assertThat(render(backups + 0) + render(backups + 2)).doesNotContain("init-backups");
    }

    @Test
    void accountAndVolumes_reachThePod_andItsIdsCanBeLeftOut() throws IOException {
        assertThat(
                        render(
                                "serviceAccount.name=backup,extraVolumes[0].name=ca,extraVolumes[0].configMap.name=trust,"
                                        + "extraVolumeMounts[0].name=ca,extraVolumeMounts[0].mountPath=/ca,podSecurityContext.runAsUser=null"))
                .contains("serviceAccountName: \"backup\"", "name: trust", "- mountPath: /ca")
                .doesNotContain("kind: ServiceAccount", "runAsUser");
    }

    @ParameterizedTest
    @CsvSource({
        "replicas=2, replicas",
        "replicaCount=3, replicaCount",
        "settings.http-port=9090, settings.http-port is not allowed",
        "podMonitor.enabled=true, podMonitor.secret must name"
    })
    void wrongValue_isRefused(String value, String message) throws IOException {
        Program template = helm().with("template", CHART.toString());

        assertThatThrownBy(() -> template.run("--set=" + value)).hasMessageMatching("(?s).*Error.*" + message + ".*");
    }

    private static String render(String values) throws IOException {
        return helm().run("template", CHART.toString(), "--set=" + values);
    }
}
