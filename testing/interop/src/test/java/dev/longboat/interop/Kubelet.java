package dev.longboat.interop;

import dev.longboat.interop.ContainerHost.Mount;
import dev.longboat.interop.ContainerHost.Spec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs the pods of a StatefulSet on a [ContainerHost], as the API server describes them at that
/// moment. Confined to one thread.
///
/// @param kubectl for the namespace of the StatefulSet
/// @param name of the StatefulSet
record Kubelet(ContainerHost host, Program kubectl, String name) {
    JsonNode get(String kind, String object) throws IOException {
        return JsonMapper.shared().readTree(kubectl.run("get", kind, object, "--output=json"));
    }

    /// Starts a pod. The client service leads to the one that was started last.
    Container start(int ordinal) throws IOException {
        String pod = name + "-" + ordinal;
        JsonNode set = get("statefulset", name);
        JsonNode spec = set.at("/spec/template/spec");
        JsonNode container = spec.at("/containers/0");

        Map<String, String> environment = new HashMap<>();
        for (JsonNode variable : container.path("env")) {
            boolean isName =
                    variable.at("/valueFrom/fieldRef/fieldPath").asString("").equals("metadata.name");
            String value = isName ? pod : variable.path("value").asString();
            for (Map.Entry<String, String> earlier : environment.entrySet()) {
                value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
            }
            environment.put(variable.path("name").asString(), value);
        }
        List<Mount> mounts = new ArrayList<>();
        for (JsonNode mount : container.path("volumeMounts")) {
            String volume = mount.path("name").asString();
            JsonNode source = named(volume, spec.path("volumes"));
            Path directory = host.volume(volume + "-" + pod);
            if (source.has("secret")) {
                writeSecret(source.at("/secret/secretName").asString(), directory);
            }
            if (!source.has("emptyDir")) {
                mounts.add(new Mount(directory, mount.path("mountPath").asString(), mount.has("readOnly")));
            }
        }
        String domain = "." + set.at("/metadata/namespace").asString() + ".svc";
        String peers = get("service", set.at("/spec/serviceName").asString())
                .at("/metadata/name")
                .asString();
        List<String> names = List.of(pod, pod + "." + peers + domain + ".cluster.local", name + domain);
        return host.start(new Spec(names, Image.words(container.path("command")), environment, mounts));
    }

    /// Waits until a probe of the pod, such as `readinessProbe`, succeeds.
    void awaitProbe(Container pod, String probe) throws IOException {
        JsonNode container = container();
        JsonNode request = container.path(probe).path("httpGet");
        int port = named(request.path("port").asString(), container.path("ports"))
                .path("containerPort")
                .asInt();
        String url = "%s://%s:%d%s"
                .formatted(
                        request.path("scheme").asString(),
                        pod.address(),
                        port,
                        request.path("path").asString());
        pod.eventually(() -> host.curl().run("--insecure", "--max-time", "5", url));
    }

    /// Ends a pod as its deletion does, and returns its exit code.
    int stop(Container pod) throws IOException, InterruptedException {
        pod.exec(Image.words(container().at("/lifecycle/preStop/exec/command")));
        return pod.stop();
    }

    private JsonNode container() throws IOException {
        return get("statefulset", name).at("/spec/template/spec/containers/0");
    }

    private void writeSecret(String secret, Path directory) throws IOException {
        for (Map.Entry<String, JsonNode> file :
                get("secret", secret).path("data").properties()) {
            Files.write(
                    directory.resolve(file.getKey()),
                    Base64.getDecoder().decode(file.getValue().asString()));
        }
    }

    private static JsonNode named(String name, JsonNode list) {
        return list.valueStream()
                .filter(each -> each.path("name").asString().equals(name))
                .findFirst()
                .orElse(JsonMapper.shared().missingNode());
    }
}
