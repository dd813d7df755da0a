package dev.longboat.cli.verbs.history;

import static dev.longboat.cli.process.UsageException.refuseArgument;
import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.requireRevision;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.GapNotice;
import dev.longboat.cli.verbs.options.KeyChoice;
import dev.longboat.cli.verbs.options.PastTime;
import dev.longboat.cli.verbs.options.SkipOption;
import dev.longboat.cli.verbs.options.ViewOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Implements `lbclient diff`. Confined to the main thread.
@Command(
        name = "diff",
        description = {
            "Compare the value of a key with what it was, or list the keys that were added, changed and deleted.",
            "The older value is the value before the key's newest change, unless --at-rev or --as-of chooses",
            "another. Text is compared by lines, as in 'diff -u'. Nothing is printed if the values are equal."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient diff config                            (what the newest change changed)",
            "  lbclient diff config --as-of 1d                 (since yesterday)",
            "  lbclient diff config --at-rev 41 --with-rev 44  (between two revisions)",
            "  lbclient diff --prefix shop/ --as-of 2d --until 1d",
            "  lbclient diff --change 44                       (all that this change did)"
        })
public final class DiffVerb implements Verb {
    private static final int CONTEXT_LINES = 3;

    /// Matches the line range `1,0`, which the library writes for a side without lines. `diff -u`
    /// writes `0,0`.
    private static final Pattern NOTHING = Pattern.compile("^(@@ (?:-\\S+ )?)([-+])1,0(?= )");

    @Mixin
    private KeyChoice keys = new KeyChoice();

    @Mixin
    private ViewOptions past = new ViewOptions();

    @Mixin
    private SkipOption skip = new SkipOption();

    @Option(names = "--with-rev", paramLabel = "N", description = "Compare with this revision; default the newest.")
    private long with;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Compare with this time, which is written as for --as-of.")
    private @Nullable String until;

    @Option(names = "--change", paramLabel = "N", description = "List what this change did, in place of two moments.")
    private @Nullable Long change;

    @Option(names = "--keys-only", description = "Leave the values out.")
    private boolean keysOnly;

    @Override
    public boolean takesAll() {
        return true;
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        if (change != null) {
            return ofChange(call, change);
        }
        KeyRange range = keys.keys(call);
        if (until != null) {
            refuseArgument(with != 0, "--until", "--with-rev");
            with = call.server()
                    .findRevision(PastTime.parse(call, "--until", until))
                    .revision();
        }
        Optional<Key> one = keys.key(call);
        return one.isPresent() ? ofKey(call, one.get()) : ofMany(call, range);
    }

    private ExitCode ofChange(Call call, long number) throws IOException {
        refuseIf(past.isGiven() || with != 0 || until != null, "give either --change or two moments, not both");
        requireRevision("--change", number);
        KeyRange range = keys.isEmpty() ? KeyRange.all() : keys.keys(call);
        return list(call, range, number - 1, part -> DiffQuery.ofChange(part, number));
    }

    private ExitCode ofMany(Call call, KeyRange range) throws IOException {
        refuseIf(!past.isGiven(), "say since when: --at-rev, --as-of or --change");
        long from = past.quietView(call).revision();
        long to = ViewOptions.at(with).revision();
        refuseIf(to != 0 && to < from, "the second moment lies before the first");
        new GapNotice(call).across(range, from, to);
        return list(call, range, from, part -> DiffQuery.between(part, from, to));
    }

    private ExitCode list(Call call, KeyRange range, long oldest, Function<KeyRange, DiffQuery> query)
            throws IOException {
        return skip.read(call, range, oldest, kept -> {
            new FolderDiff(kept, keysOnly)
                    .list(kept.kept(range).stream().map(query).toList());
            return ExitCode.OK;
        });
    }

    private ExitCode ofKey(Call call, Key asked) throws IOException {
        refuseArgument(keysOnly, "KEY", "--keys-only");
        View then = ViewOptions.at(with);
        View first = past.quietView(call);
        long oldest = LongStream.of(first.revision(), then.revision())
                .filter(it -> it > 0)
                .min()
                .orElse(0);
        return skip.read(call, KeyRange.only(asked), oldest, kept -> compare(kept, asked, first, then));
    }

    private ExitCode compare(Call call, Key asked, View first, View then) throws IOException {
        Optional<KeyValue> now = call.server().get(asked, then);
        Optional<KeyValue> before = past.isGiven() ? call.server().get(asked, first) : previous(call, asked, now);
        new GapNotice(call)
                .across(KeyRange.only(asked), past.isGiven() ? first.revision() : revision(before), then.revision());
        if (now.isEmpty() && before.isEmpty()) {
            return call.notFound(asked);
        }
        if (before.isEmpty() && !past.isGiven() && now.orElseThrow().version().version() > 1) {
            return call.removed(asked);
        }
        List<String> differences = differences(call.words(), ShownText.of(asked), before, now);
        if (call.isJson()) {
            Facts facts = new Facts().number("from_revision", revision(before)).number("to_revision", revision(now));
            now.map(pair -> pair.version().author())
                    .filter(author -> !author.isEmpty())
                    .ifPresent(author -> facts.text("author", author));
            return call.succeed(facts.text("diff", String.join("\n", differences)));
        }
        for (String line : differences) {
            call.stdout().line(ShownText.block(Value.of(line)));
        }
        return ExitCode.OK;
    }

    /// Returns the version before the newest change up to the given revision. It is empty if that
    /// change created the key. The server refuses the request if retention has removed the version.
    private Optional<KeyValue> previous(Call call, Key asked, Optional<KeyValue> now) {
        if (now.isPresent()) {
            KeyVersion version = now.get().version();
            return version.version() == 1
                    ? Optional.empty()
                    : call.server().get(asked, ViewOptions.at(with).ordinalMax(version.ordinal() - 1));
        }
        HistoryQuery last = new HistoryQuery(asked, ViewOptions.at(with), 0, 1, true);
        List<KeyEvent> newest = call.client().history(last).events();
        return newest.isEmpty()
                ? Optional.empty()
                : call.server().get(asked, View.at(newest.getFirst().revision() - 1));
    }

    private static long revision(Optional<KeyValue> side) {
        return side.map(pair -> pair.version().revision()).orElse(0L);
    }

    private static List<String> differences(
            Words words, String name, Optional<KeyValue> before, Optional<KeyValue> now) {
        Value from = before.map(KeyValue::value).orElse(Value.EMPTY);
        Value to = now.map(KeyValue::value).orElse(Value.EMPTY);
        if (from.equals(to) && before.isPresent() == now.isPresent()) {
            return List.of();
        }
        String left = name + "  " + words.told(side(before));
        String right = name + "  " + words.told(side(now));
        if (!from.isText() || !to.isText()) {
            return List.of("--- " + left, "+++ " + right, words.told(bytes(from, to)));
        }
        List<String> lines = lines(from);
        return UnifiedDiffUtils.generateUnifiedDiff(left, right, lines, DiffUtils.diff(lines, lines(to)), CONTEXT_LINES)
                .stream()
                .map(line -> NOTHING.matcher(line).replaceFirst("$1$20,0"))
                .toList();
    }

    private static Phrase side(Optional<KeyValue> side) {
        return side.map(KeyValue::version)
                .map(version -> version.author().isEmpty()
                        ? Phrase.of("revision %d", version.revision())
                        : Phrase.of("revision %d by %s", version.revision(), version.author()))
                .orElseGet(() -> Phrase.of("not there"));
    }

    private static Phrase bytes(Value from, Value to) {
        int at = Arrays.mismatch(from.bytes(), to.bytes());
        return Phrase.of("%d bytes and %d bytes, which differ from byte %d", from.size(), to.size(), at);
    }

    /// Splits a value into lines without their `\n`. If the last line has none, it gets a remark,
    /// as `diff -u` does, so that this counts as a difference.
    private static List<String> lines(Value value) {
        List<String> lines = new ArrayList<>(List.of(value.text().split("\n", -1)));
        String rest = lines.removeLast();
        if (!rest.isEmpty()) {
            lines.add(rest + "\n\\ No newline at end of file");
        }
        return lines;
    }
}
