package dev.longboat.cli.verbs.retention;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.api.Sweep;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.SweepKeys;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Implements `lbclient trim`. Confined to the main thread.
@Command(
        name = "trim",
        description = {
            "Forget old versions of keys, also of deleted ones.",
            "By default, only the newest version of each key stays; --keep and --to-revision choose others.",
            "Only --to-revision removes the last value of a deleted key. Keys are trimmed in batches of up to",
            "1,024, one revision each."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient trim user/7                            (only the newest version stays)",
            "  lbclient trim --prefix user/ --keep 3",
            "  lbclient trim --from a --to m --to-revision 41  (what can be seen at 41 or later stays)",
            "  lbclient trim --all --keep 1                    (every key)"
        })
public final class TrimVerb implements Verb {
    @Mixin
    private SweepKeys keys = new SweepKeys();

    @Option(names = "--keep", paramLabel = "N", description = "How many of the newest versions stay; default 1.")
    private @Nullable Integer keep;

    @Option(
            names = "--to-revision",
            paramLabel = "N",
            description = "Versions stay that can be seen at this revision or later.")
    private @Nullable Long revision;

    @Override
    public boolean takesAll() {
        return true;
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(keep != null && revision != null, "give either --keep or --to-revision, not both");
        refuseIf(
                (keep != null && keep < 1) || (revision != null && revision < 1),
                "--keep and --to-revision are at least 1");
        return keys.run(call, revision != null ? new Sweep.Before(revision) : new Sweep.Keep(keep == null ? 1 : keep));
    }
}
