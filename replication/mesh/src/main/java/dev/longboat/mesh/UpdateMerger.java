package dev.longboat.mesh;

import dev.longboat.api.Commit;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Sequence;
import dev.longboat.engine.Store;
import dev.longboat.engine.Upload;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.rows.UpdateTags;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Merges the updates of another site into the store. Those of one revision become one transaction,
/// as far as [#joins] allows. The peer state's [PeerCheckpoint#received] is durable no later than
/// the first of them, and its watermark no earlier than the last (ME4). Confined to the thread
/// `mesh`. Lifetime: may hold the upload of a long value.
final class UpdateMerger implements AutoCloseable {
    private static final int UPDATES_TOGETHER_MAX = 1000;
    private static final int UNDER_WAY_MAX = 1024;

    private final MeshContext context;
    private final Store store;
    private final PeerState peerState;
    private final Predicate<Key> isShared;
    private final Admission admission;

    /// The uploads that have not been committed. The last may still lack parts.
    private final Deque<Upload> uploads = new ArrayDeque<>();

    /// How many bytes the unfinished upload has; 0 if there is none.
    private long offset;

    UpdateMerger(MeshContext context, PeerState peerState) {
        this.context = context;
        this.store = context.site().store();
        this.peerState = peerState;
        this.admission = new Admission(context.site(), peerState);
        this.isShared = context.share().keys();
    }

    /// How many bytes have come of a value that is not complete.
    long unfinishedBytes() {
        return offset;
    }

    /// Whether a value that is not complete keeps room while the store is full.
    boolean keepsNeededRoom() {
        return offset != 0 && uploads.getLast().refusal().isPresent();
    }

    /// Merges parts, and waits until they are durable.
    ///
    /// @param at a watermark at which the other site held them
    /// @param watermark the one that this site has afterwards
    /// @throws ResourceExhaustedException at once when the writes of the store are known to wait
    void merge(Watermark at, List<UpdatePart> parts, Optional<Watermark> watermark) {
        if (!parts.isEmpty() && writesWait()) {
            throw new ResourceExhaustedException(
                    ResourceExhaustedException.Reason.OVERLOADED,
                    "the writes of this site wait, because a disk is slow or too few nodes of a cluster have disk space");
        }
        peerState.receive(at);
        if (context.isQuarantined()) {
            parts.stream().filter(part -> part.offset() == 0).forEach(this::mend);
        }
        List<Transaction> transactions = transactions(admission.admitted(parts));
        try {
            commitQuickly(transactions, watermark);
        } catch (StoreException | CompletionException _) { // Perhaps it was only too much at once.
            Consumer<Transaction> commit = savePeerStatesFirst();
            transactions.forEach(transaction -> commitPatiently(transaction, commit));
        }
        watermark.ifPresent(it -> peerState.advance(it, context.millis()));
        while (uploads.size() > (offset == 0 ? 0 : 1)) {
            uploads.removeFirst().close();
        }
    }

    /// A confined site is believed about the keys that it may read. It can change no value so.
    private void mend(UpdatePart part) {
        Update update = part.update();
        if (isShared.test(update.key())
                && peerState.grants().stream().allMatch(it -> it.read().contains(update.key()))) {
            context.site().mend(update, part.bytes());
        }
    }

    /// A refusal of the peer states says nothing about the merge: a full store takes them with a
    /// removal.
    private boolean writesWait() {
        try {
            return !context.peerStates().trySave();
        } catch (StoreException _) {
            return false;
        }
    }

    /// The first and the last transaction carry the peer states, which so need no sync of their
    /// own. Those between them share their syncs.
    private void commitQuickly(List<Transaction> transactions, Optional<Watermark> watermark) {
        if (transactions.size() > 1) {
            context.peerStates().saveWith(transactions.getFirst(), Map.of());
            commitInOrder(transactions.subList(1, transactions.size() - 1));
        }
        if (!transactions.isEmpty()) {
            Map<PeerState, Watermark> reached =
                    watermark.map(it -> Map.of(peerState, it)).orElse(Map.of());
            context.peerStates().saveWith(transactions.getLast(), reached);
        }
    }

    private void commitInOrder(List<Transaction> transactions) {
        Sequence sequence = store.sequence();
        Deque<CompletableFuture<Commit>> underWay = new ArrayDeque<>();
        for (Transaction transaction : transactions) {
            if (underWay.size() == UNDER_WAY_MAX) {
                underWay.removeFirst().join();
            }
            underWay.addLast(sequence.commit(transaction));
        }
        underWay.forEach(CompletableFuture::join);
    }

    /// Saves the peer states alone, so that they make no transaction too long, and returns how to
    /// commit then. A full store takes them only together with a removal.
    private Consumer<Transaction> savePeerStatesFirst() {
        try {
            context.peerStates().save();
            return store::commit;
        } catch (ResourceExhaustedException _) {
            return transaction -> context.peerStates().saveWith(transaction, Map.of());
        }
    }

    /// Only a transaction that is itself too much for this store, or meets damage, is taken apart.
    private void commitPatiently(Transaction transaction, Consumer<Transaction> commit) {
        try {
            commit.accept(transaction);
        } catch (InvalidRequestException | CorruptionException _) {
            for (Operation merge : transaction.then()) {
                commitAlone((Operation.Merge) merge, transaction.author(), commit);
            }
        }
    }

    /// The update need not wait for an ordinal, as those before it have been merged or passed by.
    private void commitAlone(Operation.Merge merge, String author, Consumer<Transaction> commit) {
        try {
            commit.accept(Transaction.of(new Operation.Merge(merge.update(), merge.value(), 0))
                    .by(author));
        } catch (CorruptionException e) {
            context.site().passBy(e);
            peerState.passedBy(context.millis());
        }
    }

    /// Each update names the ordinal of the one before it with the same key. So if a transaction is
    /// refused, those behind it do not overtake it.
    private List<Transaction> transactions(List<UpdatePart> parts) {
        List<Transaction> transactions = new ArrayList<>();
        Map<Key, Long> ordinals = new HashMap<>();
        Map<Key, Operation> together = new LinkedHashMap<>();
        UpdatePart first = null;
        for (UpdatePart part : parts) {
            Key key = part.update().key();
            Optional<NewValue> value = isShared.test(key) ? valueOf(part) : Optional.empty();
            if (value.isEmpty()) {
                continue;
            }
            if (first != null && !joins(part, first, together)) {
                transactions.add(transaction(first, together));
            }
            first = first == null || together.isEmpty() || isRemoval(first.update()) ? part : first;
            together.put(key, new Operation.Merge(part.update(), value.get(), ordinals.getOrDefault(key, 0L)));
            if (!UpdateTags.isNote(part.update())) {
                ordinals.put(key, part.update().rank().ordinal());
            }
        }
        if (first != null) {
            transactions.add(transaction(first, together));
        }
        return transactions;
    }

    /// Puts and deletes have the site and the epoch of their ranks from the author of their
    /// transaction. Removals keep their ranks themselves, so they can join any.
    ///
    /// @param first the first put or delete that has been gathered, or else a removal
    private static boolean joins(UpdatePart part, UpdatePart first, Map<Key, Operation> together) {
        Update one = part.update();
        Update other = first.update();
        boolean isOfSameEpoch = one.rank().epoch() == other.rank().epoch()
                && one.rank().site().equals(other.rank().site());
        return part.revision() == first.revision()
                && (isOfSameEpoch || isRemoval(one) || isRemoval(other))
                && UpdateTags.author(one).equals(UpdateTags.author(other))
                && !together.containsKey(one.key())
                && together.size() < UPDATES_TOGETHER_MAX;
    }

    private static boolean isRemoval(Update update) {
        return update.kind() == Update.Kind.ERASE || update.kind() == Update.Kind.TRIM;
    }

    /// Takes out the operations that have been gathered.
    private Transaction transaction(UpdatePart first, Map<Key, Operation> together) {
        Transaction transaction = Transaction.of(together.values().toArray(Operation[]::new));
        together.clear();
        return transaction.by(SiteStore.authorOf(first.update(), peerState.name()));
    }

    /// @return empty while parts of the value are missing
    private Optional<NewValue> valueOf(UpdatePart part) {
        if (part.offset() == 0 && offset != 0) { // The rest of the last value is damaged.
            uploads.removeLast().close();
            offset = 0;
        }
        if (part.offset() != offset) {
            throw new IllegalArgumentException(peerState.name() + " has sent the parts of a value out of order");
        }
        if (part.isWhole()) {
            return Optional.of(NewValue.of(part.bytes()));
        }
        if (offset == 0) {
            uploads.addLast(store.upload());
        }
        uploads.getLast().append(ByteBuffer.wrap(part.bytes())).join();
        offset = part.isLastPart() ? 0 : offset + part.bytes().length;
        return part.isLastPart() ? Optional.of(uploads.getLast().finish().join()) : Optional.empty();
    }

    @Override
    public void close() {
        uploads.forEach(Upload::close);
    }
}
