package dev.longboat.raft;

import dev.longboat.api.Commit;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Transaction;
import dev.longboat.engine.internal.core.WriteId;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.testkit.Samples;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// One write of a client that talks to any node over a bad network, and follows the protocol of
/// [WriteId] (RA19). Its requests may come late or twice, and its answers may be lost. Confined to
/// the test's thread.
final class RemoteWrite {
    /// After so many attempts and questions, the outcome stays unknown.
    private static final int TRIES_MAX = 12;

    private final World world;
    private final Samples samples;
    private final List<Machine> machines;
    private final Transaction transaction;
    private final long client;
    private final CompletableFuture<Commit> done = new CompletableFuture<>();
    private int tries;

    RemoteWrite(World world, List<Machine> machines, long client, Transaction transaction) {
        this.world = world;
        this.samples = world.samples();
        this.machines = machines;
        this.client = client;
        this.transaction = transaction;
    }

    /// Makes an attempt with the term and the revision of a node, and returns the final result.
    CompletableFuture<Commit> sendTo(Node node) {
        WriteId id =
                new WriteId(client, ++tries, node.status().term(), node.store().revision());
        switch (samples.below(5)) {
            case 0 -> {
                world.note("remote writes delayed", id);
                deliverLate(id);
                askLater(id);
            }
            case 1 -> {
                world.note("remote writes duplicated", id);
                var _ = deliver(node, id);
                deliverLate(id);
                askLater(id);
            }
            case 2 -> {
                var _ = deliver(node, id);
                askLater(id);
            }
            default -> await(deliver(node, id), node, id);
        }
        return done;
    }

    private CompletableFuture<Optional<Commit>> deliver(Node node, WriteId id) {
        return id.commit(node.store().core(), transaction, new Caller());
    }

    private void deliverLate(WriteId id) {
        world.after(
                drawDelay(),
                () -> world.anyOf(machines).node().ifPresent(node -> {
                    var _ = deliver(node, id);
                }));
    }

    private int drawDelay() {
        return samples.below(samples.oneOf(20, 300, 4000));
    }

    private void askLater(WriteId id) {
        if (++tries > TRIES_MAX) {
            done.completeExceptionally(NotLeadingException.meanwhile());
        } else {
            world.after(
                    drawDelay(),
                    () -> world.anyOf(machines).node().ifPresentOrElse(node -> ask(node, id), () -> askLater(id)));
        }
    }

    private void ask(Node node, WriteId id) {
        CompletableFuture<Optional<Commit>> outcome = id.resolve(node.store().core(), transaction);
        var _ = outcome.thenAccept(commit ->
                world.note(commit.isPresent() ? "remote writes found applied" : "remote writes found void", id));
        await(outcome, node, id);
    }

    private void await(CompletableFuture<Optional<Commit>> outcome, Node node, WriteId id) {
        var _ = outcome.whenComplete((commit, failure) -> {
            if (failure != null) {
                askLater(id);
            } else if (commit.isPresent()) {
                done.complete(commit.get());
            } else {
                world.after(1, () -> repeat(node, id));
            }
        });
    }

    private void repeat(Node node, WriteId id) {
        if (machines.stream().anyMatch(machine -> machine.node().equals(Optional.of(node)))) {
            var _ = sendTo(node);
        } else {
            askLater(id);
        }
    }
}
