package dev.longboat.cli.verbs.keys;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Condition.Is;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.LongboatException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// Sends the next `set` lines of a script before the present one is answered, so that they share
/// syncs. Each is a commit of its own, on the condition that the key of the line before has that
/// line's value at a new revision. So the server applies them in order, and none after one that it
/// has refused. A line whose condition fails is set in the usual way, when its turn comes. Confined
/// to the main thread.
///
/// The lines under way have distinct keys, so that none can be taken for another. A chain starts
/// with lines that wait for their answers, which tell what revisions are new. Another writer who
/// stores the very pair of a refused line at that moment satisfies the condition too.
final class SetChain implements Series {
    static final int STREAK_MIN = 16;
    static final int AHEAD_MAX = 64;

    /// A pair travels twice, and a long one gains little.
    private static final int PAIR_SIZE_MAX = 16 << 10;

    /// The lines that have not run. One that was not sent is always alone.
    private final Deque<Link> waiting = new ArrayDeque<>();

    /// The call and the revision of the last line that has succeeded.
    private @Nullable Call last;

    private long revision;

    /// The lines that have succeeded since the chain was last broken.
    private int streak;

    private boolean isBroken;

    /// Whether the server has refused a line that was sent ahead, perhaps for its condition.
    private boolean isRefused;

    /// One line. Confined to the main thread.
    final class Link {
        private final Operation.@Nullable Put put;
        private final @Nullable CompletableFuture<Commit> answer;

        private Link(Operation.@Nullable Put put, @Nullable CompletableFuture<Commit> answer) {
            this.put = put;
            this.answer = answer;
        }

        /// Returns the version that the line has written.
        KeyVersion write(Call call, Operation.Put set) {
            KeyVersion written = sent().orElseGet(() -> call.client().put(set).written());
            last = call;
            revision = written.revision();
            return written;
        }

        /// Returns empty if nothing was written, and the usual call may do better.
        private Optional<KeyVersion> sent() {
            if (answer == null) {
                return Optional.empty();
            }
            try {
                Optional<KeyVersion> written = SetVerb.written(answer.join());
                if (written.isPresent()) {
                    return written;
                }
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof LongboatException failure)) {
                    throw e;
                } else if (!isRefusal(failure)) {
                    throw failure;
                }
                isRefused = true;
            }
            isBroken = true;
            return Optional.empty();
        }
    }

    private static boolean isRefusal(LongboatException failure) {
        ExitCode code = ExitCode.of(failure);
        return code == ExitCode.REFUSED || code == ExitCode.NOT_PERMITTED || code == ExitCode.EXHAUSTED;
    }

    @Override
    public boolean offer(Verb verb) {
        if (!(verb instanceof SetVerb set) || isBroken || waiting.size() >= Math.clamp(streak, 1, AHEAD_MAX)) {
            return false;
        }
        Call call = streak < STREAK_MIN || isRefused ? null : last;
        Operation.Put put = call == null ? null : set.plainPut(call, PAIR_SIZE_MAX);
        Link before = waiting.peekLast();
        Link link;
        if (call == null || put == null) {
            link = before == null ? new Link(null, null) : null;
        } else if (before == null) {
            link = new Link(put, call.client().commitAsync(Transaction.of(put)));
        } else {
            link = before.put == null || isUnderWay(put)
                    ? null
                    : new Link(put, call.client().commitAsync(after(before.put).then(put)));
        }
        if (link != null) {
            waiting.add(link);
            set.follow(link);
        }
        return link != null;
    }

    private boolean isUnderWay(Operation.Put put) {
        for (Link link : waiting) {
            if (link.put != null && link.put.key().equals(put.key())) {
                return true;
            }
        }
        return false;
    }

    private Transaction after(Operation.Put before) {
        byte[] value = ((NewValue.Bytes) before.value()).bytes();
        Condition.Subject key = Condition.on(before.key());
        return Transaction.when(key.revision(Is.GREATER, revision), key.value(Is.EQUAL, value));
    }

    @Override
    public void finished(boolean hasSucceeded) {
        waiting.remove();
        isBroken |= !hasSucceeded;
        streak = isBroken ? 0 : Math.min(streak + 1, AHEAD_MAX);
        isBroken &= !waiting.isEmpty();
    }

    @Override
    public int writesAhead() {
        return waiting.size();
    }
}
