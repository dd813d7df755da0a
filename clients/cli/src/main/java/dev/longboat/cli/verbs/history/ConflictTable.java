package dev.longboat.cli.verbs.history;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.client.SiteCalls.Conflict;
import dev.longboat.client.SiteCalls.ConflictPage;
import java.io.IOException;
import java.time.Instant;

/// Shows conflicts, with a row for each version. Immutable.
public record ConflictTable(ConflictPage page) {
    /// Writes winners and losers.
    public ExitCode show(Call call) throws IOException {
        Records brief = new Records("rivals", "key", "ordinal", "outcome", "site", "time", "value");
        Records whole = new Records(
                "rivals",
                "key",
                "ordinal",
                "outcome",
                "site",
                "time",
                "author",
                "value_bytes",
                "cut_short",
                "value",
                "replaced");
        for (Conflict conflict : page.conflicts()) {
            Phrase outcome = Phrase.of("won");
            boolean isReplaced = conflict.isReplaced();
            for (Conflict.Rival rival : conflict.rivals()) {
                Phrase told = rival.isDelete()
                        ? Phrase.of("won, a delete")
                        : isReplaced ? Phrase.of("won, replaced") : outcome;
                brief.row(conflict.key(), conflict.ordinal(), told, rival.site(), time(rival), shown(rival));
                whole.row(
                        conflict.key(),
                        conflict.ordinal(),
                        outcome,
                        rival.site(),
                        time(rival),
                        rival.author(),
                        rival.valueBytes(),
                        isCut(rival),
                        rival.beginning(),
                        isReplaced);
                outcome = Phrase.of("lost");
                isReplaced = false;
            }
        }
        call.report().records(call.isTable() ? brief : whole);
        call.stdout().flush();
        if (page.more()) {
            call.say("there are more conflicts; a longer prefix finds them");
        } else if (page.conflicts().isEmpty() && call.isTable()) {
            call.say("no conflicts");
        }
        return ExitCode.OK;
    }

    /// Writes for people the losers of one key, newest first, if there are any.
    ///
    /// @param by only those of this author; empty for all
    /// @param limit the most rows
    void showLosers(Call call, String by, long limit, boolean keysOnly) throws IOException {
        Records rows = keysOnly
                ? new Records("losers", "ordinal", "site", "time", "author")
                : new Records("losers", "ordinal", "site", "time", "author", "value");
        for (Conflict conflict : page.conflicts()) {
            for (Conflict.Rival loser : conflict.losers()) {
                if (rows.rows().size() < limit && (by.isEmpty() || by.equals(loser.author()))) {
                    rows.rowOfFirst(conflict.ordinal(), loser.site(), time(loser), loser.author(), shown(loser));
                }
            }
        }
        if (!rows.rows().isEmpty()) {
            call.stdout().line("").line(call.words().told("Lost in a conflict (see lbclient site bring-back):"));
            call.report().records(rows);
        }
        if (page.more()) {
            call.say("the key has older conflicts than these");
        }
    }

    private static Instant time(Conflict.Rival rival) {
        return Instant.ofEpochMilli(rival.stampMs());
    }

    private static boolean isCut(Conflict.Rival rival) {
        return rival.beginning().size() < rival.valueBytes();
    }

    /// Returns a value for people. One that is cut within a character is still shown as text.
    private static Object shown(Conflict.Rival rival) {
        return isCut(rival) ? ShownText.lossy(rival.beginning().bytes()) + "…" : rival.beginning();
    }
}
