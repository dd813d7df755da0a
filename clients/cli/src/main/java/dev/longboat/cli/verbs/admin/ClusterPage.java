package dev.longboat.cli.verbs.admin;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.output.StatFields;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.client.ClusterCalls.ClusterStatus;
import dev.longboat.client.ClusterCalls.NodeState;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/// Shows how a cluster is: a short table and a verdict for people, and everything for programs.
/// Immutable.
record ClusterPage(ClusterStatus status) {
    /// Writes the page, and returns the exit code that stands for the verdict.
    ExitCode show(Call call) throws IOException {
        if (call.isTable()) {
            call.report().records(brief());
            showInvitations(call);
            call.stdout().line(ShownText.of(status.verdict()));
            call.stdout().flush();
            adviseAllNodes(call);
            if (status.health() == ClusterStatus.Health.HEALTHY) {
                HealthVerb.mention(call);
            }
        } else {
            call.report().records(summary(), whole());
        }
        return switch (status.health()) {
            case HEALTHY -> ExitCode.OK;
            case DEGRADED -> ExitCode.DEGRADED;
            case DOWN -> ExitCode.DOWN;
        };
    }

    private Records brief() {
        Records rows = new Records("nodes", "name", "address", "role", "term", "lag", "version", "trouble");
        for (NodeState node : status.nodes()) {
            rows.row(
                    node.name(),
                    node.clientAddress(),
                    StatFields.role(node.role()),
                    known(node, node.term()),
                    known(node, node.lag()),
                    Phrase.exactly(ShownText.of(node.serverVersion())),
                    Phrase.exactly(ShownText.of(node.trouble())));
        }
        return rows;
    }

    private void showInvitations(Call call) throws IOException {
        for (NodeState node : status.nodes()) {
            for (String name : node.invited()) {
                Phrase line = Phrase.of("%s has invited %s; the ticket has not been used yet.", node.name(), name);
                call.stdout().line(ShownText.of(call.here().words().told(line)));
            }
        }
    }

    private Facts summary() {
        return new Facts()
                .text("health", status.health().name().toLowerCase(Locale.ROOT))
                .text("verdict", status.verdict())
                .number("failures_tolerated", status.failuresTolerated())
                .text("leader", status.leader())
                .number("term", status.term())
                .text("answered_by", status.answeredBy());
    }

    private Records whole() {
        Records rows = new Records(
                "nodes",
                "name",
                "address",
                "role",
                "term",
                "lag",
                "trouble",
                "id",
                "peer_address",
                "voter",
                "ready",
                "revision",
                "server_version",
                "invited");
        for (NodeState node : status.nodes()) {
            rows.row(
                    node.name(),
                    node.clientAddress(),
                    StatFields.role(node.role()),
                    known(node, node.term()),
                    known(node, node.lag()),
                    node.trouble(),
                    node.id(),
                    node.peerAddress(),
                    node.voter(),
                    node.ready(),
                    known(node, node.revision()),
                    node.serverVersion(),
                    String.join(" ", node.invited()));
        }
        return rows;
    }

    /// Returns a figure of a node, or an empty cell if the node has not answered.
    private static Object known(NodeState node, long figure) {
        return node.role() == NodeState.Role.UNKNOWN ? "" : figure;
    }

    /// Tells a user who has named only one node how to outlive it.
    private void adviseAllNodes(Call call) {
        List<String> addresses = status.nodes().stream()
                .map(NodeState::clientAddress)
                .filter(address -> !address.isEmpty())
                .toList();
        if (call.here().errIsTerminal() && call.target().servers().all().size() == 1 && addresses.size() > 1) {
            call.say(
                    "you have named only one node; to fail over when it is down, name all: %s",
                    call.target().commandToUse(ShownText.of(String.join(",", addresses))));
        }
    }
}
