package dev.longboat.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import dev.longboat.client.MemoryStore.Version;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.Folder;
import dev.longboat.proto.v1.FolderEntry;
import dev.longboat.proto.v1.FoldersRequest;
import dev.longboat.proto.v1.FoldersResponse;
import dev.longboat.proto.v1.HistoryEvent;
import dev.longboat.proto.v1.LeftAlone;
import dev.longboat.proto.v1.ReadView;
import dev.longboat.proto.v1.RevertItem;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.RevertResponse;
import dev.longboat.proto.v1.Tally;
import dev.longboat.proto.v1.TimelineRequest;
import dev.longboat.proto.v1.TimelineResponse;
import dev.longboat.proto.v1.UndoBatchRequest;
import dev.longboat.proto.v1.UndoResponse;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Answers the requests about many keys and their past from a [MemoryStore]. Confined to the holder
/// of the store's monitor.
final class MemorySurvey {
    private static final int LARGE_KEYS_MIN = 5;

    private final MemoryStore store;

    MemorySurvey(MemoryStore store) {
        this.store = store;
    }

    private static ReadView at(long revision) {
        return ReadView.newBuilder().setRevision(revision).build();
    }

    private static ByteString key(Version version) {
        return version.clocks().getKey();
    }

    private static Predicate<ByteString> asked(
            boolean hasPrefix, ByteString prefix, dev.longboat.proto.v1.KeyRange range) {
        var order = ByteString.unsignedLexicographicalComparator();
        return key -> hasPrefix
                ? key.startsWith(prefix)
                : order.compare(key, range.getFrom()) >= 0
                        && (range.getTo().isEmpty() || order.compare(key, range.getTo()) < 0);
    }

    RevertResponse revert(RevertRequest request) {
        Predicate<ByteString> asked = asked(request.hasPrefix(), request.getPrefix(), request.getRange());
        checkUnchanged(asked, request.getUnchangedSince());
        List<ByteString> keys = store.changes(0).stream()
                .map(MemorySurvey::key)
                .filter(asked)
                .distinct()
                .sorted(ByteString.unsignedLexicographicalComparator())
                .toList();
        RevertResponse.Builder response = RevertResponse.newBuilder().setToRevision(request.getRevision());
        long changing = store.revision() + 1;
        for (ByteString key : keys) {
            Optional<Version> now = store.get(key, at(0));
            Optional<Version> then = store.get(key, at(request.getRevision()));
            if (then.isEmpty() && (now.isEmpty() || request.getKeepNewer())) {
                continue;
            }
            if (now.flatMap(Version::value).equals(then.flatMap(Version::value))) {
                response.setUnchanged(response.getUnchanged() + 1);
                continue;
            }
            if (now.isEmpty()) {
                response.setCreated(response.getCreated() + 1);
            } else if (then.isPresent()) {
                response.setChanged(response.getChanged() + 1);
            } else {
                response.setDeleted(response.getDeleted() + 1);
            }
            if (!request.getDryRun()) {
                become(key, then, changing);
            } else if (response.getItemsCount() < request.getItemsLimit()) {
                RevertItem.Builder item = RevertItem.newBuilder();
                now.ifPresent(version -> item.setNow(MemoryDoor.pair(version, false)));
                then.ifPresent(version -> item.setAfter(MemoryDoor.pair(version, false)));
                response.addItems(item);
            }
        }
        boolean namesNewest = request.getDryRun() || store.revision() == changing;
        return response.setRevision(namesNewest ? store.revision() : 0).build();
    }

    private void checkUnchanged(Predicate<ByteString> asked, long seen) {
        if (seen > 0 && store.changes(seen + 1).stream().map(MemorySurvey::key).anyMatch(asked)) {
            throw Refusal.of(
                    Status.Code.ABORTED,
                    ErrorReason.CONFLICT,
                    "a key was changed after revision " + seen,
                    Map.of("applied", "no"));
        }
    }

    private void become(ByteString key, Optional<Version> then, long changing) {
        if (then.isPresent()) {
            store.set(key, then.get().value().orElseThrow(), 0, changing);
        } else {
            store.delete(key, changing);
        }
    }

    UndoResponse undo(UndoBatchRequest request) {
        long revision = request.getRevisions(0).getFirst();
        List<Version> since = store.changes(revision);
        LeftAlone.Builder left = LeftAlone.newBuilder();
        Map<ByteString, Optional<Version>> wanted = new LinkedHashMap<>();
        long unchanged = 0;
        for (Version version : since) {
            if (version.clocks().getRevision() > revision) {
                continue;
            }
            ByteString key = key(version);
            Optional<Version> before = store.get(key, at(revision - 1));
            long last = since.stream()
                    .filter(other -> key(other).equals(key))
                    .toList()
                    .getLast()
                    .clocks()
                    .getRevision();
            if (before.flatMap(Version::value).equals(store.get(key, at(0)).flatMap(Version::value))) {
                unchanged++;
            } else if (last > revision) {
                left.setChanged(left.getChanged() + 1)
                        .addNamedBuilder()
                        .setKey(key)
                        .setRevision(last);
            } else {
                wanted.put(key, before);
            }
        }
        long changing = request.getDryRun() || wanted.isEmpty() ? 0 : store.revision() + 1;
        if (!request.getDryRun() && !request.getSkipConflicts() && left.getChanged() > 0) {
            throw Refusal.of(Status.Code.ABORTED, ErrorReason.CONFLICT, "keys have changed", Map.of("applied", "no"));
        } else if (changing > 0) {
            wanted.forEach((key, before) -> become(key, before, changing));
        }
        return UndoResponse.newBuilder()
                .setChange(changing)
                .setRevision(changing)
                .setKeys(wanted.size())
                .setUnchanged(unchanged)
                .setLeft(left.getChanged())
                .setLeftAlone(left)
                .build();
    }

    TimelineResponse timeline(TimelineRequest request) {
        Predicate<ByteString> asked = asked(request.hasPrefix(), request.getPrefix(), request.getRange());
        List<TimelineResponse.Part.Builder> parts = new ArrayList<>();
        for (int i = 0; i < request.getParts(); i++) {
            parts.add(TimelineResponse.Part.newBuilder());
        }
        List<Version> changes = store.changes(0).stream()
                .filter(version -> asked.test(key(version)))
                .filter(version -> version.clocks().getStampMs() >= request.getFromMs()
                        && version.clocks().getStampMs() < request.getToMs())
                .toList();
        for (Version version : changes) {
            long after = version.clocks().getStampMs() - request.getFromMs();
            TimelineResponse.Part.Builder part =
                    parts.get((int) (after * parts.size() / (request.getToMs() - request.getFromMs())));
            if (version.value().isPresent()) {
                part.setPuts(part.getPuts() + 1);
            } else {
                part.setDeletes(part.getDeletes() + 1);
            }
        }
        TimelineResponse.Builder response = TimelineResponse.newBuilder().addAllLarge(large(changes));
        parts.forEach(response::addParts);
        return response.build();
    }

    /// Returns all revisions that changed many keys, oldest first.
    List<dev.longboat.proto.v1.LargeChange> large() {
        return large(store.changes(0));
    }

    private static List<dev.longboat.proto.v1.LargeChange> large(List<Version> changes) {
        return changes.stream()
                .collect(Collectors.groupingBy(
                        version -> version.clocks().getRevision(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(together -> together.size() >= LARGE_KEYS_MIN)
                .map(MemorySurvey::change)
                .toList();
    }

    private static dev.longboat.proto.v1.LargeChange change(List<Version> together) {
        ByteString prefix = key(together.getFirst());
        for (Version version : together) {
            while (!key(version).startsWith(prefix)) {
                prefix = prefix.substring(0, prefix.size() - 1);
            }
        }
        long puts = together.stream().filter(each -> each.value().isPresent()).count();
        return dev.longboat.proto.v1.LargeChange.newBuilder()
                .setRevision(together.getFirst().clocks().getRevision())
                .setStampMs(together.getFirst().clocks().getStampMs())
                .setAuthor(together.getFirst().clocks().getAuthor())
                .setPrefix(prefix)
                .setPuts(puts)
                .setDeletes(together.size() - puts)
                .build();
    }

    /// Lists a folder without what was deleted.
    FoldersResponse folders(FoldersRequest request) {
        long revision = request.getRevision() == 0 ? store.revision() : request.getRevision();
        Map<String, List<Version>> children = new TreeMap<>();
        List<Version> inside = store.range(request.getPrefix(), ByteString.EMPTY, at(revision), false).stream()
                .filter(version -> key(version).startsWith(request.getPrefix()))
                .toList();
        for (Version version : inside) {
            String key = key(version).toString(ISO_8859_1); // One character for each byte.
            int slash = key.indexOf('/', request.getPrefix().size());
            children.computeIfAbsent(slash < 0 ? key : key.substring(0, slash + 1), _ -> new ArrayList<>())
                    .add(version);
        }
        FoldersResponse.Builder response =
                FoldersResponse.newBuilder().setRevision(revision).setHolds(tally(inside));
        String from = request.getFrom().toString(ISO_8859_1);
        int limit = request.getLimit() == 0 ? 1000 : request.getLimit();
        for (Map.Entry<String, List<Version>> child : children.entrySet()) {
            if (child.getKey().compareTo(from) < 0) {
                continue;
            }
            ByteString name = ByteString.copyFrom(child.getKey(), ISO_8859_1);
            if (response.getEntriesCount() == limit) {
                return response.setNext(name).build();
            }
            response.addEntries(entry(name, child.getValue()));
        }
        return response.build();
    }

    private static FolderEntry entry(ByteString name, List<Version> inside) {
        Version first = inside.getFirst();
        return key(first).equals(name)
                ? FolderEntry.newBuilder()
                        .setKey(HistoryEvent.newBuilder()
                                .setVersion(first.clocks())
                                .setValueOmitted(true))
                        .build()
                : FolderEntry.newBuilder()
                        .setFolder(Folder.newBuilder().setPrefix(name).setHolds(tally(inside)))
                        .build();
    }

    private static Tally tally(List<Version> versions) {
        return Tally.newBuilder()
                .setKeys(versions.size())
                .setValueBytes(versions.stream()
                        .mapToLong(version -> version.clocks().getValueBytes())
                        .sum())
                .build();
    }
}
