package dev.longboat.engine.internal.commit;

import dev.longboat.api.Commit;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.read.Notes;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.Slip;
import dev.longboat.engine.internal.space.JobStep;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.engine.internal.txn.LeaseUpkeep;
import dev.longboat.journal.Pointer;
import dev.longboat.journal.Position;
import dev.longboat.rows.Draft;
import dev.longboat.rows.Effect;
import dev.longboat.rows.Moment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Something that is to be written to the journal, with the future of the caller that waits for it.
/// Immutable but for its future.
public sealed interface Proposal {
    CompletableFuture<?> done();

    default void fail(StoreException e) {
        done().completeExceptionally(e);
    }

    /// How much `WriteBudget` was taken for the proposal. It is given back when the proposal has
    /// been answered. 0 when the caller waits for the answer.
    default long bytes() {
        return 0;
    }

    /// The caller whose turn the proposal takes.
    Caller caller();

    /// A transaction to evaluate.
    ///
    /// @param slips makes its slips at a leader, when its entry has been made
    record Transact(
            Transaction transaction,
            Caller caller,
            long bytes,
            CompletableFuture<Commit> done,
            Optional<Function<Commit, List<Slip>>> slips)
            implements Proposal {
        /// A transaction of this node.
        public Transact(Transaction transaction, Caller caller, long bytes, CompletableFuture<Commit> done) {
            this(transaction, caller, bytes, done, Optional.empty());
        }
    }

    /// A revision that becomes the oldest readable one.
    record Trim(long revision, Caller caller, long bytes, CompletableFuture<Void> done) implements Proposal {}

    /// A change to leases that takes no revision. The future completes with what
    /// [LeaseUpkeep#run] has returned.
    record Upkeep(LeaseUpkeep.Task task, Caller caller, CompletableFuture<Boolean> done) implements Proposal {
        /// Proposes a task as the store's own work, and returns its future.
        public static CompletableFuture<Boolean> propose(LeaseUpkeep.Task task, Writer writer) {
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            writer.proposeOwn(new Upkeep(task, new Caller(), done));
            return done;
        }

        /// A task may be done twice, so one whose outcome is unknown counts as not done.
        @Override
        public void fail(StoreException e) {
            done.completeExceptionally(
                    e instanceof NotLeadingException lost && lost.perhapsDone() ? NotLeadingException.before() : e);
        }
    }

    /// A proposal that has a step of its own, so that a refused one has done nothing. [AdminStep]
    /// carries it out.
    sealed interface Admin extends Proposal {}

    /// New settings for the store.
    record Configure(StoreSettings settings, Caller caller, CompletableFuture<Void> done) implements Admin {
        public Configure(StoreSettings settings, CompletableFuture<Void> done) {
            this(settings, new Caller(), done);
        }
    }

    /// Moves the revision of the store ahead, unless it has come that far.
    record Advance(long revision, Caller caller, long bytes, CompletableFuture<Void> done) implements Admin {}

    /// A new compacted revision, or new settings for trimming.
    record ChangeTrim(TrimChange change, Caller caller, long bytes, CompletableFuture<Void> done) implements Admin {}

    /// Writes a mark to the journal which says that everything before it is durable. Recovery keeps
    /// no extent for which nothing vouches, so a table may refer to an extent only after such a
    /// mark.
    record SyncMark(Caller caller, CompletableFuture<Void> done) implements Admin {
        public SyncMark(CompletableFuture<Void> done) {
            this(new Caller(), done);
        }
    }

    /// Seals the memtable. Once this has been flushed, older segments can be collected. The future
    /// completes with the position before which everything has been applied.
    record Seal(Scope scope, Caller caller, CompletableFuture<Position> done) implements Admin {
        /// What is ended.
        public enum Scope {
            /// The memtable alone, which costs no room in the journal.
            MEMTABLE,
            /// The journal's segment too.
            SEGMENT,
            /// Both, and an open draft, which would hold the position back.
            DRAFT
        }

        public Seal(Scope scope, CompletableFuture<Position> done) {
            this(scope, new Caller(), done);
        }

        /// Returns a seal that no draft holds back.
        public static Seal endingDraft(CompletableFuture<Position> done) {
            return new Seal(Scope.DRAFT, done);
        }
    }

    /// Data that is staged in the journal. It does not count before an entry refers to it.
    sealed interface Staged extends Proposal {
        /// How many bytes it adds to the journal.
        int length();

        /// The reason why there is no room for it now; empty when there is.
        Optional<StoreException> refusal(SpaceGuard space);
    }

    /// A chunk of a draft.
    ///
    /// @param puts whether the draft has new values. One that only deletes needs less room
    /// @param isOpen whether the draft may still be committed
    record Chunk(
            Draft draft, int number, boolean puts, BooleanSupplier isOpen, Caller caller, CompletableFuture<Void> done)
            implements Staged {
        @Override
        public int length() {
            return draft.chunks().get(number).bytes();
        }

        @Override
        public Optional<StoreException> refusal(SpaceGuard space) {
            return puts ? space.refusal() : space.refusalOfDeletes(length());
        }
    }

    /// Has an entry commit a draft whose chunks are durable. The future completes with the
    /// revision; it is empty, and nothing is done, when the draft is outdated.
    ///
    /// @param isCurrent whether the draft still says what is to be done. Asked on the store-journal
    ///     thread when everything before the entry has been applied
    record CommitDraft(
            Draft draft, Noting noting, BooleanSupplier isCurrent, Caller caller, CompletableFuture<OptionalLong> done)
            implements Admin {
        /// Returns the effects that go with the draft. If there is no result, this has failed.
        Optional<List<Effect>> notes(AppliedState state, Moment at) {
            TableSet set = state.hold();
            try {
                return Optional.of(noting.effects(new Notes(set, state.reach(), state.revision()), at));
            } catch (StoreException | IOException e) {
                fail(e instanceof IOException read ? Failures.ofRead(read) : (StoreException) e);
                return Optional.empty();
            } finally {
                state.release(set);
            }
        }
    }

    /// Works out the notes of a draft when its revision is known.
    @FunctionalInterface
    interface Noting {
        List<Effect> effects(Notes applied, Moment at) throws IOException;
    }

    /// A piece of a large value to append to the journal.
    ///
    /// @param upload the id of the upload to which the piece belongs
    /// @param number its place in the value, from 0
    /// @param content the bytes, which must not be changed before the future completes
    /// @param moves whether the store has the bytes already and moves them to another segment. Such
    ///     pieces are accepted even when new values are refused
    record Extent(
            long upload,
            int number,
            ByteBuffer content,
            boolean moves,
            JobStep step,
            Caller caller,
            long bytes,
            CompletableFuture<Pointer> done)
            implements Staged {
        /// Returns a piece that the store moves and waits for.
        public static Extent moving(long move, int number, ByteBuffer content, CompletableFuture<Pointer> done) {
            return new Extent(move, number, content, true, JobStep.NONE, new Caller(), 0, done);
        }

        /// Returns the content where it can be read without fail. Memory outside the heap may
        /// belong to another thread, have been freed, or map a file that has become shorter.
        ///
        /// @throws InvalidRequestException when it cannot be read
        ByteBuffer onHeap() {
            if (!content.isDirect()) {
                return content;
            }
            try {
                return ByteBuffer.allocate(length()).put(content.duplicate()).flip();
            } catch (WrongThreadException | IllegalStateException | InternalError e) {
                throw new InvalidRequestException(
                        InvalidRequestException.Reason.UPLOAD_CLOSED,
                        "the store's thread cannot read the buffer of a piece: " + e.getMessage());
            }
        }

        @Override
        public int length() {
            return content.remaining();
        }

        @Override
        public Optional<StoreException> refusal(SpaceGuard space) {
            return moves ? Optional.empty() : space.admit(this::step, length());
        }
    }
}
