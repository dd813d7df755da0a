package dev.longboat.engine.internal.core;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.Note;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.Transaction;
import dev.longboat.api.TrimSettings;
import dev.longboat.api.internal.Deleted;
import dev.longboat.api.internal.LeaseRights;
import dev.longboat.disk.Packer;
import dev.longboat.disk.Unpacker;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.TrimChange;
import dev.longboat.engine.internal.lsm.UploadedValue;
import dev.longboat.engine.internal.revert.LargeCommit;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.wire.ResultCodec;
import dev.longboat.engine.internal.wire.TransactionCodec;
import dev.longboat.rows.SettingsCodec;
import dev.longboat.rows.TrimState;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// Something that only the leader of several replicas can do. Each kind knows how it is carried
/// out, and how it and its result travel between nodes. `docs/formats/node.md` has the bytes.
/// Immutable.
///
/// @param <T> the result
public sealed interface Request<T> {
    /// The first byte of each kind. Lower numbers are those of a `Part`.
    byte TRANSACT = 16;

    byte TRIM = 17;
    byte CONFIGURE = 18;
    byte REVERT = 19;
    byte UNDO = 20;
    byte RENEW = 21;
    byte LIST_LEASES = 22;
    byte DELETE_ALL = 23;
    byte COMPACT = 26;
    byte CONFIGURE_TRIM = 27;
    byte ADVANCE = 30;
    byte COMMIT_LARGE = 32;
    byte TRANSACT_WITH_ID = 40;
    byte RESOLVE = 41;
    byte CONFIGURE_RULES = 48;
    byte TRIM_PREFIXES = 49;

    /// Stands with a list of prefixes before a revert or an undo that leaves them out.
    byte WITHOUT = 50;

    /// Stands with a note before a transaction, a revert or an undo, once all nodes keep notes.
    byte NOTED = 51;

    /// Writes the kind and the fields.
    void pack(Packer target);

    /// Writes the result.
    void pack(T result, Packer target);

    /// Reads the result at the node that has asked for it.
    T unpack(Unpacker source, OpenStore here);

    /// Reads what [#pack(Packer)] has written.
    ///
    /// @param uploads the large values that have gone ahead of it, by their ids
    static Request<?> of(Unpacker source, Map<Long, UploadedValue> uploads) {
        byte first = source.u8();
        Optional<Note> note = Optional.of(first)
                .filter(it -> it == NOTED)
                .map(_ -> new Note(source.text(), source.text(), source.u64()));
        byte second = note.isPresent() ? source.u8() : first;
        List<Key> leftOut = second == WITHOUT ? UndoRequests.keys(source) : List.of();
        byte kind = second == WITHOUT ? source.u8() : second;
        return switch (kind) {
            case TRANSACT, TRANSACT_WITH_ID -> {
                Transaction plain = TransactionCodec.unpack(source, uploads);
                yield new Transact(
                        note.map(plain::noting).orElse(plain),
                        kind == TRANSACT ? Optional.empty() : Optional.of(WriteId.unpack(source)));
            }
            case RESOLVE -> new Resolve(WriteId.unpack(source), source.text());
            case TRIM -> new Trim(source.u64());
            case CONFIGURE -> new Configure(SettingsCodec.decode(source.view()));
            case REVERT, UNDO -> UndoRequests.unpack(kind, source, leftOut, note);
            case DELETE_ALL -> new DeleteAll(TransactionCodec.range(source), source.text());
            case COMMIT_LARGE ->
                new CommitLarge(
                        new LargeCommit(
                                TransactionCodec.unpack(source, uploads).then(),
                                source.list(() -> TransactionCodec.range(source)),
                                source.u64()),
                        source.text());
            case RENEW -> new Renew(source.u64(), TransactionCodec.rights(source));
            case LIST_LEASES -> new ListLeases(source.u64(), source.u32());
            case ADVANCE -> new Advance(source.u64());
            case COMPACT -> new ChangeTrim(new TrimChange.Compact(source.u64()));
            case CONFIGURE_TRIM ->
                new ChangeTrim(
                        new TrimChange.Configure(TrimState.decode(source.view()).settings()));
            case CONFIGURE_RULES -> new ChangeTrim(new TrimChange.Rules(source.list(() -> unpackRule(source))));
            case TRIM_PREFIXES ->
                new ChangeTrim(new TrimChange.Horizons(
                        source.list(() -> Map.entry(unpackRule(source), source.u64())).stream()
                                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max))));
            default -> throw new IllegalArgumentException("a request of unknown kind " + kind);
        };
    }

    private static RetentionRule unpackRule(Unpacker source) {
        return new RetentionRule(Key.ofStored(source.bytes()), Duration.ofSeconds(source.u64()));
    }

    private static Packer packRule(RetentionRule rule, Packer target) {
        return target.put(rule.prefix().stored()).put(rule.age().toSeconds());
    }

    /// Writes what stands before a request with a note.
    static void pack(Note note, Packer target) {
        target.put(NOTED).put(note.message()).put(note.onBehalfOf()).put(note.change());
    }

    /// A request that takes its turn in a batch, and whose answer only says that it is done.
    sealed interface Batched extends Request<Void> {
        Proposal proposal(Caller caller, CompletableFuture<Void> done);

        @Override
        default void pack(Void result, Packer target) {}

        @Override
        @SuppressWarnings("NullAway") // Null is the only Void.
        default Void unpack(Unpacker source, OpenStore here) {
            return null;
        }
    }

    /// A request that waits for the store, and so needs a thread of its own.
    sealed interface Work<T> extends Request<T>
            permits Configure,
                    DeleteAll,
                    CommitLarge,
                    UndoRequests.RevertRange,
                    UndoRequests.UndoSet,
                    UndoRequests.UndoOne {
        T run(StoreCore store);
    }

    /// A request that is answered from memory, when the lead has been confirmed. It needs no
    /// thread, even if its answer must wait for a write.
    sealed interface FromMemory<T> extends Request<T> {
        CompletableFuture<T> answer(OpenStore store);
    }

    /// Commits a transaction.
    record Transact(Transaction transaction, Optional<WriteId> id) implements Request<Commit> {

        @Override
        public void pack(Packer target) {
            if (!transaction.note().isEmpty()) {
                Request.pack(transaction.note(), target);
            }
            TransactionCodec.pack(transaction, target.put(id.isPresent() ? TRANSACT_WITH_ID : TRANSACT));
            id.ifPresent(it -> it.pack(target));
        }

        @Override
        public void pack(Commit result, Packer target) {
            ResultCodec.pack(result, target);
        }

        @Override
        public Commit unpack(Unpacker source, OpenStore here) {
            return ResultCodec.commit(
                    source,
                    version -> transaction.keepsPrevious()
                            ? new NamedValue(here, version).kept()
                            : new NamedValue(here, version));
        }
    }

    /// Asks for the final outcome of an author's write.
    record Resolve(WriteId id, String author) implements FromMemory<WriteOutcome> {
        @Override
        public CompletableFuture<WriteOutcome> answer(OpenStore store) {
            return ((ReplicaWriter) store.writer()).errands().fence.resolve(id, author);
        }

        @Override
        public void pack(Packer target) {
            id.pack(target.put(RESOLVE)).put(author);
        }

        @Override
        public void pack(WriteOutcome result, Packer target) {
            target.put(result.kind()).put(result.commit());
        }

        @Override
        public WriteOutcome unpack(Unpacker source, OpenStore here) {
            return new WriteOutcome(source.oneOf(WriteOutcome.Kind.values()), source.view());
        }
    }

    /// Makes a revision the oldest readable one.
    record Trim(long revision) implements Batched {
        @Override
        public Proposal proposal(Caller caller, CompletableFuture<Void> done) {
            return new Proposal.Trim(revision, caller, 0, done);
        }

        @Override
        public void pack(Packer target) {
            target.put(TRIM).put(revision);
        }
    }

    /// Moves the revision ahead.
    record Advance(long revision) implements Batched {
        @Override
        public Proposal proposal(Caller caller, CompletableFuture<Void> done) {
            return new Proposal.Advance(revision, caller, 0, done);
        }

        @Override
        public void pack(Packer target) {
            target.put(ADVANCE).put(revision);
        }
    }

    /// Changes the trim state.
    record ChangeTrim(TrimChange change) implements Batched {
        @Override
        public Proposal proposal(Caller caller, CompletableFuture<Void> done) {
            return new Proposal.ChangeTrim(change, caller, 0, done);
        }

        @Override
        public void pack(Packer target) {
            switch (change) {
                case TrimChange.Compact(long revision) -> target.put(COMPACT).put(revision);
                case TrimChange.Rules(List<RetentionRule> rules) ->
                    target.put(CONFIGURE_RULES).put(rules, rule -> packRule(rule, target));
                case TrimChange.Horizons(Map<RetentionRule, Long> revisions) ->
                    target.put(TRIM_PREFIXES)
                            .put(
                                    List.copyOf(revisions.entrySet()),
                                    each -> packRule(each.getKey(), target)
                                            .put(each.getValue().longValue()));
                case TrimChange.Configure(TrimSettings settings) -> {
                    TrimState state = TrimState.NONE.with(settings, 0);
                    ByteBuffer bytes = ByteBuffer.allocate(state.bytes()).order(ByteOrder.LITTLE_ENDIAN);
                    state.encode(bytes);
                    target.put(CONFIGURE_TRIM).put(bytes.flip());
                }
            }
        }
    }

    /// Changes the settings of the store. The result is these settings.
    record Configure(StoreSettings settings) implements Work<StoreSettings> {
        @Override
        public StoreSettings run(StoreCore store) {
            store.parts().configure(settings);
            return settings;
        }

        @Override
        public void pack(Packer target) {
            ByteBuffer bytes = ByteBuffer.allocate(SettingsCodec.BYTES_MAX).order(ByteOrder.LITTLE_ENDIAN);
            SettingsCodec.encode(bytes, settings);
            target.put(CONFIGURE).put(bytes.flip());
        }

        @Override
        public void pack(StoreSettings result, Packer target) {}

        @Override
        public StoreSettings unpack(Unpacker source, OpenStore here) {
            return settings;
        }
    }

    /// Deletes the keys of a range by a draft.
    record DeleteAll(KeyRange keys, String author) implements Work<Deleted> {
        @Override
        public Deleted run(StoreCore store) {
            return store.reverts().deleteAll(keys, author);
        }

        @Override
        public void pack(Packer target) {
            TransactionCodec.pack(keys, target.put(DELETE_ALL)).put(author);
        }

        @Override
        public void pack(Deleted result, Packer target) {
            target.put(result.revision()).put(result.keys());
        }

        @Override
        public Deleted unpack(Unpacker source, OpenStore here) {
            return new Deleted(source.u64(), source.u64());
        }
    }

    /// Commits deletes and puts by a draft. The result is their revision.
    record CommitLarge(LargeCommit commit, String author) implements Work<Long> {
        @Override
        public Long run(StoreCore store) {
            return store.reverts().commit(commit, author);
        }

        @Override
        public void pack(Packer target) {
            TransactionCodec.pack(new Transaction(List.of(), commit.writes(), List.of()), target.put(COMMIT_LARGE));
            target.put(commit.read(), keys -> TransactionCodec.pack(keys, target))
                    .put(commit.seen())
                    .put(author);
        }

        @Override
        public void pack(Long result, Packer target) {
            target.put(result.longValue());
        }

        @Override
        public Long unpack(Unpacker source, OpenStore here) {
            return source.u64();
        }
    }

    /// Gives a lease its whole time again, if the caller may use it.
    record Renew(long lease, LeaseRights rights) implements FromMemory<Optional<Duration>> {
        @Override
        public CompletableFuture<Optional<Duration>> answer(OpenStore store) {
            return store.renew(lease, rights);
        }

        @Override
        public void pack(Packer target) {
            LeaseRights ofUse = new LeaseRights(rights.usesAll(), rights.holder(), rights.since(), List.of());
            TransactionCodec.pack(ofUse, target.put(RENEW).put(lease));
        }

        @Override
        public void pack(Optional<Duration> result, Packer target) {
            target.put(result.orElse(Duration.ZERO).toMillis());
        }

        @Override
        public Optional<Duration> unpack(Unpacker source, OpenStore here) {
            return Optional.of(Duration.ofMillis(source.u64())).filter(Duration::isPositive);
        }
    }

    /// Lists leases with the times that they have left.
    record ListLeases(long after, int limit) implements FromMemory<List<LeaseStatus>> {
        @Override
        public CompletableFuture<List<LeaseStatus>> answer(OpenStore store) {
            return CompletableFuture.completedFuture(store.leases(after, limit));
        }

        @Override
        public void pack(Packer target) {
            target.put(LIST_LEASES).put(after).put(limit);
        }

        @Override
        public void pack(List<LeaseStatus> result, Packer target) {
            target.put(
                    result,
                    status -> ResultCodec.pack(status.lease(), target)
                            .put(status.remaining().toMillis()));
        }

        @Override
        public List<LeaseStatus> unpack(Unpacker source, OpenStore here) {
            return source.list(() -> new LeaseStatus(ResultCodec.lease(source), Duration.ofMillis(source.u64())));
        }
    }
}
