package dev.longboat.cli.verbs.admin;

import dev.longboat.cli.output.ByteCount;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.ClusterCalls.NodeVacuum;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;

/// Implements `lbclient vacuum`. Confined to the main thread.
@Command(
        name = "vacuum",
        description = {
            "Remove purged, erased and trimmed values from the files of all nodes.",
            "Each node writes its files anew while it serves, and the command waits for that. Later backups",
            "do not have these values; earlier ones do. Exit code 12 if a node is down or has failed to do it."
        },
        footer = {"", "Examples:", "  lbclient trim --all && lbclient vacuum"})
public final class VacuumVerb implements Verb {
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int POLLS_PER_REPORT = 25;

    @Override
    public ExitCode run(Call call) throws IOException {
        List<NodeVacuum> nodes = await(call);
        List<NodeVacuum> left = nodes.stream()
                .filter(node -> node.state() != NodeVacuum.State.DONE)
                .toList();
        call.report().facts(new Facts().number("nodes", nodes.size()).number("vacuumed", nodes.size() - left.size()));
        for (NodeVacuum node : left) {
            call.say(
                    "%s may still have removed values (%s): run this again when that has changed",
                    ShownText.of(node.name()), ShownText.of(node.detail()));
        }
        return left.isEmpty() ? ExitCode.OK : ExitCode.DEGRADED;
    }

    /// Only the last response counts, because a node that is done may yet fetch a snapshot from one
    /// that is not. It then begins again.
    private static List<NodeVacuum> await(Call call) {
        long id = new SecureRandom().nextLong() | 1;
        for (int poll = 1; ; poll++) {
            List<NodeVacuum> nodes = call.client().cluster().vacuum(id);
            List<NodeVacuum> running = nodes.stream()
                    .filter(node -> node.state() == NodeVacuum.State.RUNNING)
                    .toList();
            if (running.isEmpty()) {
                return nodes;
            }
            if (poll % POLLS_PER_REPORT == 0) {
                running.forEach(node -> call.say(
                        "%s: %s of old files left (%s)",
                        ShownText.of(node.name()), ByteCount.of(node.bytesLeft()), ShownText.of(node.detail())));
            }
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return nodes;
            }
        }
    }
}
