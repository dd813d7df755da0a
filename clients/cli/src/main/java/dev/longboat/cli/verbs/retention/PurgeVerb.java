package dev.longboat.cli.verbs.retention;

import dev.longboat.api.Note;
import dev.longboat.api.Sweep;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.NoteOptions;
import dev.longboat.cli.verbs.options.SweepKeys;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Implements `lbclient purge`. Confined to the main thread.
@Command(
        name = "purge",
        description = {
            "Remove keys with all their versions, also those of keys that were deleted before.",
            "However many there are: in batches of up to 1,024 keys, each at one revision. Others may write",
            "meanwhile. The store then removes the values from its files, but not the names of the keys."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient purge --prefix tmp/ --dry-run",
            "  lbclient purge --prefix tmp/",
            "  lbclient purge --all                            (every key)",
            "  lbclient purge --from a --to m --keep-history   (a delete: earlier revisions still show them)"
        })
public final class PurgeVerb implements Verb {
    @Mixin
    private SweepKeys keys = new SweepKeys();

    @Option(names = "--keep-history", description = "Delete the keys; their history stays.")
    private boolean keepHistory;

    @Mixin
    private NoteOptions note = new NoteOptions();

    @Override
    public Note note() {
        return note.note();
    }

    @Override
    public boolean takesAll() {
        return true;
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        return keys.run(call, keepHistory ? new Sweep.Delete() : new Sweep.Purge());
    }
}
