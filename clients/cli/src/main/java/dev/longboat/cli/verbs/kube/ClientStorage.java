package dev.longboat.cli.verbs.kube;

import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.cli.run.CommandChange;
import dev.longboat.cli.source.ServerSource;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.SurveyCalls.FolderEntry;
import dev.longboat.client.SurveyCalls.FolderPage;
import dev.longboat.client.SurveyCalls.FolderQuery;
import dev.longboat.kube.Storage;
import dev.longboat.kube.Target;
import dev.longboat.kube.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The keys of Kubernetes at a server. Confined to the main thread.
final class ClientStorage extends SourceStorage implements Target {
    static final String TRIMMED = "REVISION_TRIMMED";

    private final LongboatClient client;
    private final ServerSource server;
    private final CommandChange change;

    ClientStorage(LongboatClient client, CommandChange change, String prefix) {
        super(new ServerSource(client), prefix);
        this.client = client;
        this.change = change;
        this.server = new ServerSource(client);
    }

    @Override
    public Storage root() {
        return new ClientStorage(client, change, "");
    }

    /// A read tells the revision to whoever may read the prefix, and does not lag as statistics do.
    @Override
    public long revision() {
        return probe(KeyRange.only(key("")), 0);
    }

    @Override
    public long oldestRevision() {
        return firstReadable(commonHorizon());
    }

    /// Returns the first revision from this one on that is neither trimmed nor lost.
    private long firstReadable(long revision) {
        try {
            return probe(KeyRange.only(key("")), revision);
        } catch (LongboatException.InvalidRequest e) {
            String oldest = e.details().get(e.reason().equals(TRIMMED) ? "oldest" : "resumed");
            if (oldest == null) {
                throw e;
            }
            return Long.parseLong(oldest);
        }
    }

    @Override
    public OptionalLong revisionAt(Instant time) {
        try {
            return OptionalLong.of(client.findRevision(time).revision());
        } catch (LongboatException e) {
            if (e.reason().equals(TRIMMED)) {
                return OptionalLong.empty();
            }
            String resumed = e.details().get("resumed");
            if (resumed != null && resumed.equals(e.details().get("revision"))) {
                return OptionalLong.of(Long.parseLong(resumed)); // It lies between a backup and its restore.
            }
            throw e;
        }
    }

    @Override
    public boolean mayRead(String folder) {
        try {
            probe(KeyRange.prefix(absolute(folder)), 0);
            return true;
        } catch (LongboatException.NotPermitted _) {
            return false;
        }
    }

    /// Reads at most one key, and returns the revision of that read.
    private long probe(KeyRange keys, long revision) {
        return server.revisionOf(RangeQuery.of(keys).in(View.at(revision)).limit(1));
    }

    @Override
    public void forEachLastChange(String folder, Predicate<String> isWanted, Consumer<Version> visitor) {
        FolderQuery query = FolderQuery.of(absolute(folder)).includingDeleted();
        FolderPage page;
        do {
            page = client.survey().folder(query);
            for (FolderEntry entry : page.entries()) {
                if (entry instanceof FolderEntry.Folder inner
                        && inner.prefix().isText()
                        && isWanted.test(relative(inner.prefix()))) {
                    forEachLastChange(relative(inner.prefix()), isWanted, visitor);
                } else if (entry instanceof FolderEntry.Leaf leaf
                        && isWanted.test(relative(leaf.event().key()))) {
                    visitor.accept(change(leaf.event()));
                }
            }
            query = page.next().map(query::from).orElse(query);
        } while (page.next().isPresent());
    }

    @Override
    void forEachWriteIn(KeyRange keys, long after, long until, BiConsumer<Optional<Version>, Version> visitor) {
        long start = after < oldestRevision() ? after : firstReadable(after); // Lost revisions have no writes.
        try (Watch watch = client.watch(WatchQuery.of(keys).from(start + 1).withPrevious())) {
            while (watch.revision() < until) {
                for (WatchEvent event : watch.next().events()) {
                    if (event.revision() <= until && event.key().isText()) {
                        visitor.accept(event.previous().map(pair -> whole(pair, event.revision() - 1)), written(event));
                    }
                }
            }
        }
    }

    private Version written(WatchEvent event) {
        return switch (event) {
            case WatchEvent.Put put -> whole(put.now(), put.revision());
            case WatchEvent.Deleted gone ->
                Version.delete(relative(gone.key()), gone.revision(), gone.ordinal(), gone.stampMs());
        };
    }

    /// Fetches a value that was too long for its watch.
    private Version whole(KeyValue pair, long revision) {
        return version(
                pair.value().isLoaded()
                        ? pair
                        : server.get(pair.key(), View.at(revision)).orElse(pair));
    }

    @Override
    public List<Version> current(List<String> keys) {
        return server.getEach(keys.stream().map(this::key).toList(), View.NEWEST).stream()
                .map(this::version)
                .toList();
    }

    @Override
    public Stream<Version> currentIn(String folder) {
        return range(folder, 0, true);
    }

    @Override
    public Target.Outcome commit(List<Write> writes) {
        change.guard();
        return Target.commitIn(
                writes, this::key, transaction -> change.commit(false, () -> client.commit(transaction)));
    }
}
