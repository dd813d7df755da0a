package dev.longboat.engine.internal.revert;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Note;
import dev.longboat.api.Revert;
import dev.longboat.api.View;
import dev.longboat.engine.internal.base.MemoryBudget;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.lease.Lessor;
import dev.longboat.engine.internal.lsm.ChangeFeed;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.lsm.ReadState;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.engine.internal.lsm.Watcher;
import dev.longboat.engine.internal.read.Notes;
import dev.longboat.engine.internal.read.ReadPath;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.txn.KnownValues;
import dev.longboat.engine.internal.txn.NoteEvaluation;
import dev.longboat.engine.internal.txn.Reversal;
import dev.longboat.rows.Author;
import dev.longboat.rows.Draft;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Reach;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One attempt to bring keys back to an earlier revision. It works out what is to be done as a
/// [Draft], while others go on to write. The draft is committed only if none of the keys has
/// changed since.
///
/// Confined to one thread; the store-journal thread asks whether it is open and current. Lifetime:
/// until it is closed, it holds the table set that it reads. This keeps the segments with the old
/// values, and so does the memtable once the draft is applied.
public final class RevertAttempt implements AutoCloseable {
    /// What is to be brought back.
    ///
    /// @param keys ranges that hold the keys
    /// @param matters says of a stored key in them whether its change makes the attempt fail
    /// @param revision the revision at which the keys were what they are to become; 0 when the
    ///     past does not matter
    /// @param work has a [Reversal] go through the keys
    /// @param known what earlier attempts at the same plan have found out
    /// @param maySplit whether keys that do not fit are left for a further revision
    public record Plan(
            List<KeyRange> keys,
            Predicate<byte[]> matters,
            long revision,
            Work work,
            KnownValues known,
            boolean maySplit) {
        Plan(List<KeyRange> keys, Predicate<byte[]> matters, long revision, Work work) {
            this(List.copyOf(keys), matters, revision, work, new KnownValues(), true);
        }

        /// Returns a plan that takes one revision, or is refused.
        static Plan whole(List<KeyRange> keys, long revision, Work work) {
            return new Plan(List.copyOf(keys), _ -> true, revision, work, new KnownValues(), false);
        }

        /// Once an attempt has found where the batch ends, keys beyond that disturb none.
        public static Plan of(Revert revert) {
            AtomicReference<Optional<Key>> end = new AtomicReference<>(Optional.empty());
            Predicate<byte[]> isBeforeEnd = storedKey -> end.get()
                    .filter(key -> Arrays.compareUnsigned(storedKey, key.stored()) >= 0)
                    .isEmpty();
            return new Plan(revert.keys().without(revert.leftOut()), isBeforeEnd, revert.revision(), reversal -> {
                reversal.run(revert, end.get().map(revert.keys()::before).orElse(revert.keys()));
                end.get().ifPresent(reversal::endBefore);
                end.set(reversal.next());
            });
        }
    }

    /// Has a reversal go through some keys.
    @FunctionalInterface
    public interface Work {
        void run(Reversal reversal) throws IOException;
    }

    /// The parts of a store that a revert uses. Immutable.
    ///
    /// @param extentBytes the most bytes of a draft that go into the journal in one piece
    /// @param keepsNotes whether every node can keep notes
    public record Parts(ReadPath reads, Writer writer, Lessor lessor, int extentBytes, BooleanSupplier keepsNotes) {
        /// Returns a reversal that changes nothing.
        Reversal preview(ReadState read, long revision, Reversal.Sink sink) {
            Reversal.Setting setting = new Reversal.Setting(
                    reads.values(), new KnownValues(), Author.NOBODY, lessor.realMillis(), sink, () -> false);
            return new Reversal(read, revision, setting);
        }
    }

    /// A revision that has been committed, and the change to which it belongs.
    public record Committed(long change, long revision) {}

    private final Parts parts;
    private final Plan plan;
    private final Author author;
    private final List<Watcher> watchers;
    private final ReadState read;
    private final Draft draft;
    private final Reversal found;
    private final DraftLeases leases;

    /// Whether an entry may still commit the draft. The journal keeps this object, and not the
    /// attempt.
    private final AtomicBoolean isOpen = new AtomicBoolean(true);

    /// Works out what is to be done. If the author is new, the row with their name comes first.
    ///
    /// @param name that of the author; empty for nobody
    /// @param id the id of the draft
    /// @throws dev.longboat.api.InvalidRequestException when the rows do not fit into memory
    RevertAttempt(Parts parts, Plan plan, String name, long id, MemoryBudget memory) throws IOException {
        this.parts = parts;
        this.plan = plan;
        ChangeFeed feed = parts.reads().state().feed();
        this.watchers = Stream.concat(
                        plan.keys().stream().map(keys -> new Watcher(keys, plan.matters(), 0, () -> {})),
                        Stream.of(DraftSettlements.watcher(plan)))
                .toList();
        watchers.forEach(feed::register);
        ReadState read = null;
        boolean isDone = false;
        try {
            read = parts.reads().begin(View.at(plan.revision()));
            while (isBehind(read, feed, watchers)) {
                read.close();
                read = null;
                Thread.onSpinWait();
                read = parts.reads().begin(View.at(plan.revision()));
            }
            this.read = read;
            ValueReader values = parts.reads().values();
            DraftWriter writer = new DraftWriter(
                    values, parts.extentBytes(), Optional.of(memory).filter(_ -> !plan.maySplit()));
            this.author = author(parts, name);
            if (author.isNew()) {
                writer.add(author.storedKey(), 0, 0, author.row(Moment.NEVER));
            }
            this.leases = new DraftLeases(read, author);
            Reversal.Sink sink = leases.before(new DraftSettlements(read, values, writer::add).sink());
            BooleanSupplier isFull = () -> plan.maySplit() && writer.exceeds(memory);
            long realMillis = parts.lessor().realMillis();
            this.found = new Reversal(
                    read,
                    plan.revision(),
                    new Reversal.Setting(values, plan.known(), author, realMillis, sink, isFull));
            plan.work().run(found);
            this.draft = writer.finish(id);
            isDone = true;
        } finally {
            if (!isDone) {
                watchers.forEach(feed::unregister);
                if (read != null) {
                    read.close();
                }
            }
        }
    }

    /// Whether a watcher has been told of a change that the read misses. From the first read on
    /// that is not behind, the watchers are told of every change that it misses.
    private static boolean isBehind(ReadState read, ChangeFeed feed, List<Watcher> watchers) {
        boolean isBehind = false;
        for (Watcher watcher : watchers) {
            isBehind |= feed.read(watcher, read.revision() + 1);
        }
        return isBehind;
    }

    private static Author author(Parts parts, String name) {
        return parts.reads().state().authors().find(name, Map.of());
    }

    /// What is to be done.
    public Reversal found() {
        return found;
    }

    /// Returns the change that an earlier call with this purpose has left unfinished, if this
    /// attempt has met its keys and says the same; otherwise 0.
    long unfinished(Note note, NoteRow.Purpose purpose) throws IOException {
        Notes notes = new Notes(read.set(), read.reach(), read.revision());
        Optional<NoteRow> last = found.restoredBy() == 0 ? Optional.empty() : notes.lastOf(found.restoredBy());
        if (last.filter(it -> it.author() == author.number() && it.purpose().equals(purpose.unfinished(true)))
                .isEmpty()) {
            return 0;
        }
        NoteRow.Text text = new NoteRow.Text(note.message(), note.onBehalfOf());
        return notes.of(last.get().change())
                .filter(first -> !note.hasText() || first.text().equals(text))
                .map(NoteRow::revision)
                .orElse(0L);
    }

    /// Commits what is to be done, and waits until it is durable.
    ///
    /// @return empty when nothing was done, because one of the keys has changed
    public Optional<Committed> commit(Note note, NoteRow.Purpose purpose) {
        if (!isCurrent()) {
            return Optional.empty();
        }
        Caller caller = new Caller();
        List<CompletableFuture<Void>> chunks = new ArrayList<>();
        for (int number = 0; number < draft.chunks().size(); number++) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            parts.writer().propose(new Proposal.Chunk(draft, number, found.puts() > 0, isOpen::get, caller, done));
            chunks.add(done);
        }
        chunks.forEach(Threads::join);
        CompletableFuture<OptionalLong> done = new CompletableFuture<>();
        AtomicLong change = new AtomicLong();
        Proposal.Noting noting = (applied, at) -> {
            if (note.isEmpty() && purpose.equals(NoteRow.Purpose.NONE)) {
                return List.of();
            } else if (!parts.keepsNotes().getAsBoolean()) {
                NoteEvaluation.checkMayDrop(note);
                return List.of();
            }
            NoteEvaluation rows = new NoteEvaluation(applied, Map.of(), at.by(author.number()));
            change.set(rows.add(note, purpose, found.changedKeys()));
            return rows.effects();
        };
        parts.writer().propose(new Proposal.CommitDraft(draft, noting, this::isCurrent, caller, done));
        OptionalLong revision = parts.writer().await(done);
        revision.ifPresent(_ -> parts.lessor().endIfEmpty(leases.left()));
        return revision.stream()
                .mapToObj(made -> new Committed(change.get() == 0 ? made : change.get(), made))
                .findAny();
    }

    /// Whether none of the keys has changed since, the old versions can still be read, and the
    /// number of a new author is still free. If a trim or another retention hides old versions,
    /// other nodes might not have them any more.
    private boolean isCurrent() {
        for (Watcher watcher : watchers) {
            if (!parts.reads().state().feed().isQuiet(watcher)) {
                return false;
            }
        }
        Reach reach = parts.reads().state().reach();
        return (plan.revision() == 0 || reach.horizon() <= plan.revision())
                && forgotten(reach).equals(forgotten(read.reach()))
                && reach.versionsMax() == read.reach().versionsMax()
                && leases.areCurrent()
                && author(parts, author.name()).equals(author);
    }

    private List<Key> forgotten(Reach reach) {
        return reach.prefixHorizons().forgottenAt(KeyRange.all(), plan.revision());
    }

    @Override
    public void close() {
        isOpen.set(false);
        watchers.forEach(parts.reads().state().feed()::unregister);
        read.close();
    }
}
