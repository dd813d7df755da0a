package dev.longboat.cli.verbs.history;

import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.requireLimit;
import static dev.longboat.cli.process.UsageException.requireRevision;

import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Note;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.Reverted;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.BackupOptions;
import dev.longboat.cli.verbs.options.GapNotice;
import dev.longboat.cli.verbs.options.KeyChoice;
import dev.longboat.cli.verbs.options.NoteOptions;
import dev.longboat.cli.verbs.options.SkipOption;
import dev.longboat.cli.verbs.options.ViewOptions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Implements `lbclient revert`. Confined to the main thread.
@Command(
        name = "revert",
        description = {
            "Bring keys back to what they were at a revision or a time, in one change that can be undone.",
            "Keys that were not there then are deleted. Locks, keys of leases, keys whose time has run out and keys",
            "whose old value is no longer kept are left alone. If that is all keys, the exit code is 4.",
            "With --backup, it shows its plan and asks."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient revert config --at-rev 41",
            "  lbclient revert --prefix config/ --as-of yesterday --dry-run  (what it would change)",
            "  lbclient revert --prefix config/ --as-of 'yesterday 14:03'",
            "  lbclient revert --prefix config/ --as-of 10m --keep-newer     (deletes nothing)",
            "  lbclient revert --prefix config/ --as-of 3d --only-missing",
            "  lbclient revert --prefix /app/ --as-of 10m --in-etcd",
            "  lbclient revert --prefix config/ --as-of 7d --backup s3://bucket/prefix"
        })
public final class RevertVerb implements Verb {
    private static final int LISTED = 100;

    @Mixin
    private KeyChoice keys = new KeyChoice();

    @Mixin
    private ViewOptions past = new ViewOptions();

    @Mixin
    private SkipOption skip = new SkipOption();

    @Mixin
    private BackupOptions backup = new BackupOptions();

    @Option(names = "--keep-newer", description = "Keep keys that were not there then.")
    private boolean keepNewer;

    @Option(
            names = "--only-missing",
            description = "Only create the keys that are missing now; change and delete none.")
    private boolean onlyMissing;

    @Option(
            names = "--if-unchanged-since",
            paramLabel = "N",
            description = "Do nothing if one of the keys has changed after this revision.")
    private @Nullable Long unchangedSince;

    @Option(names = "--in-etcd", description = EtcdDialog.HELP)
    private boolean inEtcd;

    @Option(names = "--dry-run", description = "Change nothing; say what would be done.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "With --backup or --in-etcd: do not ask.")
    private boolean yes;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "With --dry-run: the most keys to list, up to 1000; default 100.")
    private int limit = LISTED;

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
        refuseIf(!past.isGiven() && !backup.isGiven(), "say to when: --at-rev or --as-of");
        requireLimit(limit);
        if (inEtcd) {
            note.refuse("--in-etcd");
        }
        KeyRange range = keys.keysToChange(call, dryRun);
        boolean isByClient = backup.isGiven() || onlyMissing || inEtcd;
        if (isByClient) {
            if (unchangedSince != null) {
                throw new UsageException(
                        "%s does not belong to %s",
                        "--if-unchanged-since", inEtcd ? "--in-etcd" : onlyMissing ? "--only-missing" : "--backup");
            }
            if (!inEtcd) {
                ClientRevert.requireRights(call, range, dryRun);
            } else if (EtcdDialog.followed(call).isEmpty()) {
                return ExitCode.REFUSED;
            }
        }
        if (!inEtcd && (dryRun || (backup.isGiven() && !yes))) {
            EtcdDialog.warnOfCopy(call);
        }
        return backup.read(call, past, List.of(range), reading -> {
            long revision = past.isGiven()
                    ? moment(reading)
                    : reading.backup().orElseThrow().revision();
            Revert revert = new Revert(range, revision, keepNewer, seen());
            return skip.takeBack(
                    reading, range, revision, it -> isByClient ? byClient(it, revert) : byServer(it, revert));
        });
    }

    private ExitCode byClient(Call call, Revert asked) throws IOException {
        if (inEtcd) {
            ClientRevert.warnIfOfAnotherStore(call);
            return new EtcdDialog(call, limit, dryRun, yes).revert(asked, onlyMissing, past.time(call));
        }
        ClientRevert revert = new ClientRevert(call, asked, onlyMissing, limit, dryRun, yes || !backup.isGiven());
        return backup.isGiven() ? revert.fromBackup(backup) : revert.fromHistory();
    }

    private long moment(Call call) {
        past.requireExact();
        long revision = (inEtcd ? past.uncheckedView(call) : past.quietView(call)).revision();
        new GapNotice(call).across(keys.keys(call), revision, 0);
        return revision;
    }

    private ExitCode byServer(Call call, Revert revert) throws IOException {
        if (dryRun) {
            RevertPreview preview = call.client().foreseeRevert(revert.without(call.leftOut()), limit);
            ExitCode code = told(call, revert, preview.counts(), items(preview.items()));
            sayWhatIsLeftOut(call, preview.items());
            if (preview.counts().keys() > 0) {
                call.say(
                        "to do exactly this, or nothing: --at-rev %d --if-unchanged-since %d",
                        revert.revision(), preview.counts().revision());
            }
            return code;
        }
        Takeback work = new Takeback(call);
        Reverted reverted = work.run(() -> call.client()
                .revert(revert.without(call.leftOut()), it -> work.advanced(it.change(), it.revision(), it.keys())));
        call.change().add(reverted.change(), reverted.revision());
        ExitCode code = told(call, revert, reverted, new Receipt(call, reverted.leftAlone()).rows());
        call.stdout().flush();
        call.change().sayHowToUndoSeveral(call);
        return code;
    }

    /// Returns the revision after which no key may have changed; 0 if none was given.
    private long seen() {
        requireRevision("--if-unchanged-since", unchangedSince);
        return unchangedSince == null ? 0 : unchangedSince;
    }

    /// Reports a revert that has met no key.
    static ExitCode noKeys(Call call) {
        if (call.skipped().isEmpty()) {
            return call.fail(ExitCode.NOT_FOUND, "there are no such keys, and there were none then");
        }
        return SkipOption.refuse(call);
    }

    static Records items(List<RevertPreview.Item> changes) {
        Records items = new Records("items", "change", "key", "now", "after");
        for (RevertPreview.Item item : changes) {
            items.row(change(item), item.key(), value(item.now()), value(item.after()));
        }
        return items;
    }

    /// The cell of a value that was left out looks like that of an empty one.
    static void sayWhatIsLeftOut(Call call, List<RevertPreview.Item> changes) {
        for (RevertPreview.Item item : changes) {
            if (isLeftOut(item.now()) || isLeftOut(item.after())) {
                call.say("a value of %s is left out, and not empty", ShownText.of(item.key()));
            }
        }
    }

    private static boolean isLeftOut(Optional<KeyValue> version) {
        return version.isPresent() && !version.get().value().isLoaded();
    }

    private static Phrase change(RevertPreview.Item item) {
        if (item.now().isEmpty()) {
            return Phrase.of("new");
        }
        return item.after().isEmpty() ? Phrase.of("deleted") : Phrase.of("changed");
    }

    private static Object value(Optional<KeyValue> version) {
        return version.isEmpty() || isLeftOut(version) ? "" : version.get().value();
    }

    static Facts facts(Call call, Revert revert, Reverted reverted) {
        Facts facts = new Facts().change(reverted.revision()).number("to_revision", revert.revision());
        return call.change().describe(call, count(call, facts, reverted));
    }

    /// Adds how many keys are created, changed, deleted and left alone.
    static Facts count(Call call, Facts facts, Reverted reverted) {
        facts.number("keys_created", reverted.created())
                .number("keys_changed", reverted.changed())
                .number("keys_deleted", reverted.deleted());
        return new Receipt(call, reverted.leftAlone()).count(facts);
    }

    /// Writes what was done, or would be, and returns the exit code for it.
    ///
    /// @param rows are written below the numbers
    private ExitCode told(Call call, Revert revert, Reverted reverted, Records rows) throws IOException {
        if (reverted.keys() + reverted.unchanged() + reverted.unknown() == 0) {
            return noKeys(call);
        }
        if (reverted.unknown() > 0) {
            new Receipt(call, reverted.leftAlone()).explain();
        } else if (reverted.keys() == 0) {
            call.say(
                    call.skipped().isEmpty()
                            ? "nothing to do: everything is as it was then"
                            : "nothing to do for the keys that are not left out");
        }
        Facts head = facts(call, revert, reverted);
        if (call.isJson() && reverted.keys() > 0 && revert.keys().single().isPresent()) {
            RevertedKey key =
                    new RevertedKey(call.client(), revert.keys().single().orElseThrow());
            if (dryRun) {
                key.addPlan(head, reverted, revert.revision());
            } else {
                key.addResult(head, reverted);
            }
        }
        call.report().records(head, rows);
        return reverted.keys() + reverted.unchanged() == 0 ? ExitCode.REFUSED : ExitCode.OK;
    }
}
