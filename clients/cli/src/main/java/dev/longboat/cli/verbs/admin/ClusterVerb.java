package dev.longboat.cli.verbs.admin;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.ClusterCalls;
import dev.longboat.client.ClusterCalls.ClusterChanged;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient cluster`. Confined to the main thread.
@Command(
        name = "cluster",
        description = {
            "Show how the nodes of a cluster are, add or remove one, or hand the lead over.",
            "status ends with exit code 0 if the cluster is healthy, 12 if it works though a node does not, and 13",
            "if it has no leader. A change that would lose the majority is refused.",
            "compare checks that all nodes have the same data: exit code 12 if one differs or was not compared.",
            "rotate-ca replaces the cluster's CA by the steps begin, trust, issue and drop; cancel works before issue.",
            "Without a step it says what to do next. Exit code 12 if it waits for a node or a client certificate."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient cluster status --endpoint db1,db2,db3",
            "  lbclient cluster status -o json | jq -r .leader",
            "  lbclient cluster add n4             (prints the command that starts it)",
            "  lbclient cluster add n5 --learner   (without a vote, until it is promoted)",
            "  lbclient cluster promote n5",
            "  lbclient cluster transfer n2",
            "  lbclient cluster compare",
            "  lbclient cluster remove n1",
            "  lbclient cluster rotate-ca begin",
            "  lbclient cluster rotate-ca trust --ca-out ca.crt"
        })
public final class ClusterVerb implements Verb {
    /// The actions as they are written on the command line.
    enum Action {
        status,
        add,
        promote,
        remove,
        transfer,
        compare,
        rotate_ca;

        @Override
        public String toString() {
            return name().replace('_', '-');
        }
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ACTION",
            description = "status, add, promote, remove, transfer, compare or rotate-ca; default status.")
    private Action action = Action.status;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NODE",
            description =
                    "The name or the id of a node. Without it, transfer lets the leader choose. rotate-ca: the step.")
    private String node = "";

    @Option(names = "--learner", description = "add: the node gets no vote until it is promoted.")
    private boolean learner;

    @Mixin
    private RotationSteps rotation = new RotationSteps();

    @Override
    public boolean isRawForPipes() {
        return action == Action.add;
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(learner && action != Action.add, "--learner belongs to add");
        refuseIf(
                rotation.hasOptions() && action != Action.rotate_ca,
                "--ca-out, --since and --force belong to rotate-ca");
        refuseIf(action == Action.status && !node.isEmpty(), "status takes no %s", node);
        refuseIf(action == Action.compare && !node.isEmpty(), "compare takes no %s", node);
        ClusterCalls cluster = call.client().cluster();
        return switch (action) {
            case status -> new ClusterPage(cluster.status()).show(call);
            case add -> changed(call, learner ? cluster.addLearner(named()) : cluster.add(named()));
            case promote -> changed(call, cluster.promote(named()));
            case remove -> changed(call, cluster.remove(named()));
            case transfer -> changed(call, cluster.transfer(node));
            case compare -> ComparisonPage.await(call).show(call);
            case rotate_ca -> rotation.run(call, node);
        };
    }

    private String named() {
        refuseIf(node.isEmpty(), "missing: %s", "NODE");
        return node;
    }

    private static ExitCode changed(Call call, ClusterChanged changed) throws IOException {
        String command = changed.joinCommand();
        if (call.isTable()) {
            call.stdout().line(ShownText.of(changed.message()));
            if (!command.isEmpty()) {
                call.stdout().line("  " + ShownText.of(command));
            }
        } else if (call.format() == OutputFormat.raw && !command.isEmpty()) {
            call.stdout().line(command);
        } else {
            Facts facts = new Facts().text("message", changed.message()).text("leader", changed.leader());
            call.report().facts(command.isEmpty() ? facts : facts.text("join_command", command));
        }
        return ExitCode.OK;
    }
}
