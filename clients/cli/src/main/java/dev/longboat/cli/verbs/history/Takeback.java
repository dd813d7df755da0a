package dev.longboat.cli.verbs.history;

import dev.longboat.api.UnfinishedChangeException;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.StatusLine;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.SweepStoppedException;
import dev.longboat.client.LongboatException;
import java.util.function.Supplier;

/// Accompanies an undo or a revert that the server carries out, perhaps in several revisions.
/// Confined to the main thread.
final class Takeback {
    private final Call call;
    private final StatusLine status;

    Takeback(Call call) {
        this.call = call;
        this.status = new StatusLine(call.here());
    }

    /// Makes the call, which tells its progress to [#advanced].
    <T> T run(Supplier<T> work) {
        call.change().guard();
        try (status) {
            return call.change().whole(work::get);
        } catch (UnfinishedChangeException e) {
            call.change().add(e.change(), e.change());
            throw e.getCause() instanceof LongboatException cause ? SweepStoppedException.after(e.keys(), cause) : e;
        }
    }

    /// Takes the sum after a revision that is not the last.
    void advanced(long change, long revision, long keys) {
        boolean isFirst = call.change().last() == 0;
        call.change().add(change, revision);
        if (isFirst && revision > 0) {
            call.change().askServer();
            call.say("this takes several revisions, so readers see it in parts; the first is %d", change);
        }
        status.show(Phrase.of("keys back so far: %d", keys));
    }
}
