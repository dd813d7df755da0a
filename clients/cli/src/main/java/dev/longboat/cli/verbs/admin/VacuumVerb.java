package dev.longboat.cli.verbs.admin;

import dev.longboat.cli.output.ByteCount;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.ClusterCalls.NodeVacuum;
import java.io.IOException;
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
    @Override
    public ExitCode run(Call call) throws IOException {
        // Only the last response counts, because a node that is done may yet fetch a snapshot from
        // one that is not. It then begins again.
        List<NodeVacuum> nodes = Polling.await(
                call.client().cluster()::vacuum, all -> running(all).isEmpty(), all -> sayProgress(call, all));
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

    private static List<NodeVacuum> running(List<NodeVacuum> nodes) {
        return nodes.stream()
                .filter(node -> node.state() == NodeVacuum.State.RUNNING)
                .toList();
    }

    private static void sayProgress(Call call, List<NodeVacuum> nodes) {
        for (NodeVacuum node : running(nodes)) {
            String left = ByteCount.of(node.bytesLeft());
            call.say("%s: %s of old files left (%s)", ShownText.of(node.name()), left, ShownText.of(node.detail()));
        }
    }
}
