package dev.longboat.cli.verbs.admin;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.ClusterCalls.HealthCondition;
import dev.longboat.client.LongboatException;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;

/// Implements `lbclient health`. Confined to the main thread.
@Command(
        name = "health",
        description = {
            "List what needs a person, and what to do about it.",
            "This covers certificates, space, backups, damage, clocks, sites and all nodes. If anything is listed, the",
            "exit code is 12, except for the warning options_differ."
        },
        footer = {"", "Examples:", "  lbclient health", "  lbclient health -o json | jq -r '.conditions[].name'"})
public final class HealthVerb implements Verb {
    @Override
    public ExitCode run(Call call) throws IOException {
        List<HealthCondition> conditions = call.client().cluster().conditions();
        boolean isHealthy = conditions.stream().allMatch(it -> it.name().equals("options_differ"));
        if (call.isTable()) {
            show(call, conditions);
        } else {
            Records rows = new Records("conditions", "name", "severity", "node", "message", "next_step");
            conditions.forEach(it -> rows.row(it.name(), severity(it), it.node(), it.message(), it.nextStep()));
            call.report().records(new Facts().flag("healthy", isHealthy), rows);
        }
        return isHealthy ? ExitCode.OK : ExitCode.DEGRADED;
    }

    private static void show(Call call, List<HealthCondition> conditions) throws IOException {
        if (conditions.isEmpty()) {
            call.stdout().line(call.words().told(Phrase.of("All is well.")));
        }
        for (HealthCondition it : conditions) {
            String node = it.node().isEmpty() ? "" : " (" + it.node() + ")";
            call.stdout().line(ShownText.of(severity(it) + ": " + it.name() + node));
            call.stdout().line("  " + ShownText.of(it.message()));
            call.stdout().line("  " + ShownText.of(it.nextStep()));
        }
    }

    private static String severity(HealthCondition condition) {
        return condition.critical() ? "critical" : "warning";
    }

    /// Names the conditions after a verdict that does not cover them all.
    static void mention(Call call) {
        try {
            List<String> names = call.client().cluster().conditions().stream()
                    .map(HealthCondition::name)
                    .distinct()
                    .toList();
            if (!names.isEmpty()) {
                call.say("this needs attention: %s; see lbclient health", ShownText.of(String.join(", ", names)));
            }
        } catch (LongboatException _) {
            // The verdict stands without this.
        }
    }
}
