package dev.longboat.grpc.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.Activity;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.PageBudget;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.proto.v1.Folder;
import dev.longboat.proto.v1.FolderEntry;
import dev.longboat.proto.v1.FoldersRequest;
import dev.longboat.proto.v1.FoldersResponse;
import dev.longboat.proto.v1.LargeChange;
import dev.longboat.proto.v1.LargeChangesRequest;
import dev.longboat.proto.v1.LargeChangesResponse;
import dev.longboat.proto.v1.Tally;
import dev.longboat.proto.v1.TimelineRequest;
import dev.longboat.proto.v1.TimelineResponse;
import dev.longboat.survey.Child;
import dev.longboat.survey.Page;
import dev.longboat.survey.Since;
import dev.longboat.survey.Survey;
import dev.longboat.survey.Timeline;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Carries out Folders on the reader pool, and Timeline and LargeChanges one after the other,
/// because they may read many rows. Safe for concurrent use.
final class SurveyOperations {
    private static final int PARTS_USUAL = 100;
    private static final int CHANGES_USUAL = 100;
    private static final int PAGE_MAX = 1000;
    private static final long NEXT_BYTES_MAX = PageBudget.fieldBytes(Key.BYTES_MAX);

    private final ReaderPool readers;
    private final ReaderPool turns;

    /// @param turns for work that takes long and changes nothing
    SurveyOperations(CallResources resources, ReaderPool turns) {
        this.readers = resources.readers();
        this.turns = turns;
    }

    private static void read(ReaderPool readers, Responder responder, Supplier<MessageLite> answer) {
        readers.read(responder, () -> responder.answer(Reply.of(answer.get())));
    }

    void timeline(TimelineRequest request, Responder responder) {
        read(turns, responder, () -> activity(request, new Timeline(responder.store())));
    }

    private static TimelineResponse activity(TimelineRequest request, Timeline timeline) {
        KeyRange keys = switch (request.getSelectorCase()) {
            case KEY -> KeyRange.only(Keys.of(request.getKey()));
            case PREFIX -> Keys.prefix(request.getPrefix());
            case RANGE -> Keys.range(request.getRange());
            case SELECTOR_NOT_SET -> KeyRange.all();
        };
        int parts = request.getParts() == 0 ? PARTS_USUAL : request.getParts();
        Activity activity = timeline.activity(keys, request.getFromMs(), request.getToMs(), parts);
        TimelineResponse.Builder response = TimelineResponse.newBuilder().setEstimated(!activity.isExact());
        activity.parts()
                .forEach(part -> response.addParts(
                        TimelineResponse.Part.newBuilder().setPuts(part.puts()).setDeletes(part.deletes())));
        return response.addAllLarge(messages(activity.large())).build();
    }

    void largeChanges(LargeChangesRequest request, Responder responder) {
        int limit = Numbers.limit(request.getLimit(), CHANGES_USUAL, PAGE_MAX);
        read(
                turns,
                responder,
                () -> LargeChangesResponse.newBuilder()
                        .addAllChanges(messages(new Timeline(responder.store()).largest(limit)))
                        .build());
    }

    private static List<LargeChange> messages(List<dev.longboat.api.internal.LargeChange> changes) {
        return changes.stream().map(SurveyOperations::message).toList();
    }

    private static LargeChange message(dev.longboat.api.internal.LargeChange change) {
        return LargeChange.newBuilder()
                .setRevision(change.revision())
                .setStampMs(change.stampMs())
                .setAuthor(change.author())
                .setPrefix(ByteString.copyFrom(change.keys().first()))
                .setPuts(change.puts())
                .setDeletes(change.deletes())
                .build();
    }

    void folders(FoldersRequest request, Responder responder) {
        read(readers, responder, () -> page(request, responder.store()));
    }

    private static FoldersResponse page(FoldersRequest request, GuardedStore store) {
        byte[] prefix = request.getPrefix().toByteArray();
        Optional<Key> from = request.getFrom().isEmpty() ? Optional.empty() : Optional.of(Keys.of(request.getFrom()));
        int limit = Numbers.limit(request.getLimit(), PAGE_MAX, PAGE_MAX);
        long revision = Numbers.notNegative("revision", request.getRevision());
        List<Key> skipped = RevertOperations.skipped(request.getSkipPrefixesList());
        try (Survey survey = Survey.of(store, revision)) {
            survey.requireKept(prefix, skipped);
            Page<Child> page = survey.children(prefix, from, request.getDeleted(), limit);
            FoldersResponse.Builder response =
                    FoldersResponse.newBuilder().setRevision(survey.revision()).setHolds(message(survey.tally(prefix)));
            PageBudget budget = new PageBudget(response.build().getSerializedSize() + NEXT_BYTES_MAX);
            page.next().ifPresent(next -> response.setNext(ByteString.copyFrom(next.bytes())));
            for (Child child : page.rows()) {
                FolderEntry entry = entry(child);
                if (!budget.tryAdd(entry)) {
                    response.setNext(ByteString.copyFrom(key(child).bytes()));
                    break;
                }
                response.addEntries(entry);
            }
            return response.build();
        }
    }

    /// Returns the key at which a page begins that has this child first.
    private static Key key(Child child) {
        return switch (child) {
            case Child.Folder folder -> folder.prefix();
            case Child.Leaf leaf -> leaf.event().key();
        };
    }

    private static FolderEntry entry(Child child) {
        return switch (child) {
            case Child.Folder folder ->
                FolderEntry.newBuilder()
                        .setFolder(Folder.newBuilder()
                                .setPrefix(ByteString.copyFrom(folder.prefix().bytes()))
                                .setHolds(message(folder.holds()))
                                .setDiffers(folder.differs()))
                        .build();
            case Child.Leaf leaf ->
                FolderEntry.newBuilder()
                        .setKey(HistoryOperations.event(leaf.event(), true))
                        .setSince(leaf.since().map(SurveyOperations::since).orElse(FolderEntry.Since.SAME))
                        .build();
        };
    }

    private static FolderEntry.Since since(Since since) {
        return switch (since) {
            case CREATED -> FolderEntry.Since.CREATED;
            case CHANGED -> FolderEntry.Since.CHANGED;
            case DELETED -> FolderEntry.Since.DELETED;
        };
    }

    private static Tally message(dev.longboat.api.Tally tally) {
        return Tally.newBuilder()
                .setKeys(tally.keys())
                .setValueBytes(tally.valueBytes())
                .setEstimated(!tally.isExact())
                .build();
    }
}
