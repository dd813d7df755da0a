package dev.longboat.cli.verbs.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.api.Commit;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.output.StatusLine;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.CommandChange;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Session;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.copy.Checkpoint;
import dev.longboat.etcdproto.internal.copy.Comparison;
import dev.longboat.etcdproto.internal.copy.EtcdKeys;
import dev.longboat.etcdproto.internal.copy.Sides;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Copies the keys that an etcd has at one revision, so that no client sees revisions go back.
/// Confined to the main thread.
///
/// 1. It compares the server's keys with etcd's. Equal ones are from an earlier run, so an import
///    needs no record of its own to be repeated. Any other key stops it before it writes.
/// 2. It moves the server's revision far past etcd's.
/// 3. It puts the keys in the order of their creation, by which locks and elections queue.
/// 4. It compacts the server, so that whoever resumes from one of etcd's revisions lists again.
///
/// The names of the keys are kept in memory, and their values are not.
final class EtcdImport {
    /// Longer values are sent by themselves, because they may not fit into one message.
    private static final int SESSION_VALUE_BYTES_MAX = 4 << 20;

    private final Sides sides;
    private final Call call;
    private final EtcdKeys source;
    private final LongboatClient target;
    private final long revision;
    private final CopiedLeases leases;

    /// The keys that an earlier run has copied.
    private final Set<ByteString> present = new HashSet<>();

    /// The server's keys that etcd does not have, or has with another value or lease.
    private final List<Key> differing = new ArrayList<>();

    /// The leases of the keys that are present.
    private final Set<Long> presentLeases = new HashSet<>();

    private long keysCopied;
    private long bytesCopied;

    /// Asks etcd for the revision that is copied.
    EtcdImport(Call call, Sides sides) {
        this.sides = sides;
        this.call = call;
        this.source = sides.etcd();
        this.target = call.client();
        this.revision = sides.etcdRevision();
        this.leases = new CopiedLeases(source::timeToLive, new ServerLeases(target));
    }

    /// Returns what was done, or would be.
    ///
    /// @param replace whether keys that differ are deleted, instead of stopping the import
    Facts run(boolean replace, boolean dryRun) {
        sides.server().get(Checkpoint.key(sides)).flatMap(Checkpoint::decode).ifPresent(checkpoint -> {
            checkpoint.requireUnfinished(sides);
            throw CopyException.refused(
                    Phrase.of("the server has a live copy of these keys; give --follow or --finish"));
        });
        Comparison comparison = Comparison.of(sides, revision, 0);
        classify(comparison, replace);
        List<ByteString> missing = missingKeys(comparison);
        Facts facts = new Facts().number("source_revision", revision).number("keys_present", present.size());
        if (dryRun) {
            return facts.number("keys_to_replace", differing.size()).number("keys_to_copy", missing.size());
        }
        sides.advanceServerPast(revision);
        call.change().guard();
        long compacted = resumably(missing);
        long newest = sides.etcdRevision();
        if (newest != revision) {
            call.say(
                    "etcd was written to during the import: it is at revision %d, and the copy is of revision %d."
                            + " Stop its writers, and import again with --replace",
                    newest, revision);
        }
        if (call.change().isOne()
                && sides.server().oldestRevision() < call.change().number()) {
            call.change().sayHowToUndo(call.here());
        }
        return facts.number("keys_replaced", differing.size())
                .number("keys_copied", keysCopied)
                .bytes("bytes", bytesCopied)
                .number("leases", leases.count())
                .number("revision", compacted)
                .flag("source_changed", newest != revision);
    }

    private void classify(Comparison comparison, boolean replace) {
        comparison.onlyAtServer().forEach(version -> differing.add(WireKeys.key(version.key())));
        comparison.entries().forEach(entry -> entry.twin().ifPresent(twin -> classify(entry, twin)));
        if (!differing.isEmpty() && !replace) {
            throw CopyException.refused(Phrase.of(
                    "the server has keys that differ from etcd's, such as '%s'; nothing was changed."
                            + " Import into an empty store or --prefix, or give --replace",
                    ShownText.of(Collections.min(differing))));
        }
    }

    /// An equal key with a revision that etcd may have used too is written again.
    private void classify(Comparison.Entry entry, StoredKey twin) {
        boolean hasSameLease = entry.lease() < 0 ? twin.lease() != 0 : twin.lease() == entry.lease();
        if (!entry.isEqual() || !hasSameLease) {
            differing.add(WireKeys.key(twin.key()));
        } else if (twin.revision() > revision && entry.lease() >= 0) {
            present.add(entry.key());
            presentLeases.add(entry.lease());
        }
    }

    /// Returns the keys that must be copied, in the order of their creation.
    private List<ByteString> missingKeys(Comparison comparison) {
        return comparison.entries().stream()
                .filter(entry -> !present.contains(entry.key()))
                .sorted(Comparator.comparingLong(Comparison.Entry::created))
                .map(Comparison.Entry::key)
                .toList();
    }

    /// Does all that writes. If that fails, the user is told to repeat the command.
    ///
    /// @return the revision from which etcd's clients can read
    private long resumably(List<ByteString> missing) {
        try {
            presentLeases.forEach(leases::resume);
            deleteDiffering();
            copy(missing);
            // A lease without keys belongs to no prefix, but its holder may be about to use it.
            if (sides.prefix().isEmpty()) {
                leases.copyAll(source.leases());
            }
            leases.renewAll();
            long newest = ServerStore.newestRevision(call, sides.prefix());
            sides.server().compact(newest);
            return newest;
        } catch (LongboatException | InvalidRequestException | EtcdException e) {
            CopyException why = CopyException.of(e);
            if (call.change().isOne()) {
                call.change().sayHowToUndoPart(call.here(), why.code());
            }
            throw new CopyException(
                    why.code(),
                    Phrase.of(
                            "the import has stopped after %d of %d keys, and resumes when it is repeated: %s",
                            keysCopied, missing.size(), why.phrase()));
        }
    }

    private void deleteDiffering() {
        try (Session session = target.session()) {
            Queue<CompletableFuture<?>> unanswered = new ArrayDeque<>();
            for (Key key : differing) {
                unanswered.add(submit(Operation.delete(key), session));
                leases.keepAlive();
            }
            unanswered.forEach(Sides::await);
        }
    }

    private void copy(List<ByteString> keys) {
        try (Session session = target.session();
                StatusLine status = new StatusLine(call.here())) {
            Queue<CompletableFuture<?>> unanswered = new ArrayDeque<>();
            for (int from = 0; from < keys.size(); from += EtcdKeys.VALUES_MAX) {
                int to = Math.min(keys.size(), from + EtcdKeys.VALUES_MAX);
                for (dev.longboat.etcdproto.KeyValue original : source.read(keys.subList(from, to), revision)) {
                    leases.keepAlive();
                    put(original).ifPresent(put -> send(put, session, unanswered));
                }
                while (!unanswered.isEmpty() && unanswered.element().isDone()) {
                    awaitFirst(unanswered);
                }
                status.progress(to, keys.size());
            }
            awaitAll(unanswered);
        }
    }

    /// Returns the put that copies a key; empty when its lease has ended meanwhile.
    private Optional<Operation.Put> put(dev.longboat.etcdproto.KeyValue original) {
        Operation.Put put = Operation.put(
                WireKeys.key(original.getKey()), Value.wrap(original.getValue().toByteArray()));
        return leases.copy(original.getLease()).map(put::living);
    }

    private void send(Operation.Put put, Session session, Queue<CompletableFuture<?>> unanswered) {
        bytesCopied += put.key().size() + put.value().size();
        if (put.value().size() <= SESSION_VALUE_BYTES_MAX) {
            unanswered.add(submit(put, session));
        } else {
            awaitAll(unanswered);
            KeyVersion written =
                    call.change().part(false, () -> target.put(put)).written();
            call.change().add(written.revision());
            keysCopied++;
        }
    }

    /// The first write waits for its answer, because its revision is the number of the change.
    private CompletableFuture<Commit> submit(Operation write, Session session) {
        CommandChange change = call.change();
        if (change.number() > 0) {
            return session.commit(Transaction.of(write).noting(change.continuation()));
        }
        return CompletableFuture.completedFuture(change.commit(false, () -> target.commit(Transaction.of(write))));
    }

    private void awaitAll(Queue<CompletableFuture<?>> puts) {
        while (!puts.isEmpty()) {
            awaitFirst(puts);
        }
    }

    private void awaitFirst(Queue<CompletableFuture<?>> puts) {
        Sides.await(puts.remove());
        keysCopied++;
    }
}
