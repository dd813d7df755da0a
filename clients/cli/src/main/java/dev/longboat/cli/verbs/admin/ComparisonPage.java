package dev.longboat.cli.verbs.admin;

import dev.longboat.cli.output.ByteCount;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.client.ClusterCalls.ReplicaComparison;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Locale;

/// Implements `lbclient cluster compare`: it waits for a comparison of the replicas, and shows it.
/// Immutable.
record ComparisonPage(ReplicaComparison comparison) {
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int POLLS_PER_REPORT = 25;

    /// Begins a comparison, and reports its progress until it is done.
    static ComparisonPage await(Call call) {
        long id = new SecureRandom().nextLong() | 1;
        for (int poll = 1; ; poll++) {
            ReplicaComparison comparison = call.client().cluster().compare(id);
            if (comparison.done()) {
                return new ComparisonPage(comparison);
            }
            if (poll % POLLS_PER_REPORT == 0) {
                comparison
                        .nodes()
                        .forEach(node ->
                                call.say("%s has read %s", ShownText.of(node.name()), ByteCount.of(node.bytesRead())));
            }
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return new ComparisonPage(comparison);
            }
        }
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
        if (call.format() == OutputFormat.table) {
            call.report().records(new Facts(), rows);
            call.stdout().line(ShownText.of(comparison.verdict()));
        } else {
            call.report()
                    .records(
                            new Facts()
                                    .number("revision", comparison.revision())
                                    .text("verdict", comparison.verdict()),
                            rows);
        }
        return comparison.allAgree() ? ExitCode.OK : ExitCode.DEGRADED;
    }
}
