package dev.longboat.cli.verbs.imports;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Value;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Confirmation;
import dev.longboat.cli.run.VerbException;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.concurrent.Transacted;
import dev.longboat.concurrent.TransactionContext;
import dev.longboat.formats.ImportPlan;
import dev.longboat.formats.ImportPlan.Effect;
import dev.longboat.formats.Pair;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;

/// Makes the keys of a prefix equal to a file, in one transaction. Keys that are equal already are
/// not written, so their watchers hear nothing. Confined to the main thread.
final class Replacement {
    private final Call call;
    private final byte[] prefix;
    private final PairSpool spool;
    private final NavigableMap<Key, Pair> file;
    private volatile boolean isCancelled;

    Replacement(Call call, byte[] prefix, PairSpool spool) throws IOException {
        if (spool.count() > ImportPlan.KEYS_MAX || spool.bytes() > ImportPlan.BYTES_MAX) {
            throw tooLarge();
        }
        this.call = call;
        this.prefix = prefix;
        this.spool = spool;
        this.file = spool.sorted();
    }

    void preview(Facts facts) throws IOException {
        danger().ifPresent(danger -> call.say("warning: %s", danger));
        Difference difference = compared();
        describe(difference, facts.number("keys_to_copy", spool.count()));
        difference.list(call, facts);
    }

    void store(Facts facts) throws IOException {
        isCancelled = Thread.currentThread().isInterrupted();
        Transacted<Difference> done = BatchWriter.uninterruptibly(
                () -> call.change().whole(() -> call.client().transactAndReport(this::apply)),
                () -> isCancelled = true);
        describe(done.result(), facts.number("keys_copied", spool.count()));
        call.report().facts(facts.change(done.revision()));
        call.stdout().flush();
        call.change().add(done.revision());
        call.change().sayHowToUndo(call.here());
    }

    /// Reads the folder only if the answer depends on it.
    Optional<Phrase> danger() {

        Optional<ImportPlan.Danger> danger = ImportPlan.Danger.of(prefix, file.size());
        if (danger.isEmpty()
                && ImportPlan.isPrefixDoubled(prefix, file.keySet().stream().map(Key::bytes))) {
            danger = compared().plan().danger(prefix);
        }
        return danger.map(it -> warning(it, prefix));
    }

    /// Asks at a terminal, and elsewhere refuses.
    static void confirm(Call call, Phrase danger) throws IOException {
        if (Confirmation.canBeAsked(call)) {
            call.say(danger);
            if (Confirmation.isConfirmed(call, danger, Phrase.of("Replace the keys? Type yes: "))) {
                return;
            }
        }
        throw new VerbException(
                ExitCode.USAGE, Phrase.of("%s; give --yes if that is meant. Nothing was changed", danger));
    }

    static Phrase warning(ImportPlan.Danger danger, byte[] prefix) {
        return switch (danger) {
            case NO_FOLDER ->
                Phrase.of(
                        "'%s' does not end with /, so --replace also deletes in other folders that begin with it",
                        ShownText.of(prefix));
            case NO_KEYS -> Phrase.of("the source has no keys, so --replace deletes all of '%s'", ShownText.of(prefix));
            case PREFIX_TWICE ->
                Phrase.of(
                        "the keys of the file begin with '%s' already, so --replace deletes the folder's keys and stores them with the prefix twice (export --strip-prefix avoids that)",
                        ShownText.of(prefix));
        };
    }

    private Difference compared() {
        return call.client().transactAndReport(this::compare).result();
    }

    private Difference compare(TransactionContext tx) {
        Difference difference = new Difference(file);
        RangeQuery folder = RangeQuery.of(KeyRange.prefix(prefix));
        // A folder that reaches this limit needs too many deletes.
        RangeQuery limited = folder.limit(spool.count() + ImportPlan.KEYS_MAX + 1);
        List<KeyValue> keys = tx.range(limited.withoutValues()).toList();
        boolean isSmall =
                keys.stream().mapToLong(key -> key.version().valueBytes()).sum() <= 2L * ImportPlan.BYTES_MAX;
        for (KeyValue stored : isSmall ? tx.range(limited).toList() : keys) {
            requireNotCancelled();
            difference.compare(
                    !isSmall && difference.needsValue(stored)
                            ? tx.get(stored.key()).orElseThrow()
                            : stored);
        }
        if (!difference.plan().fitsOneRevision()) {
            throw tooLarge();
        }
        return difference;
    }

    private Difference apply(TransactionContext tx) {
        Difference difference = compare(tx);
        for (ImportPlan.Step<?> step : difference.plan().steps()) {
            if (step.effect() == Effect.DELETED) {
                tx.delete(GivenKeys.key(step.key()));
            } else if (step.effect() != Effect.UNCHANGED) {
                Lifetime left = new Lifetime(0, difference.plan().ttlMillis(step.key(), System.currentTimeMillis()));
                tx.put(Operation.put(
                                GivenKeys.key(step.key()),
                                Value.wrap(step.value().orElseThrow()))
                        .living(left));
            }
        }
        requireNotCancelled();
        return difference;
    }

    private void requireNotCancelled() {
        if (isCancelled) {
            throw new VerbException(ExitCode.UNAVAILABLE, Phrase.of("interrupted; nothing was changed"));
        }
    }

    private void describe(Difference difference, Facts facts) {
        difference.count(facts.bytes("bytes", spool.bytes()));
        facts.number("keys_deleted", difference.plan().count(Effect.DELETED));
        if (difference.plan().leased() > 0) {
            call.say(
                    "replaced keys with a lease or a time to live, which undo may not bring back: %d",
                    difference.plan().leased());
        }
    }

    private static VerbException tooLarge() {
        return new VerbException(
                ExitCode.REFUSED,
                Phrase.of(
                        "--replace is one revision of at most %d keys and %d MiB, deletes included; replace smaller folders. Nothing was changed",
                        ImportPlan.KEYS_MAX, ImportPlan.BYTES_MAX >> 20));
    }
}
