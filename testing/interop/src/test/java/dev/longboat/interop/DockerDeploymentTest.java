package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.interop.ContainerHost.Mount;
import dev.longboat.interop.ContainerHost.Spec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Runs the commands, variables and health check of the Dockerfile and of the Compose file.
@Timeout(1200)
final class DockerDeploymentTest {
    private static final String HEALTHY = "Healthy. One more node may fail.";

    private final ContainerHost host;

    DockerDeploymentTest(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        host = new ContainerHost(directory);
    }

    @AfterEach
    void end() {
        host.close();
    }

    @Test
    void firstRun_showsALoginThatWorks_andANewContainerFindsTheData() throws Exception {
        Container first = healthy(run("3f0c9a7be214", Map.of()));
        first.eventually(() -> assertThat(first.log()).contains("\nready on "));
        String password = first.shell("cat /data/store/root-password");
        assertThat(first.log()).contains("/data/store/root-password").doesNotContain(password);
        String login = find("(lbclient login longboat://root@localhost:50051 .*)", first.log());
        assertThat(first.log()).contains("https://localhost:8080/");

        first.eventually(() -> first.shell("unset LONGBOAT_CA LONGBOAT_URL; echo " + password + " | " + login
                + " --password-file -;" + " lbclient set greeting hello"));
        assertThat(first.stop()).isZero();

        Container second = healthy(run("81d5c0aa67f3", Map.of(), "--compression", "zstd"));
        second.eventually(() -> second.shell(
                "echo " + password + " | lbclient login --password-file -; lbclient set long \"$(seq 1000)\""));
        assertThat(second.shell("lbclient get greeting")).isEqualTo("hello");
        assertThat(second.log()).doesNotContain("root-password");
    }

    @Test
    void serverWithoutTls_isHealthyToo() throws Exception {
        Container container = healthy(run("plain", Map.of("LB_SECURE", "false", "LONGBOAT_CA", ""), "--insecure"));

        container.eventually(() -> assertThat(container.log()).contains("INSECURE"));
        assertThat(container.shell("lbclient set greeting hello")).startsWith("OK");
    }

    @Test
    void compose_foundsASecureCluster_thatSurvivesDownAndUp() throws Exception {
        List<Container> nodes = composeUp();
        nodes.getFirst().awaitVerdict(HEALTHY);
        nodes.getFirst().shell("lbclient set greeting hello");
        String secret = Files.readString(host.volume("secrets").resolve("cluster-secret"));
        for (Container node : nodes) {
            assertThat(node.stop()).isZero();
        }

        Container last = composeUp().getLast();

        last.awaitVerdict(HEALTHY);
        assertThat(last.shell("lbclient get greeting")).isEqualTo("hello");
        assertThat(host.volume("secrets").resolve("cluster-secret")).hasContent(secret);
    }

    private Container run(String name, Map<String, String> environment, String... arguments) throws IOException {
        List<String> command = Stream.concat(host.image().entrypoint().stream(), Stream.of(arguments))
                .toList();
        List<Mount> mounts = List.of(new Mount(host.volume("data"), "/data", false));
        return host.start(new Spec(List.of(name), command, environment, mounts));
    }

    private List<Container> composeUp() throws Exception {
        JsonNode services = ContainerFilesTest.composeServices();
        Container secrets = start("secrets", services.path("secrets"));
        assertThat(secrets.awaitEnd()).as(secrets.log()).isZero();
        List<Container> nodes = new ArrayList<>();
        for (String name : List.of("n1", "n2", "n3")) {
            nodes.add(start(name, services.path(name)));
        }
        nodes.forEach(this::healthy);
        return nodes;
    }

    private Container start(String name, JsonNode service) throws IOException {
        JsonNode entrypoint = service.path("entrypoint");
        List<String> command = Stream.of(
                        entrypoint.isArray()
                                ? Image.words(entrypoint)
                                : host.image().entrypoint(),
                        Image.words(service.path("command")))
                .flatMap(List::stream)
                .map(word -> word.replace("$$", "$"))
                .toList();
        Map<String, String> environment = new HashMap<>();
        service.path("environment").forEachEntry((variable, value) -> environment.put(variable, value.asString()));
        List<Mount> mounts = new ArrayList<>();
        for (JsonNode volume : service.path("volumes")) {
            mounts.add(new Mount(
                    host.volume(volume.path("source").asString()),
                    volume.path("target").asString(),
                    volume.path("read_only").asBoolean(false)));
        }
        return host.start(new Spec(List.of(name), command, environment, mounts));
    }

    private Container healthy(Container container) {
        container.eventually(() -> container.exec(host.image().healthCheck()));
        return container;
    }

    private static String find(String pattern, String text) {
        assertThat(text).containsPattern(pattern);
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .toList()
                .getFirst()
                .group(1);
    }
}
