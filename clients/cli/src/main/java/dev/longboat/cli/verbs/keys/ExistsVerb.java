package dev.longboat.cli.verbs.keys;

import dev.longboat.api.Key;
import dev.longboat.api.View;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.FreshnessOption;
import dev.longboat.cli.verbs.options.ViewOptions;
import dev.longboat.client.LongboatClient;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Implements `lbclient exists`. Confined to the main thread.
@Command(
        name = "exists",
        description = "Show by the exit code whether keys exist: 0 if all do, 3 if one does not.",
        footer = {"", "Examples:", "  if lbclient exists user/7; then echo known; fi"})
public final class ExistsVerb implements Verb {
    @Parameters(index = "0..*", arity = "1..*", paramLabel = "KEY", description = "The keys.")
    private List<String> keys = new ArrayList<>();

    @Mixin
    private ViewOptions past = new ViewOptions();

    @Mixin
    private FreshnessOption fresh = new FreshnessOption();

    ExistsVerb with(List<String> keys) {
        this.keys = keys;
        return this;
    }

    @Override
    public ExitCode run(Call call) {
        View view = past.view(call);
        LongboatClient client = fresh.apply(call).client();
        List<Key> missing = keys.stream()
                .map(call::key)
                .distinct()
                .filter(key -> client.version(key, view).isEmpty())
                .toList();
        missing.forEach(call::notFound);
        return missing.isEmpty() ? ExitCode.OK : ExitCode.NOT_FOUND;
    }
}
