package dev.longboat.grpc.server;

import com.google.protobuf.ByteString;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.Activity;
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

/// Carries out Folders, Timeline and LargeChanges. The last two may read many rows, so they are to
/// run one after the other. Holds no state.
final class SurveyOperations {
    private static final int PARTS_USUAL = 100;
    private static final int CHANGES_USUAL = 100;
    private static final int PAGE_MAX = 1000;
    private static final long NEXT_BYTES_MAX = PageBudget.fieldBytes(Key.BYTES_MAX);

    private SurveyOperations() {}

    static Reply timeline(TimelineRequest request, GuardedStore store) {
        KeyRange keys = switch (request.getSelectorCase()) {
            case KEY -> Keys.only(request.getKey());
            case PREFIX -> Keys.prefix(request.getPrefix());
            case RANGE -> Keys.range(request.getRange());
            case SELECTOR_NOT_SET -> KeyRange.all();
        };
        int parts = request.getParts() == 0 ? PARTS_USUAL : request.getParts();
        Activity activity = new Timeline(store).activity(keys, request.getFromMs(), request.getToMs(), parts);
        TimelineResponse.Builder response = TimelineResponse.newBuilder().setEstimated(!activity.isExact());
        activity.parts()
                .forEach(part -> response.addPartsBuilder().setPuts(part.puts()).setDeletes(part.deletes()));
        return Reply.of(response.addAllLarge(messages(activity.large())));
    }

    static void largeChanges(LargeChangesRequest request, Responder responder, ReaderPool turns) {
        int limit = Numbers.limit(request.getLimit(), CHANGES_USUAL, PAGE_MAX);
        turns.read(responder, () -> {
            List<LargeChange> changes = messages(new Timeline(responder.store()).largest(limit));
            responder.answer(Reply.of(LargeChangesResponse.newBuilder().addAllChanges(changes)));
        });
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

    static Reply folders(FoldersRequest request, GuardedStore store) {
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
            page.next().ifPresent(next -> response.setNext(Keys.bytes(next)));
            for (Child child : page.rows()) {
                FolderEntry entry = entry(child);
                if (!budget.tryAdd(entry)) {
                    response.setNext(Keys.bytes(key(child)));
                    break;
                }
                response.addEntries(entry);
            }
            return Reply.of(response);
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
                                .setPrefix(Keys.bytes(folder.prefix()))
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
