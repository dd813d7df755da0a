package dev.longboat.cli.verbs.keys;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.Tally;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.RunState;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.BackupOptions;
import dev.longboat.cli.verbs.options.SkipOption;
import dev.longboat.cli.verbs.options.ViewOptions;
import dev.longboat.client.SurveyCalls.FolderEntry;
import dev.longboat.client.SurveyCalls.FolderPage;
import dev.longboat.client.SurveyCalls.FolderQuery;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient tree`. Confined to the main thread.
@Command(
        name = "tree",
        description = {
            "Show the keys as folders, with how much is in each.",
            "A folder is all keys that start with the same bytes, up to a slash. A number with ~ is an estimate."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient tree",
            "  lbclient tree config/ --depth 3",
            "  lbclient tree config/ --as-of yesterday  (what was there)"
        })
public final class TreeVerb implements Verb, RunState {
    private static final String INDENT = "  ";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PREFIX",
            description = "The folder, with the slash at the end; default all keys.")
    private String prefix = "";

    @Option(names = "--depth", paramLabel = "N", description = "How many levels to show; default 2.")
    private int depth = 2;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "The most lines of each folder, up to 1000; default 100.")
    private int limit = 100;

    @Mixin
    private ViewOptions past = new ViewOptions();

    @Mixin
    private BackupOptions backup = new BackupOptions();

    @Mixin
    private SkipOption skip = new SkipOption();

    /// Whether a folder had more in it than was shown.
    private boolean isCut;

    @Override
    public void reset() {
        isCut = false;
    }

    @Override
    public boolean isLocal() {
        return backup.isGiven();
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(depth < 1 || limit < 1, "--depth and --limit are at least 1");
        return backup.read(call, past, List.of(call.prefix(prefix)), this::show);
    }

    private ExitCode show(Call call) throws IOException {
        Records rows = call.isTable()
                ? new Records("entries", "name", "keys", "bytes")
                : new Records("entries", "depth", "prefix", "key", "keys", "value_bytes", "exact");

        long revision = past.view(call).revision();
        return skip.read(call, call.prefix(prefix), revision, kept -> {
            list(kept, call.key(prefix), revision, 0, rows);
            call.report().records(rows);
            if (isCut) {
                call.say("there is more in some folders; --limit shows more lines");
            }
            return ExitCode.OK;
        });
    }

    /// Adds the rows of a folder, and of those in it. All are read at the revision of the first.
    private void list(Call call, Key folder, long revision, int level, Records rows) {
        Optional<Key> named = Optional.of(folder).filter(it -> it.size() > 0);
        FolderPage page =
                call.source().folder(new FolderQuery(named, revision, Optional.empty(), limit, false, call.leftOut()));
        for (FolderEntry entry : page.entries()) {
            rows.row(call.isTable() ? shown(entry, folder, level) : cells(entry, level));
            if (entry instanceof FolderEntry.Folder inner && level + 1 < depth) {
                list(call, inner.prefix(), page.revision(), level + 1, rows);
            }
        }
        if (page.next().isPresent()) {
            isCut = true;
            if (call.isTable()) {
                rows.row(INDENT.repeat(level) + "…", "", "");
            }
        }
    }

    private static Object[] shown(FolderEntry entry, Key folder, int level) {
        String indent = INDENT.repeat(level);
        return switch (entry) {
            case FolderEntry.Folder(Key prefix, Tally holds, long _) -> {
                String about = holds.isExact() ? "" : "~";
                yield new Object[] {indent + name(prefix, folder), about + holds.keys(), about + holds.valueBytes()};
            }
            case FolderEntry.Leaf leaf ->
                new Object[] {indent + name(leaf.event().key(), folder), "", valueBytes(leaf.event())};
        };
    }

    /// Returns a key without the folder in which it is.
    private static String name(Key key, Key folder) {
        byte[] bytes = key.bytes();
        return bytes.length == folder.size()
                ? ShownText.of(key)
                : ShownText.of(Arrays.copyOfRange(bytes, folder.size(), bytes.length));
    }

    private static Object[] cells(FolderEntry entry, int level) {
        return switch (entry) {
            case FolderEntry.Folder(Key prefix, Tally holds, long _) ->
                new Object[] {(long) level, prefix, "", holds.keys(), holds.valueBytes(), holds.isExact()};
            case FolderEntry.Leaf leaf ->
                new Object[] {(long) level, "", leaf.event().key(), "", valueBytes(leaf.event()), ""};
        };
    }

    private static long valueBytes(KeyEvent event) {
        return event instanceof KeyEvent.Put put ? put.pair().version().valueBytes() : 0;
    }
}
