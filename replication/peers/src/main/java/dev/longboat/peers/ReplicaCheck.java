package dev.longboat.peers;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NotLeadingException;
import dev.longboat.disk.Randomness;
import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.HashOrder;
import dev.longboat.proto.peers.HashOutcome;
import dev.longboat.proto.peers.Question;
import dev.longboat.proto.v1.CompareReplicasResponse;
import dev.longboat.proto.v1.NodeHash;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.Node;
import dev.longboat.raft.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// Compares the replicas: it has every member hash its store at one revision, and tells each how it
/// has compared. Any node can run it. Safe for concurrent use.
///
/// A purge or an erase also changes what earlier revisions show, and the nodes open their snapshots
/// at different moments. So this node opens one before all others and one after them. Nothing that
/// was removed comes back, so if these two have the same hash, all in between must have it too.
/// The second is read only if there is a difference. The same holds for the prefixes that a hash
/// leaves out, because their rules have forgotten the revision.
final class ReplicaCheck {
    private static final System.Logger LOGGER = System.getLogger(ReplicaCheck.class.getName());
    private static final long POLL_MILLIS = 100;
    private static final long RETELL_MILLIS = 1000;

    /// A node may wait five seconds for a leader before it answers.
    private static final long ANSWER_SECONDS = 10;

    private static final int ATTEMPTS_MAX = 3;
    private static final int REMEMBERED_MAX = 16;
    private static final NodeHash SILENT = ReplicaHasher.notCompared("there was no answer");

    private final MemberContext context;
    private final PeersDriver driver;
    private final ReplicaHasher hasher;

    /// How far the newest comparisons have come, by their ids.
    @GuardedBy("this")
    private final SequencedMap<Long, CompareReplicasResponse> responses = new LinkedHashMap<>();

    ReplicaCheck(MemberContext context) {
        this.context = context;
        this.driver = context.driver();
        this.hasher = new ReplicaHasher(context);
    }

    ReplicaHasher hasher() {
        return hasher;
    }

    /// Begins a comparison at full speed unless it has begun, and tells how far it has come.
    synchronized CompareReplicasResponse poll(long id) {
        if (!responses.containsKey(id)) {
            Node node = context.health().node().orElseThrow(NotLeadingException::before);
            note(id, CompareReplicasResponse.getDefaultInstance());
            driver.execute(() -> run(node, false, response -> note(id, response)));
        }
        return responses.getOrDefault(id, CompareReplicasResponse.getDefaultInstance());
    }

    /// Begins a comparison that reads no faster than the scrub.
    CompletableFuture<Void> startPaced(Node node) {
        return CompletableFuture.runAsync(() -> run(node, true, _ -> {}), driver);
    }

    private synchronized void note(long id, CompareReplicasResponse response) {
        responses.putLast(id, response);
        if (responses.size() > REMEMBERED_MAX) {
            responses.pollFirstEntry();
        }
    }

    private void run(Node node, boolean isPaced, Consumer<CompareReplicasResponse> listener) {
        CompareReplicasResponse result;
        try {
            result = compareAndTell(node, isPaced, listener).result();
        } catch (RuntimeException e) {
            result = CompareReplicasResponse.newBuilder()
                    .setDone(true)
                    .setVerdict("No node was compared: " + Phrases.cause(e) + ".")
                    .build();
        }
        LOGGER.log(System.Logger.Level.INFO, "the comparison of the replicas has ended: " + result.getVerdict());
        listener.accept(result);
    }

    /// Compares at the revisions of the known differences, and then, if none stands, at the newest.
    private HashTally compareAndTell(Node node, boolean isPaced, Consumer<CompareReplicasResponse> listener) {
        List<Long> forgotten = new ArrayList<>();
        for (NodeState differing : differingNodes()) {
            long revision = differing.getDifference().getRevision();
            HashTally tally = compare(node, () -> revision, isPaced, listener);
            // The difference may lie under a prefix that the hashes have had to leave out.
            boolean isPartial = !node.store()
                    .prefixHorizons()
                    .forgottenAt(KeyRange.all(), revision)
                    .isEmpty();
            if (!isPartial || tally.hasDifference()) {
                tellAll(tally, List.of());
            }
            if (tally.isForgotten()) {
                forgotten.add(revision);
            } else if (tally.hasDifference()
                    || tally.outcome(NodeId.parse(differing.getId())).isEmpty()) {
                return tally;
            } else if (isPartial) {
                forgotten.add(revision);
            }
        }
        HashTally newest = compare(node, () -> node.barrier().join(), isPaced, listener);
        tellAll(newest, forgotten);
        return newest;
    }

    private List<NodeState> differingNodes() {
        return Stream.concat(
                        Stream.of(context.health().state()),
                        context.peers().peerHellos().stream().map(PeerHello::state))
                .filter(state -> state.getDifference().getRevision() > 0 && state.getRole() != NodeState.Role.OUTSIDER)
                .toList();
    }

    /// Whether this node is known to differ, and all voters could be compared with it now.
    boolean canSettleDifference(Node node) {
        return context.health().differenceFile().difference().isPresent()
                && DamageRules.isInStep(context.health().state())
                && node.status().members().voters().stream()
                        .filter(voter -> !voter.equals(node.id()))
                        .map(context.peers()::state)
                        .allMatch(state -> state.filter(DamageRules::isInStep).isPresent());
    }

    private void tellAll(HashTally tally, List<Long> forgotten) {
        for (NodeId member : tally.hashes().keySet()) {
            tally.outcome(member)
                    .map(outcome ->
                            outcome.toBuilder().addAllForgotten(forgotten).build())
                    .ifPresent(outcome -> tell(member, outcome));
        }
    }

    private HashTally compare(
            Node node, LongSupplier revisions, boolean isPaced, Consumer<CompareReplicasResponse> listener) {
        Randomness randomness = context.directory().randomness();
        for (int attempt = 1; ; attempt++) {
            KnownPeers known = context.knownPeers();
            long revision = revisions.getAsLong();
            HashOrder order = HashOrder.newBuilder()
                    .setId(randomness.nextLong())
                    .setRevision(revision)
                    .setPaced(isPaced)
                    .build();
            HashOrder control = order.toBuilder().setId(randomness.nextLong()).build();
            Map<NodeId, NodeHash> hashes = new HashMap<>(Map.of(node.id(), hasher.poll(order)));
            hashes.putAll(askAll(known.members().all(), order));
            hasher.prepare(control);
            try {
                await(hashes, order, () -> listener.accept(new HashTally(known, revision, hashes).progress()));
                HashTally tally = new HashTally(known, revision, hashes);
                if (!tally.hasDifference() || isConfirmed(hashes.getOrDefault(node.id(), SILENT), control)) {
                    return tally;
                }
                if (attempt == ATTEMPTS_MAX) {
                    return tally.voided(
                            known.self().name() + " cannot rule out that versions were removed meanwhile; try again");
                }
            } finally {
                hasher.cancel(control);
            }
        }
    }

    /// Whether this node's snapshot after all others has the hash of its first one.
    private boolean isConfirmed(NodeHash first, HashOrder control) {
        NodeId self = context.self().id();
        Map<NodeId, NodeHash> again = new HashMap<>(Map.of(self, hasher.poll(control)));
        await(again, control, () -> {});
        return first.hasHash() && first.equals(again.get(self));
    }

    /// Asks again until no node reads any more.
    private void await(Map<NodeId, NodeHash> hashes, HashOrder order, Runnable onProgress) {
        while (true) {
            List<NodeId> reading = hashes.entrySet().stream()
                    .filter(each -> ReplicaHasher.isReading(each.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
            if (reading.isEmpty()) {
                return;
            }
            onProgress.run();
            if (!driver.pause(POLL_MILLIS)) {
                throw new CancellationException("the node is stopping");
            }
            hashes.putAll(askAll(reading, order.toBuilder().setRevision(0).build()));
        }
    }

    private Map<NodeId, NodeHash> askAll(List<NodeId> nodes, HashOrder order) {
        Map<NodeId, CompletableFuture<Optional<Answer>>> asked = new HashMap<>();
        nodes.forEach(node -> asked.put(node, ask(node, Question.newBuilder().setHash(order))));
        Map<NodeId, NodeHash> hashes = new HashMap<>();
        asked.forEach((node, answer) ->
                hashes.put(node, answer.join().map(ReplicaCheck::hashIn).orElse(SILENT)));
        return hashes;
    }

    private static NodeHash hashIn(Answer answer) {
        return answer.hasHash() ? answer.getHash() : ReplicaHasher.notCompared(answer.getRefusal());
    }

    /// A node that differs is told until it has recorded that, or is no member any more.
    private void tell(NodeId node, HashOutcome outcome) {
        boolean isRecorded = ask(node, Question.newBuilder().setCompared(outcome))
                .join()
                .filter(answer -> !answer.hasRefusal())
                .isPresent();
        if (!isRecorded && outcome.hasDifference()) {
            driver.execute(() -> {
                if (driver.pause(RETELL_MILLIS) && context.knownPeers().isMember(node)) {
                    tell(node, outcome);
                }
            });
        }
    }

    private CompletableFuture<Optional<Answer>> ask(NodeId node, Question.Builder question) {
        return CompletableFuture.supplyAsync(() -> askAndWait(node, question), driver)
                .completeOnTimeout(Optional.empty(), ANSWER_SECONDS, TimeUnit.SECONDS);
    }

    private Optional<Answer> askAndWait(NodeId node, Question.Builder question) {
        try {
            return node.equals(context.self().id())
                    ? Optional.of(answer(question.build()).build())
                    : context.peers().ask(node, question);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Does this node's part in a comparison.
    Answer.Builder answer(Question question) throws IOException {
        if (question.hasHash()) {
            return Answer.newBuilder().setHash(hasher.poll(question.getHash()));
        }
        context.health().differenceFile().note(question.getCompared());
        return Answer.newBuilder();
    }
}
