package dev.longboat.engine.internal.core;

import dev.longboat.api.Key;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.Note;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.internal.Batch;
import dev.longboat.api.internal.ChangeChain;
import dev.longboat.disk.Packer;
import dev.longboat.disk.Unpacker;
import dev.longboat.engine.internal.wire.TransactionCodec;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The [Request]s that take changes back. Without a start they have the form of release 1.5.0,
/// whose results lack the change and the reasons. Immutable; holds no state.
final class UndoRequests {
    private UndoRequests() {}

    /// Reads a revert or an undo, behind the prefixes that it leaves out.
    static Request<?> unpack(byte kind, Unpacker source, List<Key> leftOut, Optional<Note> note) {
        if (kind == Request.REVERT) {
            Revert revert =
                    new Revert(TransactionCodec.range(source), source.u64(), source.flag(), source.u64(), leftOut);
            return new RevertRange(revert, source.text(), note.map(it -> new Batch.Start(it, source.flag())));
        }
        long revision = source.u64();
        String author = source.text();
        if (revision != 0) {
            return new UndoOne(revision, author);
        }
        Revisions revisions = new Revisions(source.list(() -> new Revisions.Span(source.u64(), source.u64())));
        Undo undo = new Undo(revisions, TransactionCodec.range(source), leftOut, note.isPresent() && source.flag());
        return new UndoSet(undo, author, note.map(it -> new Batch.Start(it, source.flag())));
    }

    private static Packer begin(byte kind, List<Key> leftOut, Optional<Batch.Start> start, Packer target) {
        start.ifPresent(it -> Request.pack(it.note(), target));
        if (!leftOut.isEmpty()) {
            pack(leftOut, target.put(Request.WITHOUT));
        }
        return target.put(kind);
    }

    private static void pack(List<Key> keys, Packer target) {
        target.put(keys, key -> target.put(key.stored()));
    }

    static List<Key> keys(Unpacker source) {
        return source.list(() -> Key.ofStored(source.bytes()));
    }

    private static void pack(LeftAlone left, boolean hasReasons, Packer target) {
        if (hasReasons) {
            target.put(left.changed()).put(left.lost()).put(left.leased()).put(left.expired());
            target.put(left.named(), key -> {
                target.put(key.key().stored()).put(key.reason());
                target.put(key.revision()).put(key.author());
            });
        } else {
            pack(left.keys(), target.put(left.total()));
        }
    }

    private static LeftAlone left(Unpacker source, boolean hasReasons) {
        if (!hasReasons) {
            return LeftAlone.unexplained(source.u64(), keys(source));
        }
        Supplier<LeftKey> key = () -> new LeftKey(
                Key.ofStored(source.bytes()), source.oneOf(LeftKey.Reason.values()), source.u64(), source.text());
        return new LeftAlone(source.u64(), source.u64(), source.u64(), source.u64(), source.list(key));
    }

    private static void pack(Undone undone, boolean hasReasons, Packer target) {
        pack(
                undone.leftAlone(),
                hasReasons,
                target.put(undone.revision()).put(undone.keys()).put(undone.unchanged()));
    }

    /// Brings the first keys of a range back to what they were; without a start, all of them.
    record RevertRange(Revert revert, String author, Optional<Batch.Start> start)
            implements Request.Work<Batch<Reverted>> {
        @Override
        public Batch<Reverted> run(StoreCore store) {
            if (start.isPresent()) {
                return store.reverts().revert(revert, author, start.get());
            }
            Reverted all = new ChangeChain(Note.NONE)
                    .revert(revert, (rest, next) -> store.reverts().revert(rest, author, next), _ -> {});
            return new Batch<>(all, all.change(), Optional.empty());
        }

        @Override
        public void pack(Packer target) {
            TransactionCodec.pack(revert.keys(), begin(REVERT, revert.leftOut(), start, target))
                    .put(revert.revision())
                    .put(revert.keepsNewer())
                    .put(revert.unchangedSince())
                    .put(author);
            start.ifPresent(it -> target.put(it.isChecked()));
        }

        @Override
        public void pack(Batch<Reverted> result, Packer target) {
            start.ifPresent(_ -> UndoRequests.pack(result.next().stream().toList(), target.put(result.change())));
            Reverted done = result.done();
            target.put(done.revision()).put(done.created()).put(done.changed()).put(done.deleted());
            UndoRequests.pack(done.leftAlone(), start.isPresent(), target.put(done.unchanged()));
        }

        @Override
        public Batch<Reverted> unpack(Unpacker source, OpenStore here) {
            long told = start.isPresent() ? source.u64() : 0;
            Optional<Key> next = start.flatMap(_ -> keys(source).stream().findFirst());
            long revision = source.u64();
            long change = told == 0 ? revision : told;
            Reverted done = new Reverted(
                    revision == 0 ? 0 : change,
                    revision,
                    source.u64(),
                    source.u64(),
                    source.u64(),
                    source.u64(),
                    left(source, start.isPresent()));
            return new Batch<>(done, change, next);
        }
    }

    /// Takes changes back, for as many keys as fit. It begins like an [UndoOne] of revision 0.
    record UndoSet(Undo undo, String author, Optional<Batch.Start> start) implements Request.Work<Batch<Undone>> {
        @Override
        public Batch<Undone> run(StoreCore store) {
            return store.reverts().undoer().batch(undo, author, start.orElse(Batch.Start.PLAIN));
        }

        @Override
        public void pack(Packer target) {
            begin(UNDO, undo.leftOut(), start, target).put(0L).put(author);
            target.put(
                    undo.revisions().spans(), span -> target.put(span.first()).put(span.last()));
            TransactionCodec.pack(undo.keys(), target);
            start.ifPresent(it -> target.put(undo.skipsConflicts()).put(it.isChecked()));
        }

        @Override
        public void pack(Batch<Undone> result, Packer target) {
            start.ifPresent(_ -> target.put(result.change()));
            UndoRequests.pack(result.done(), start.isPresent(), target);
            UndoRequests.pack(result.next().stream().toList(), target);
        }

        @Override
        public Batch<Undone> unpack(Unpacker source, OpenStore here) {
            long told = start.isPresent() ? source.u64() : 0;
            long revision = source.u64();
            long change = told == 0 ? revision : told;
            Undone done = new Undone(
                    revision == 0 ? 0 : change, revision, source.u64(), source.u64(), left(source, start.isPresent()));
            return new Batch<>(done, change, keys(source).stream().findFirst());
        }
    }

    /// Takes one change back whole. Only a node of release 1.5.0 sends it.
    record UndoOne(long revision, String author) implements Request.Work<Undone> {
        @Override
        public Undone run(StoreCore store) {
            return new ChangeChain(Note.NONE)
                    .undo(
                            Undo.of(revision),
                            (rest, next) -> store.reverts().undoer().batch(rest, author, next),
                            _ -> {});
        }

        @Override
        public void pack(Packer target) {
            target.put(UNDO).put(revision).put(author);
        }

        @Override
        public void pack(Undone result, Packer target) {
            UndoRequests.pack(result, false, target);
        }

        @Override
        public Undone unpack(Unpacker source, OpenStore here) {
            long made = source.u64();
            return new Undone(made, made, source.u64(), source.u64(), left(source, false));
        }
    }
}
