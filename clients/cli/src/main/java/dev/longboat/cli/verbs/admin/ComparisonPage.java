package dev.longboat.cli.verbs.admin;

import dev.longboat.cli.output.ByteCount;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.client.ClusterCalls.ReplicaComparison;
import java.io.IOException;
import java.util.Locale;

/// Implements `lbclient cluster compare`: it waits for a comparison of the replicas, and shows it.
/// Immutable.
record ComparisonPage(ReplicaComparison comparison) {
    /// Begins a comparison, and reports its progress until it is done.
    static ComparisonPage await(Call call) {
        return new ComparisonPage(Polling.await(call.client().cluster()::compare, ReplicaComparison::done, state -> {
            for (ReplicaComparison.ComparedNode node : state.nodes()) {
                call.say("%s has read %s", ShownText.of(node.name()), ByteCount.of(node.bytesRead()));
            }
        }));
    }

    /// Writes the page, and returns the exit code that stands for the verdict.
    ExitCode show(Call call) throws IOException {
        Records rows = new Records("nodes", "name", "result", "hash");
        for (ReplicaComparison.ComparedNode node : comparison.nodes()) {
            rows.row(
                    node.name(),
                    node.agreement().name().toLowerCase(Locale.ROOT),
                    node.hash().isPresent() ? Long.toString(node.hash().getAsLong()) : "");
        }
        if (call.isTable()) {
            call.report().records(rows);
            call.stdout().line(ShownText.of(comparison.verdict()));
        } else {
            Facts head = new Facts().number("revision", comparison.revision());
            call.report().records(head.text("verdict", comparison.verdict()), rows);
        }
        return comparison.allAgree() ? ExitCode.OK : ExitCode.DEGRADED;
    }
}
