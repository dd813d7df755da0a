package dev.longboat.cli.verbs.admin;

import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.run.Call;
import dev.longboat.client.ClusterCalls.CaRotation;
import dev.longboat.client.ClusterCalls.CaRotation.CaStage;
import java.io.IOException;
import java.util.Locale;
import java.util.stream.Collectors;

/// Shows how far the replacement of a CA has come, what it waits for, and what to do next.
/// Immutable.
///
/// @param concernsClients false if clients are shown the operator's own certificates
record RotationPage(CaRotation rotation, boolean concernsClients) {
    /// @param isStep whether a step was asked for
    void show(Call call, boolean isStep) throws IOException {
        Facts head = new Facts().text("stage", word(rotation.stage())).text("fingerprint", rotation.fingerprint());
        if (!call.isTable()) {
            call.report().records(head.flag("done", rotation.done()), items());
        } else {
            call.report().records(head, nodes());
            for (CaRotation.RotatingNode node : rotation.nodes()) { // A table would cut these short.
                if (!node.obstacle().isEmpty()) {
                    call.stdout().line(ShownText.of(node.name() + ": " + node.obstacle()));
                }
            }
            section(call, call.words().told("These client certificates are still in use:"), certificates());
            section(
                    call,
                    call.words().told("Made or changed meanwhile; remove what you do not recognise:"),
                    credentials());
        }
        if (rotation.done()) {
            sayNextStep(call);
        } else {
            sayAwaited(call, isStep);
        }
    }

    private static void section(Call call, String title, Records rows) throws IOException {
        if (!rows.rows().isEmpty()) {
            call.stdout().line("");
            call.stdout().line(title);
            call.report().records(rows);
        }
    }

    private Records nodes() {
        Records rows = new Records("nodes", "name", "stage");
        rotation.nodes().forEach(node -> rows.row(node.name(), stage(node)));
        return rows;
    }

    private Records certificates() {
        Records rows = new Records("certificates", "user", "fingerprint", "seen", "connected");
        rotation.certificates()
                .forEach(each -> rows.row(each.user(), each.fingerprint(), each.seen(), each.connected()));
        return rows;
    }

    private Records credentials() {
        Records rows = new Records("credentials", "kind", "name", "user", "author", "time");
        rotation.credentials()
                .forEach(each -> rows.row(each.kind(), each.name(), each.owner(), each.author(), each.time()));
        return rows;
    }

    /// Programs get one list, because CSV has no room for three.
    private Records items() {
        Records rows = new Records("items", "kind", "name", "state", "obstacle", "user", "author", "time");
        rotation.nodes().forEach(node -> rows.row("node", node.name(), stage(node), node.obstacle(), "", "", ""));
        for (CaRotation.AwaitedCertificate each : rotation.certificates()) {
            String state = each.connected() ? "connected" : "";
            rows.row("certificate", each.fingerprint(), state, "", each.user(), "", each.seen());
        }
        for (CaRotation.RecentCredential each : rotation.credentials()) {
            rows.row(each.kind(), each.name(), "", "", each.owner(), each.author(), each.time());
        }
        return rows;
    }

    private void sayAwaited(Call call, boolean isStep) {
        String nodes = rotation.nodes().stream()
                .filter(node -> !node.obstacle().isEmpty())
                .map(node -> ShownText.of(node.name()))
                .collect(Collectors.joining(", "));
        if (nodes.isEmpty()) {
            call.say(
                    "this step waits for the clients with these certificates: give them others and repeat it, or lock them out with --force");
        } else if (isStep) {
            call.say("this step waits for %s: remove the obstacle, and repeat it", nodes);
        } else {
            call.say("the next step waits for %s", nodes);
        }
    }

    private void sayNextStep(Call call) {
        switch (rotation.stage()) {
            case NONE -> call.say("to replace the CA, run: lbclient cluster rotate-ca begin");
            case BEGUN ->
                call.say(
                        "tickets are withdrawn. Restart one node after the other with a new secret in --cluster-secret-file, then run: lbclient cluster rotate-ca trust --ca-out FILE");
            case TRUSTED -> {
                if (concernsClients) {
                    call.say(
                            "both CAs are trusted. Give every client the file from --ca-out, and a new certificate if it has one, then run: lbclient cluster rotate-ca issue");
                } else {
                    call.say("clients that trust your own CA need no change. Run: lbclient cluster rotate-ca issue");
                }
            }
            case ISSUED ->
                call.say(
                        "the old CA still lets its holder in, until you run: lbclient cluster rotate-ca drop --ca-out FILE");
            case DROPPED ->
                call.say(
                        "the CA has been replaced at the listed nodes; remove the old one from clients that trust it. A front server that is not listed still trusts the old CA: stop it, delete its tls directory, and start it with the new secret. To replace the CA again, run: lbclient cluster rotate-ca begin");
        }
    }

    private static String stage(CaRotation.RotatingNode node) {
        return node.stage().map(RotationPage::word).orElse("");
    }

    private static String word(CaStage stage) {
        return stage.name().toLowerCase(Locale.ROOT);
    }
}
