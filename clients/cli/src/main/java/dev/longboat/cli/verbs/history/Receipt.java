package dev.longboat.cli.verbs.history;

import dev.longboat.api.Key;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.run.Call;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tells which keys an undo or a revert has not brought back, and why. Confined to the main thread.
record Receipt(Call call, LeftAlone left) {
    private static final int NAMED_MAX = 10;

    /// Adds the number of these keys, and the number for each reason that occurs.
    Facts count(Facts facts) {
        facts.number("keys_left", left.total());
        if (!call.isTable()) {
            occurring(LeftKey.Reason.values()).forEach(it -> facts.number("left_" + name(it), count(it)));
        }
        return facts;
    }

    private Stream<LeftKey.Reason> occurring(LeftKey.Reason... reasons) {
        return Stream.of(reasons).filter(reason -> count(reason) > 0);
    }

    private long count(LeftKey.Reason reason) {
        return switch (reason) {
            case CHANGED -> left.changed();
            case LOST -> left.lost();
            case LEASED -> left.leased();
            case EXPIRED -> left.expired();
        };
    }

    private static String name(LeftKey.Reason reason) {
        return reason.name().toLowerCase(Locale.ROOT);
    }

    private Object word(LeftKey.Reason reason) {
        if (!call.isTable()) {
            return name(reason);
        }
        return switch (reason) {
            case CHANGED -> Phrase.of("changed");
            case LOST -> Phrase.of("value lost");
            case LEASED -> Phrase.of("leased");
            case EXPIRED -> Phrase.of("expired");
        };
    }

    /// Returns the first of these keys. A raw row has only the key.
    Records rows() {
        if (call.format() == OutputFormat.raw) {
            Records keys = new Records("left", "key");
            left.named().forEach(it -> keys.row(it.key()));
            return keys;
        }
        Records rows = new Records("left", "key", "reason", "revision", "author");
        left.named()
                .forEach(it ->
                        rows.row(it.key(), word(it.reason()), it.revision() > 0 ? it.revision() : "", it.author()));
        return call.isTable() && !left.named().isEmpty() ? rows.withoutEmptyColumns() : rows;
    }

    /// Says one line for each reason that occurs.
    void explain() {
        occurring(LeftKey.Reason.values())
                .forEach(it -> call.say("keys left alone, because %s: %d (%s)", why(it), count(it), names(it)));
    }

    /// Says what stands in the way of an undo.
    void explainConflicts() {
        occurring(LeftKey.Reason.CHANGED, LeftKey.Reason.LOST)
                .forEach(
                        it -> call.say("keys that cannot go back, because %s: %d (%s)", why(it), count(it), names(it)));
    }

    private static Phrase why(LeftKey.Reason reason) {
        return switch (reason) {
            case CHANGED -> Phrase.of("they have changed since");
            case LOST -> Phrase.of("their old values are no longer kept");
            case LEASED -> Phrase.of("they belong to a lock or a lease");
            case EXPIRED -> Phrase.of("their lease or their time has ended");
        };
    }

    private String names(LeftKey.Reason reason) {
        List<String> names = left.named().stream()
                .filter(it -> it.reason() == reason)
                .limit(NAMED_MAX)
                .map(it -> call.here().words().told(name(it)))
                .collect(Collectors.toList());
        if (names.size() < count(reason)) {
            names.add("…");
        }
        return String.join(", ", names);
    }

    private static Phrase name(LeftKey it) {
        String key = ShownText.of(it.key());
        if (it.reason() != LeftKey.Reason.CHANGED || it.revision() == 0) {
            return Phrase.exactly(key);
        }
        return it.author().isEmpty()
                ? Phrase.of("%s at revision %d", key, it.revision())
                : Phrase.of("%s at revision %d by %s", key, it.revision(), ShownText.of(it.author()));
    }

    static String names(List<Key> keys) {
        return keys.stream().limit(NAMED_MAX).map(ShownText::of).collect(Collectors.joining(", "));
    }
}
