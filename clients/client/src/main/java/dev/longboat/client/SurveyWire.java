package dev.longboat.client;

import dev.longboat.api.KeyRange;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.Tally;
import dev.longboat.api.internal.Activity;
import dev.longboat.api.internal.LargeChange;
import dev.longboat.client.SurveyCalls.FolderEntry;
import dev.longboat.client.SurveyCalls.FolderPage;
import dev.longboat.proto.v1.Folder;
import dev.longboat.proto.v1.FoldersResponse;
import dev.longboat.proto.v1.ListHorizonsResponse;
import dev.longboat.proto.v1.TimelineResponse;
import java.time.Duration;
import java.util.Optional;

/// Converts the answers about many keys into the caller's types. Immutable.
final class SurveyWire {
    private SurveyWire() {}

    static Activity activity(TimelineResponse wire) {
        return new Activity(
                wire.getPartsList().stream()
                        .map(part -> new Activity.Part(part.getPuts(), part.getDeletes()))
                        .toList(),
                wire.getLargeList().stream().map(SurveyWire::change).toList(),
                !wire.getEstimated());
    }

    static LargeChange change(dev.longboat.proto.v1.LargeChange wire) {
        return new LargeChange(
                wire.getRevision(),
                wire.getStampMs(),
                wire.getAuthor(),
                KeyRange.prefix(wire.getPrefix().toByteArray()),
                wire.getPuts(),
                wire.getDeletes());
    }

    static FolderPage page(CallDriver calls, FoldersResponse wire) {
        return new FolderPage(
                wire.getRevision(),
                tally(wire.getHolds()),
                wire.getEntriesList().stream().map(each -> entry(calls, each)).toList(),
                WireDecoder.optionalKey(wire.getNext()));
    }

    private static FolderEntry entry(CallDriver calls, dev.longboat.proto.v1.FolderEntry wire) {
        return switch (wire.getKindCase()) {
            case FOLDER -> {
                Folder folder = wire.getFolder();
                yield new FolderEntry.Folder(
                        WireDecoder.key(folder.getPrefix()), tally(folder.getHolds()), folder.getDiffers());
            }
            case KEY -> new FolderEntry.Leaf(HistoryCalls.event(calls, wire.getKey()), since(wire.getSince()));
            case KIND_NOT_SET -> throw WireDecoder.notUnderstood("an entry of a folder");
        };
    }

    private static FolderEntry.Since since(dev.longboat.proto.v1.FolderEntry.Since wire) {
        return switch (wire) {
            case SAME -> FolderEntry.Since.SAME;
            case CREATED -> FolderEntry.Since.CREATED;
            case CHANGED -> FolderEntry.Since.CHANGED;
            case DELETED -> FolderEntry.Since.DELETED;
            case UNRECOGNIZED -> throw WireDecoder.notUnderstood("what has become of a key");
        };
    }

    private static Tally tally(dev.longboat.proto.v1.Tally wire) {
        return new Tally(wire.getKeys(), wire.getValueBytes(), !wire.getEstimated());
    }

    static PrefixHorizon horizon(ListHorizonsResponse.Entry wire) {
        return new PrefixHorizon(
                WireDecoder.key(wire.getPrefix()),
                Optional.of(Duration.ofMillis(wire.getAgeMs())).filter(Duration::isPositive),
                wire.getOldestRevision());
    }
}
