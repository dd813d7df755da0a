package dev.longboat.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Value;
import dev.longboat.client.LongboatClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Objects of Kubernetes are read, compared and restored in a browser, and revisions are undone.
@Tag("ci")
final class RestoreTest {
    private static final String NAMESPACE = "/registry/namespaces/shop";
    private static final String SECRET = "/registry/secrets/shop/login";

    @Test
    void secretIsCompared_namespaceIsRestored_andRevisionsAreUndone(@TempDir Path directory) throws IOException {
        Browser.requireInstalled();
        try (Workplace workplace = Workplace.on(directory.resolve("data"));
                LongboatClient client = workplace.server().client()) {
            client.put(NAMESPACE, object("Namespace", "", ""));
            client.put(SECRET, object("Secret", "", field(2, field(1, "password") + field(2, "one"))));
            client.put(SECRET, object("Secret", "", field(2, field(1, "password") + field(2, "two"))));
            compare(workplace);
            restore(workplace, client);
            undo(workplace, client);
        }
    }

    private static void compare(Workplace workplace) throws IOException {
        ConsolePage page = workplace.page();
        page.open("browse?key=" + SECRET);
        page.sees("pre.value", "password: '***'");
        page.click("History");
        page.sees(".diff", "*** (changed)");
        page.click("Show secrets");
        page.sees(".diff", "password: dHdv");
        assertThat(new Inspection(workplace.browser()).faults()).isEmpty();
    }

    private static void restore(Workplace workplace, LongboatClient client) throws IOException {
        Value before = client.get(SECRET).orElseThrow().value();
        client.put(NAMESPACE, object("Namespace", field(9, "\b\1"), ""));
        client.delete(SECRET);
        client.delete(NAMESPACE);
        ConsolePage page = workplace.page();
        page.open("browse?key=" + NAMESPACE);
        page.click("Restore in Kubernetes");
        page.sees(".plan-items", "become valid again: secret shop/login");
        assertThat(new Inspection(workplace.browser()).faults()).isEmpty();
        workplace.browser().picture("kube-restore");
        page.click("Restore 2 objects");
        page.sees(".receipt", "Objects restored: 2");
        page.sees("pre.value", "kind: Namespace");
        assertThat(client.get(SECRET).orElseThrow().value()).isEqualTo(before);
    }

    private static void undo(Workplace workplace, LongboatClient client) {
        client.put("a/k", "good");
        long first = client.put("a/k", "bad").revision();
        client.put("b/k", "stays");
        long last = client.put("a/k", "worse").revision();
        ConsolePage page = workplace.page();
        page.open("browse?prefix=a/");
        page.click("Undo revisions");
        page.type("[name=revisions]", first + "-" + last);
        page.click("Undo 1 key");
        page.sees(".receipt", "Undone");
        assertThat(client.get("a/k").orElseThrow().value().text()).isEqualTo("good");
        assertThat(client.get("b/k")).isPresent();
    }

    /// Returns an object in protobuf, which is so short that all of its bytes are ASCII.
    private static String object(String kind, String metadata, String rest) {
        return "k8s\0" + field(1, field(1, "v1") + field(2, kind))
                + field(2, field(1, field(5, kind) + metadata) + rest);
    }

    private static String field(int number, String content) {
        return Character.toString(8 * number + 2) + Character.toString(content.length()) + content;
    }
}
