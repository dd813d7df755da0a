package dev.longboat.cli.verbs.retention;

import dev.longboat.cli.output.Facts;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient retention`. Confined to the main thread.
@Command(
        name = "retention",
        description = {
            "Show or change how much history the store keeps.",
            "What a shorter history forgets is gone permanently, within seconds and at all nodes."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient retention",
            "  lbclient retention 30d",
            "  lbclient retention --retention-for session/=1h --deleted-keys drop"
        })
public final class RetentionVerb implements Verb {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "POLICY",
            description = "all, newest-N versions of each key, or an age such as 12h or 30d.")
    private @Nullable String policy;

    @Option(
            names = "--retention-for",
            paramLabel = "PREFIX=AGE",
            description =
                    "A shorter history for a prefix; may be repeated. Replaces all such rules; none removes them.")
    private @Nullable List<String> rules;

    @Option(
            names = "--etcd-history",
            paramLabel = "TIME",
            description = "How old history must be before a Compact of the etcd API removes it, or all.")
    private @Nullable String etcdHistory;

    @Option(
            names = "--deleted-keys",
            paramLabel = "WHAT",
            description = "keep or drop the name of a deleted key once its history is gone.")
    private @Nullable String deletedKeys;

    @Override
    public ExitCode run(Call call) throws IOException {
        Map<String, String> asked = new HashMap<>();
        Optional.ofNullable(policy).ifPresent(it -> asked.put("retention", it));
        Optional.ofNullable(rules).ifPresent(it -> asked.put("retention-for", String.join(",", it)));
        Optional.ofNullable(etcdHistory).ifPresent(it -> asked.put("etcd-history", it));
        Optional.ofNullable(deletedKeys).ifPresent(it -> asked.put("deleted-keys", it));
        Map<String, String> kept = call.client().cluster().configureRetention(asked);
        Facts facts = new Facts();
        for (String name : List.of("retention", "retention-for", "etcd-history", "deleted-keys")) {
            facts.text(name.replace('-', '_'), kept.getOrDefault(name, ""));
        }
        return call.succeed(facts);
    }
}
