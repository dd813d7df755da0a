package dev.longboat.grpc.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.CompressionException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Note;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.Reverted;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.UndoPreview;
import dev.longboat.api.Undone;
import dev.longboat.api.internal.Batch;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.OneByOne;
import dev.longboat.calls.PageBudget;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.proto.v1.KeyValue;
import dev.longboat.proto.v1.LeftAlone;
import dev.longboat.proto.v1.RevertItem;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.RevertResponse;
import dev.longboat.proto.v1.UndoBatchRequest;
import dev.longboat.proto.v1.UndoBatchResponse;
import dev.longboat.proto.v1.UndoRequest;
import dev.longboat.proto.v1.UndoResponse;
import dev.longboat.survey.Previews;
import java.time.Instant;
import java.util.List;

/// Carries out Revert and Undo. Both may look at any number of keys, so they run one after the
/// other. What a revert would do is found out beside them, so that nobody who may only read holds
/// them up. Safe for concurrent use.
final class RevertOperations {
    private static final int ITEMS_MAX = 1000;
    private static final int SKIPPED_MAX = 100;
    private static final int VALUE_BYTES_MAX = 8 << 10;

    private final ReaderPool turns;
    private final ReaderPool looks;

    /// @param looks for work that takes long and changes nothing
    RevertOperations(CallResources resources, ReaderPool looks) {
        this.turns = OneByOne.pool(resources.readers());
        this.looks = looks;
    }

    void revert(RevertRequest request, Responder responder) {
        if (request.getDryRun()) {
            looks.read(responder, () -> foresee(request, responder));
        } else {
            turns.write(responder, () -> carryOut(request, responder));
        }
    }

    private static void foresee(RevertRequest request, Responder responder) {
        int limit = (int) Math.min(Numbers.notNegative("items_limit", request.getItemsLimit()), ITEMS_MAX);
        Revert revert = wish(request, responder.store());
        RevertPreview preview = Previews.ofRevert(responder.store(), revert, limit);
        RevertResponse.Builder response = response(preview.counts(), revert);
        responder.answer(Reply.of(response.addAllItems(fitting(preview.items(), response.build()))));
    }

    /// Returns as many items as fit into a response beside what it has.
    private static List<RevertItem> fitting(List<RevertPreview.Item> items, MessageLite response) {
        PageBudget budget = new PageBudget(response.getSerializedSize());
        return items.stream()
                .map(RevertOperations::message)
                .takeWhile(budget::tryAdd)
                .toList();
    }

    private static void carryOut(RevertRequest request, Responder responder) {
        Revert revert = wish(request, responder.store());
        Note note = LogOperations.note(request.getNote());
        RevertResponse.Builder response;
        if (request.getInBatches()) {
            Batch<Reverted> batch =
                    responder.store().undos().batch(revert, new Batch.Start(note, request.getContinues()));
            response = response(batch.done(), revert).setChange(batch.change());
            batch.next().ifPresent(next -> response.setNext(Keys.bytes(next)));
        } else {
            response = response(responder.store().noting(note).revert(revert), revert);
        }
        Writing.tell(responder, () -> responder.done(Reply.of(response)));
    }

    /// Returns the prefixes that a request leaves out.
    static List<Key> skipped(List<ByteString> prefixes) {
        if (prefixes.size() > SKIPPED_MAX) {
            throw Numbers.outOfRange(
                    "skip_prefixes", prefixes.size(), "at most " + SKIPPED_MAX + " prefixes can be left out");
        }
        return prefixes.stream().map(Keys::of).toList();
    }

    private static Revert wish(RevertRequest request, GuardedStore store) {
        KeyRange keys = keys(request);
        long unchangedSince = Numbers.notNegative("unchanged_since", request.getUnchangedSince());
        return new Revert(
                keys,
                revision(request, store),
                request.getKeepNewer(),
                unchangedSince,
                skipped(request.getSkipPrefixesList()));
    }

    private static KeyRange keys(RevertRequest request) {
        KeyRange selected = switch (request.getSelectorCase()) {
            case KEY -> Keys.only(request.getKey());
            case PREFIX -> Keys.prefix(request.getPrefix());
            case RANGE -> Keys.range(request.getRange());
            case SELECTOR_NOT_SET -> null;
        };
        return ChangedKeys.of(selected, request.getAll(), request.getDryRun());
    }

    private static long revision(RevertRequest request, GuardedStore store) {
        long revision = switch (request.getMomentCase()) {
            case REVISION -> request.getRevision();
            case TIME_MS ->
                store.findRevision(Instant.ofEpochMilli(Numbers.notNegative("time_ms", request.getTimeMs())))
                        .exactRevision();
            case MOMENT_NOT_SET -> 0;
        };
        return fromOne("a revert goes back to a time, or to a revision from 1, not to ", revision);
    }

    /// Returns the revision of a request.
    ///
    /// @param rule what is said before the revision when there is none of this number
    private static long fromOne(String rule, long revision) {
        if (revision < 1) {
            throw Numbers.outOfRange("revision", revision, rule + revision);
        }
        return revision;
    }

    private static RevertResponse.Builder response(Reverted reverted, Revert revert) {
        RevertResponse.Builder response = RevertResponse.newBuilder()
                .setRevision(reverted.revision())
                .setToRevision(revert.revision())
                .setCreated(reverted.created())
                .setChanged(reverted.changed())
                .setDeleted(reverted.deleted())
                .setUnchanged(reverted.unchanged())
                .setUnknown(reverted.unknown())
                .addAllUnknownKeys(Keys.bytes(reverted.unknownKeys()))
                .setChange(reverted.change());
        return reverted.unknown() == 0 ? response : response.setLeftAlone(message(reverted.leftAlone()));
    }

    private static LeftAlone message(dev.longboat.api.LeftAlone left) {
        LeftAlone.Builder wire = LeftAlone.newBuilder()
                .setChanged(left.changed())
                .setLost(left.lost())
                .setLeased(left.leased())
                .setExpired(left.expired());
        left.named()
                .forEach(key -> wire.addNamedBuilder()
                        .setKey(Keys.bytes(key.key()))
                        .setReason(LeftAlone.Reason.valueOf(key.reason().name()))
                        .setRevision(key.revision())
                        .setAuthor(key.author()));
        return wire.build();
    }

    private static RevertItem message(RevertPreview.Item item) {
        RevertItem.Builder message = RevertItem.newBuilder();
        item.now().ifPresent(pair -> message.setNow(message(pair)));
        item.after().ifPresent(pair -> message.setAfter(message(pair)));
        return message.build();
    }

    /// Returns a version with its value. A value that is long or cannot be read is left out, so
    /// that it does not hide the other changes.
    static KeyValue message(dev.longboat.api.KeyValue pair) {
        KeyValue.Builder message = KeyValue.newBuilder().setVersion(Replies.version(pair.version()));
        if (pair.value().size() > VALUE_BYTES_MAX) {
            return message.setValueOmitted(true).build();
        }
        try {
            byte[] value = pair.value().bytes();
            return message.setValue(UnsafeByteOperations.unsafeWrap(value)).build();
        } catch (CorruptionException | CompressionException | RevisionException _) {
            return message.setValueOmitted(true).build();
        }
    }

    void undo(UndoRequest request, Responder responder) {
        turns.write(responder, () -> {
            long revision = fromOne("an undo takes back a revision from 1, not ", request.getRevision());
            Undo undo = request.getSkipConflicts() ? Undo.of(revision).skippingConflicts() : Undo.of(revision);
            GuardedStore store = responder.store().noting(LogOperations.note(request.getNote()));
            Undone undone = store.undos().run(undo);
            Writing.tell(responder, () -> responder.done(Reply.of(undoResponse(undone))));
        });
    }

    void undoBatch(UndoBatchRequest request, Responder responder) {
        if (request.getDryRun()) {
            looks.read(responder, () -> foreseeUndo(request, responder));
            return;
        }
        turns.write(responder, () -> {
            Batch.Start start = new Batch.Start(LogOperations.note(request.getNote()), request.getContinues());
            Batch<Undone> batch = responder.store().undos().batch(undoOf(request), start);
            UndoBatchResponse.Builder response = UndoBatchResponse.newBuilder()
                    .setUndone(undoResponse(batch.done()).setChange(batch.change()));
            batch.next().ifPresent(next -> response.setNext(Keys.bytes(next)));
            Writing.tell(responder, () -> responder.done(Reply.of(response)));
        });
    }

    private static void foreseeUndo(UndoBatchRequest request, Responder responder) {
        int limit = (int) Math.min(Numbers.notNegative("items_limit", request.getItemsLimit()), ITEMS_MAX);
        UndoPreview preview = Previews.ofUndo(responder.store(), undoOf(request), limit);
        UndoBatchResponse.Builder response = UndoBatchResponse.newBuilder().setUndone(undoResponse(preview.counts()));
        responder.answer(Reply.of(response.addAllItems(fitting(preview.items(), response.build()))));
    }

    private static Undo undoOf(UndoBatchRequest request) {
        List<Revisions.Span> spans = request.getRevisionsList().stream()
                .map(span -> new Revisions.Span(span.getFirst(), span.getLast()))
                .toList();
        return new Undo(
                new Revisions(spans),
                Keys.range(request.getRange()),
                skipped(request.getSkipPrefixesList()),
                request.getSkipConflicts());
    }

    private static UndoResponse.Builder undoResponse(Undone undone) {
        UndoResponse.Builder response = UndoResponse.newBuilder()
                .setRevision(undone.revision())
                .setKeys(undone.keys())
                .setUnchanged(undone.unchanged())
                .setLeft(undone.left())
                .addAllLeftKeys(Keys.bytes(undone.leftKeys()))
                .setChange(undone.change());
        return undone.left() == 0 ? response : response.setLeftAlone(message(undone.leftAlone()));
    }
}
