package dev.longboat.engine.internal.core;

import dev.longboat.api.Commit;
import dev.longboat.api.NotLeadingException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// The leader's guard for writes with a [WriteId]. It begins one only in the id's term, and not
/// after its client has been told that it was not applied. So a late attempt never follows its
/// repetition. It also refuses the duplicate of a recent request.
///
/// Confined to the store-journal thread.
final class WriteFence {
    /// The result of a write whose id does not fit this leader. No real commit has revision 0.
    static final Commit STALE = new Commit(0, false, false, List.of());

    /// A duplicate of a request is recognised until so many later writes have ended.
    private static final int ENDED_MAX = 8192;

    /// So many writes can be fenced in one term. The outcome of further ones is unknown.
    private static final int FENCED_MAX = 65_536;

    private final ReplicaWriter writer;
    private final ClientSlips slips;
    private final Map<Name, CompletableFuture<Commit>> running = new HashMap<>();
    private final SequencedSet<Name> ended = new LinkedHashSet<>();
    private final Set<Name> fenced = new HashSet<>();

    /// The term to which the two sets belong.
    private long term;

    /// The author is a part of it, so that nobody can fence the write of another user.
    private record Name(long client, long number, String author) {}

    WriteFence(ReplicaWriter writer, ClientSlips slips) {
        this.writer = writer;
        this.slips = slips;
    }

    /// Proposes a write if it may be applied. A duplicate is told that the outcome is unknown, so
    /// that its client asks for it.
    ///
    /// @param revision that of the store. [ClientSlips] relies on a write having a later one than
    ///     its id
    CompletableFuture<Commit> admit(
            WriteId id, String author, long revision, Supplier<CompletableFuture<Commit>> proposing) {
        if (writer.term().isEmpty()) {
            return CompletableFuture.failedFuture(NotLeadingException.before());
        }
        if (!leadsInTermOf(id) || id.revision() > revision) {
            boolean mayBeDuplicate =
                    id.term() < term && slips.find(id, author, false).kind() != WriteOutcome.Kind.NOT_APPLIED;
            return mayBeDuplicate
                    ? CompletableFuture.failedFuture(NotLeadingException.meanwhile())
                    : CompletableFuture.completedFuture(STALE);
        }
        Name name = new Name(id.client(), id.number(), author);
        if (running.containsKey(name) || ended.contains(name) || fenced.contains(name)) {
            return CompletableFuture.failedFuture(NotLeadingException.meanwhile());
        }
        CompletableFuture<Commit> done = proposing.get();
        running.put(name, done);
        return done.whenComplete((_, _) -> end(name));
    }

    private boolean leadsInTermOf(WriteId id) {
        return writer.term().equals(OptionalLong.of(id.term()));
    }

    private void end(Name name) {
        running.remove(name);
        ended.add(name);
        if (ended.size() > ENDED_MAX) {
            ended.removeFirst();
        }
    }

    /// Returns the final outcome of a write: it waits for one that runs, and fences one that has
    /// not come. The lead must just have been confirmed.
    CompletableFuture<WriteOutcome> resolve(WriteId id, String author) {
        Name name = new Name(id.client(), id.number(), author);
        CompletableFuture<Commit> write = running.get(name);
        if (write != null) {
            return write.handle((_, _) -> true)
                    .thenCompose(_ -> writer.confirmLead())
                    .thenCompose(_ -> resolve(id, author));
        }
        boolean isFenced = leadsInTermOf(id) && !writer.isStalled() && fence(name);
        return CompletableFuture.completedFuture(slips.find(id, author, isFenced));
    }

    private boolean fence(Name name) {
        if (fenced.size() < FENCED_MAX) {
            fenced.add(name);
        }
        return fenced.contains(name);
    }

    /// Forgets the writes of earlier terms, which their ids now keep out.
    void beginTerm(long led) {
        if (led != term) {
            term = led;
            ended.clear();
            fenced.clear();
        }
    }
}
