package dev.longboat.cli.verbs.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.api.KeyValue;
import dev.longboat.api.View;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.output.StatusLine;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Session;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.copy.Comparison;
import dev.longboat.etcdproto.internal.copy.Sides;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Copies the keys that the server has at one revision into an etcd, with their leases. Equal keys
/// in etcd are from an earlier run, and any other stops it before it writes. Confined to the main
/// thread.
///
/// Keys are put in the order of their creation, many at a revision. Those of different leases never
/// share one, because locks and elections queue by it.
final class EtcdExport {
    private static final int BATCH_KEYS_MAX = 128;
    private static final int BATCH_BYTES_MAX = 1 << 20;

    private final Call call;
    private final Sides sides;
    private final EtcdTarget target;
    private final ServerLeases serverLeases;
    private final CopiedLeases leases;
    private final long revision;
    private long keysCopied;
    private long bytesCopied;

    /// Asks the server for the revision that is copied.
    EtcdExport(Call call, Sides sides, EtcdTarget target) {
        this.call = call;
        this.sides = sides;
        this.target = target;
        this.serverLeases = new ServerLeases(call.client());
        this.leases = new CopiedLeases(serverLeases, target);
        this.revision = ServerStore.newestRevision(call, sides.prefix());
    }

    /// Copies, and reports what was done. The exit code says whether clients can switch.
    ExitCode run() throws IOException {
        Comparison comparison = Comparison.of(sides, sides.etcdRevision(), revision);
        for (Comparison.Entry entry : comparison.entries()) {
            if (!entry.isEqual() || entry.twin().orElseThrow().lease() != entry.lease()) {
                throw CopyException.refused(Phrase.of(
                        "etcd has keys that differ from the server's, such as '%s'; nothing was changed."
                                + " Export into an empty etcd",
                        ShownText.of(WireKeys.key(entry.key()))));
            }
        }
        boolean isRaised = comparison.revision() > revision && isCompactedInEtcd();
        if (!isRaised) {
            call.say(
                    "etcd's revision is not raised, so clients that have used the server would miss changes. Before they connect,"
                            + " save a snapshot of etcd, and start etcd anew from: etcdutl snapshot restore FILE --bump-revision %d --mark-compacted",
                    revision + Sides.REVISIONS_AHEAD_MIN);
        }
        boolean changed;
        try {
            copy(comparison);
            changed = isChangedSince(comparison);
            leases.renewAll();
        } catch (LongboatException | EtcdException | CopyException e) {
            CopyException why = CopyException.of(e);
            throw new CopyException(
                    why.code(),
                    Phrase.of(
                            "the export has stopped after %d keys, and resumes when it is repeated: %s",
                            keysCopied, why.phrase()));
        }
        if (changed) {
            call.say("the server was written to during the export. Stop its writers, empty etcd, and export again");
        }
        Facts facts = new Facts()
                .number("source_revision", revision)
                .number("keys_present", comparison.entries().size())
                .number("keys_copied", keysCopied)
                .bytes("bytes", bytesCopied)
                .number("leases", leases.count())
                .number("revision", sides.etcdRevision());
        call.report().facts(facts.flag("revision_raised", isRaised).flag("source_changed", changed));
        return isRaised && !changed ? ExitCode.OK : ExitCode.DEGRADED;
    }

    private void copy(Comparison comparison) {
        List<StoredKey> missing = comparison.onlyAtServer().stream()
                .sorted(Comparator.comparingLong(StoredKey::createRevision))
                .toList();
        comparison.entries().forEach(entry -> leases.resume(entry.lease()));
        leases.copyAll(
                sides.prefix().size() == 0
                        ? serverLeases.all()
                        : missing.stream().map(StoredKey::lease).toList());
        try (Session session = call.client().session();
                StatusLine status = new StatusLine(call.here())) {
            int done = 0;
            while (done < missing.size()) {
                List<StoredKey> batch = firstBatch(missing.subList(done, missing.size()));
                put(batch.stream()
                        .map(version -> session.get(WireKeys.key(version.key()), View.at(revision)))
                        .toList());
                leases.keepAlive();
                done += batch.size();
                status.progress(done, missing.size());
            }
        }
    }

    private static List<StoredKey> firstBatch(List<StoredKey> keys) {
        long bytes = 0;
        long lease = 0;
        int count = 0;
        for (StoredKey key : keys) {
            bytes += key.key().size() + key.valueBytes();
            lease = lease == 0 ? key.lease() : lease;
            if (count == BATCH_KEYS_MAX
                    || (count > 0 && bytes > BATCH_BYTES_MAX)
                    || (key.lease() != 0 && key.lease() != lease)) {
                break;
            }
            count++;
        }
        return keys.subList(0, count);
    }

    private void put(List<CompletableFuture<Optional<KeyValue>>> reads) {
        List<PutRequest> puts = reads.stream()
                .flatMap(read -> Sides.await(read).stream())
                .filter(this::isAlive)
                .map(EtcdExport::request)
                .toList();
        target.put(puts);
        keysCopied += puts.size();
        bytesCopied += puts.stream()
                .mapToLong(put -> put.getKey().size() + put.getValue().size())
                .sum();
    }

    /// Returns false for a key whose lease has ended since the export began.
    private boolean isAlive(KeyValue pair) {
        if (leases.copy(pair.version().lease()).isPresent()) {
            return true;
        }
        if (call.client().version(pair.key(), View.NEWEST).equals(Optional.of(pair.version()))) {
            throw CopyException.refused(Phrase.of(
                    "the lease of '%s' cannot be found; export as an administrator, or set the key again",
                    ShownText.of(pair.key())));
        }
        return false;
    }

    private static PutRequest request(KeyValue pair) {
        if (!pair.value().isLoaded()) {
            throw CopyException.refused(Phrase.of(
                    "the value of '%s' is longer than 8 MiB, which is too long for etcd", ShownText.of(pair.key())));
        }
        return PutRequest.newBuilder()
                .setKey(WireKeys.wire(pair.key()))
                .setValue(ByteString.copyFrom(pair.value().bytes()))
                .setLease(pair.version().lease())
                .build();
    }

    /// Whether a key was put or deleted. Keys with leases go on ending when all writers have
    /// stopped, and so are not missed.
    private boolean isChangedSince(Comparison comparison) {
        long missed = Stream.concat(
                        comparison.entries().stream().flatMap(entry -> entry.twin().stream()),
                        comparison.onlyAtServer().stream())
                .filter(version -> version.lease() == 0)
                .count();
        try (Stream<StoredKey> versions = sides.listServer()) {
            for (var each = versions.iterator(); each.hasNext(); leases.keepAlive()) {
                StoredKey version = each.next();
                if (version.revision() > revision) {
                    return true;
                }
                missed -= version.lease() == 0 ? 1 : 0;
            }
        }
        return missed != 0;
    }

    /// Whether etcd makes a client that resumes from the server's revision list again.
    private boolean isCompactedInEtcd() {
        try {
            sides.running().requireReadable(sides.prefix(), revision);
            return false;
        } catch (EtcdException.Compacted _) {
            return true;
        }
    }
}
