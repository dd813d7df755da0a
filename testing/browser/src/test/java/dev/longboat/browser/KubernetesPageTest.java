package dev.longboat.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.LongboatClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/// The changes in Kubernetes are found from the first page, compared, and taken back in a browser.
@Tag("ci")
final class KubernetesPageTest {
    private static final String WEB = "/registry/deployments/shop/web";
    private static final String DB = "/registry/statefulsets/shop/db";
    private static final String CACHE = "/registry/statefulsets/shop/cache";
    private static final String CHECKPOINT = ".longboat/import/checkpoint";

    @Test
    void burstsAreShownWithTheirDiffs_andTakenBack(@TempDir Path directory) throws IOException {
        Browser.requireInstalled();
        try (Workplace workplace = Workplace.on(directory.resolve("data"));
                LongboatClient client = workplace.server().client()) {
            client.put(CHECKPOINT, "stage=following revision=7 ");
            List.of("/registry/namespaces/shop", WEB, DB, CACHE)
                    .forEach(key -> client.put(key, object(key, "helm", 3)));
            List.of(DB, CACHE).forEach(client::delete);
            client.put(CACHE, object("anew", "helm", 1));
            client.put(WEB, object(WEB, "kubectl", 0));

            look(workplace);
            undoDeletions(workplace, client);
            ConsolePage page = workplace.page();
            page.open("kubernetes?dialog=burst&burst="
                    + client.get(WEB).orElseThrow().version().revision());
            page.sees("dialog .plan-item", "deployment shop/web");
            By choice = By.name("deployment/shop/web");
            workplace.browser().driver().findElement(choice).click();
            page.sees("dialog .plan-item", "It is excluded");
            page.sees("dialog .command", "--exclude deployment/shop/web");
            assertThat(new Inspection(workplace.browser()).faults()).isEmpty();
            workplace.browser().driver().findElement(choice).click();
            page.sees("dialog button:enabled", "Restore 1 object");
            page.click("Restore 1 object");
            ConsolePage.soon(() ->
                    assertThat(client.get(WEB).orElseThrow().value().text()).contains("\"replicas\":3"));
        }
    }

    private static void look(Workplace workplace) throws IOException {
        ConsolePage page = workplace.page();
        page.open("overview");
        page.sees(".notice", "not back: 2. Edits: 1.");
        assertThat(new Inspection(workplace.browser()).faults()).isEmpty();
        page.click("Changes in Kubernetes");
        page.sees(".burst", "Edited · kubectl · spec.replicas");
        page.sees(".burst h2", "Deleted: 1 · Replaced: 1");
        workplace
                .browser()
                .driver()
                .findElement(By.cssSelector(".plan-item.changed button"))
                .click();
        page.sees(".diff", "replicas: 3");
        page.sees(".diff", "replicas: 0");
        for (int width : List.of(390, 1280)) {
            workplace.browser().look(width, 844, false);
            assertThat(new Inspection(workplace.browser()).faults()).isEmpty();
        }
        workplace.browser().picture("kube-changes");
    }

    private static void undoDeletions(Workplace workplace, LongboatClient client) throws IOException {
        ConsolePage page = workplace.page();
        page.click("Undo burst");
        page.sees("dialog .command", "--into etcd://HOST");
        page.sees("dialog button:disabled", "Restore 1 object");
        client.delete(CHECKPOINT);
        page.reload();
        page.sees("dialog button:enabled", "Restore 1 object");
        page.click("Restore 1 object");
        page.sees("dialog h2", "Not everything is back");
        page.sees("dialog .plan-item", "statefulset shop/cache");
        assertThat(new Inspection(workplace.browser()).faults()).isEmpty();
        assertThat(client.get(DB).orElseThrow().value().text()).isEqualTo(object(DB, "helm", 3));

        page.click("Close");
        page.click("Undo burst");
        page.sees("dialog .check", "Also overwrite");
        workplace.browser().driver().findElement(By.name("replace")).click();
        page.click("Restore 1 object");
        page.sees(".receipt", "Objects restored: 1");
        assertThat(client.get(CACHE).orElseThrow().value().text()).contains("\"replicas\":3");
    }

    private static String object(String uid, String manager, int replicas) {
        return """
                {"apiVersion": "apps/v1", "kind": "Any", "spec": {"replicas": %d},
                 "metadata": {"uid": "%s", "managedFields": [{"manager": "%s"}]}}""".formatted(replicas, uid, manager);
    }
}
