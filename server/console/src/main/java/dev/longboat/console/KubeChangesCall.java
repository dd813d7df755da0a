package dev.longboat.console;

import dev.longboat.kube.Burst;
import dev.longboat.kube.Change;
import dev.longboat.kube.CopyState;
import dev.longboat.kube.ForgottenFolders;
import dev.longboat.kube.Gaps;
import dev.longboat.kube.Notice;
import dev.longboat.kube.Observer;
import dev.longboat.kube.Outages;
import dev.longboat.kube.Reach;
import dev.longboat.kube.Storage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Tells what has happened in Kubernetes, in bursts. Safe for concurrent use.
record KubeChangesCall(KubeCalls kube) {
    private static final int LISTED = 50;
    private static final int LISTED_MAX = 2000;

    private record ShownChange(
            String key,
            String object,
            String change,
            long revision,
            Optional<Long> previousRevision,
            String manager,
            List<String> fields) {}

    private record ShownBurst(
            String id, long stampMs, List<Count> counts, boolean undoable, int unlisted, Rows changes) {}

    private record Count(String change, long objects) {}

    /// @param kubernetes whether there are keys of Kubernetes, and the caller may read them all
    /// @param missing how many objects were deleted and are not back
    private record Changes(boolean kubernetes, long missing, long edits, int unlisted, Rows bursts, Rows notes) {}

    Object list(Question question) {
        KubeStorage storage = KubeStorage.of(question);
        int limit = (int) question.number("limit", LISTED, 0, LISTED_MAX);
        Duration back = question.duration("since").orElse(Duration.ofHours(1));
        if (!storage.mayRead("") || !storage.hasKeys()) {
            return new Changes(false, 0, 0, 0, Rows.main(), Rows.main());
        }
        Instant now = kube.now();
        Instant since = now.minusSeconds(Math.min(back.toSeconds(), now.getEpochSecond()));
        Reach reach = kube.translating(storage, () -> Reach.since(storage, since, now));
        List<Burst> bursts = kube.translating(
                storage, () -> Burst.list(storage, reach.after(), storage.selection(), Observer.SILENT));
        List<Change> all =
                bursts.stream().flatMap(burst -> burst.changes().stream()).toList();
        Rows rows = Rows.main(bursts.stream().limit(LISTED_MAX).map(burst -> shown(storage, burst, limit)));
        return new Changes(
                true,
                all.stream().filter(Change::isLoss).map(Change::key).distinct().count(),
                all.stream()
                        .filter(change -> change.type() == Change.Type.EDITED)
                        .count(),
                bursts.size() - rows.size(),
                rows,
                KubeCalls.Note.list(notices(storage, reach, now)));
    }

    private static Stream<Notice> notices(KubeStorage storage, Reach reach, Instant now) {
        return Stream.of(
                        reach.limit().stream(),
                        CopyState.staleness(storage, now).stream(),
                        ForgottenFolders.at(storage, reach.after()).notice().stream(),
                        Gaps.of(storage).between(reach.after(), Long.MAX_VALUE).stream(),
                        new Outages(storage).between(reach.after(), Long.MAX_VALUE).stream())
                .flatMap(Function.identity());
    }

    private static ShownBurst shown(Storage storage, Burst burst, int limit) {
        Rows changes = Rows.beside(burst.changes().stream()
                .limit(limit)
                .map(it -> new ShownChange(
                        storage.prefix() + it.key().key(),
                        it.key().toString(),
                        Json.word(it.type()),
                        it.revision(),
                        it.previousRevision(),
                        it.manager(),
                        it.fields())));
        return new ShownBurst(
                burst.id(),
                burst.changes().getFirst().time().toEpochMilli(),
                burst.counts().entrySet().stream()
                        .map(each -> new Count(Json.word(each.getKey()), each.getValue()))
                        .toList(),
                burst.canBeUndone(),
                burst.changes().size() - changes.size(),
                changes);
    }
}
