package dev.longboat.client;

import dev.longboat.proto.v1.ClusterGrpc;
import dev.longboat.proto.v1.DescribeNodeRequest;
import dev.longboat.proto.v1.NodeState;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The connection to one node of a cluster, and what the client knows of that node. Every
/// method that decides by the time is given it, in milliseconds. Confined to the monitor's thread,
/// except for the methods that calls use, which come first.
final class NodeLink {
    /// How long a node may leave a question unanswered before new calls avoid it.
    private static final long SILENCE_MS = 1000;

    /// How long a node may be silent before its calls are given up, while another node leads and in
    /// any case. Their writes then have an unknown outcome, so a node that is only slow gets time.
    private static final long SILENCE_MS_BESIDE_LEADER = 2000;

    private static final long SILENCE_MS_MAX = 5000;

    /// How long the other nodes may believe in a leader that has gone. What they forward to it
    /// meanwhile has an unknown outcome, so calls do better to wait for its successor.
    private static final long SUCCESSION_MS = 2500;

    /// How long a deposed leader may fail to notice it before its calls are given up. Its disk most
    /// likely hangs, so it would never answer them.
    private static final long DEPOSED_MS = 500;

    private final Endpoint endpoint;
    private final Supplier<ManagedChannel> connect;
    private final Runnable wakeMonitor;

    /// How long a connection may take to be made, which is how long a call waits for it.
    private final long connectMsMax;

    private final Set<RoutedCall<?, ?>> calls = ConcurrentHashMap.newKeySet();
    private final NodeLoad load = new NodeLoad();

    private volatile ManagedChannel channel;
    private volatile NodeHealth health = NodeHealth.UNKNOWN;

    /// Whether a call has failed, and whether anything has arrived, since the monitor last looked.
    private volatile boolean doubted;

    private volatile boolean heard;

    private @Nullable Question question;
    private @Nullable LongboatException failure;
    private String trouble = "";
    private String id = "";
    private @Nullable NodeState news;
    private boolean isAlone;
    private boolean hasSlowDisk;
    private boolean claimsLead;

    /// Since when it claims the lead beside the leader of a later term; -1 while it does not.
    private long deposedMs = -1;

    private long term;
    private long askedMs;
    private long quietSinceMs;
    private long mayLeadUntilMs;
    private long failedMs = -1;

    /// When the last question ended, by [NodeMonitorDriver#nanos].
    private long learntNanos;

    NodeLink(Endpoint endpoint, Supplier<ManagedChannel> connect, Runnable wakeMonitor, Duration patience) {
        this.connectMsMax = Math.max(SILENCE_MS_MAX, patience.toMillis());
        this.endpoint = endpoint;
        this.connect = connect;
        this.wakeMonitor = wakeMonitor;
        this.channel = connect.get();
    }

    ManagedChannel channel() {
        return channel;
    }

    NodeLoad load() {
        return load;
    }

    boolean takesCalls() {
        return !doubted && health.takesCalls();
    }

    void begun(RoutedCall<?, ?> call) {
        calls.add(call);
    }

    void ended(RoutedCall<?, ?> call) {
        calls.remove(call);
    }

    /// Records a sign of life. A busy node may be slow to say how it is, but it is not silent.
    void heard() {
        if (!heard) {
            heard = true;
        }
    }

    /// Keeps new calls away until the node has said again that it is ready.
    void doubt() {
        if (takesCalls()) {
            doubted = true;
            wakeMonitor.run();
        }
    }

    NodeHealth health() {
        return health;
    }

    /// Returns the id that the node has last told, or an empty text.
    String id() {
        return id;
    }

    /// Returns whether the node is ready, and holds the store of a cluster and not one of its own.
    boolean isReadyMember() {
        return !isAlone && (health == NodeHealth.SERVES || health == NodeHealth.LEADS);
    }

    boolean hasSlowDisk() {
        return hasSlowDisk;
    }

    /// Returns what the node has last said of itself, once.
    Optional<NodeState> takeNews() {
        Optional<NodeState> taken = Optional.ofNullable(news);
        news = null;
        return taken;
    }

    long term() {
        return term;
    }

    /// Returns when a call last failed here, or -1 if none has.
    long failedMs() {
        return failedMs;
    }

    boolean hasCalls() {
        return !calls.isEmpty();
    }

    /// Returns whether this node may turn out to lead, or has led so lately that the others may not
    /// have missed it yet.
    boolean mayLead(long nowMs) {
        return health == NodeHealth.UNKNOWN || nowMs < mayLeadUntilMs;
    }

    /// Returns whether the node counts as unreachable only for a failure before this moment.
    boolean hasFailedBefore(long nanos) {
        return health == NodeHealth.UNREACHABLE && learntNanos - nanos < 0;
    }

    /// Takes in what has happened since the last look.
    void review(long nowMs) {
        if (heard) {
            heard = false;
            quietSinceMs = nowMs;
        }
        if (question != null && question.isOver) {
            learn(question, nowMs);
            question = null;
        } else if (question != null && nowMs - quietSinceMs >= SILENCE_MS) {
            health = NodeHealth.SILENT;
        }
        if (doubted) {
            health = health.takesCalls() ? NodeHealth.UNKNOWN : health;
            failedMs = nowMs;
            doubted = false;
        }
    }

    private void learn(Question over, long nowMs) {
        learntNanos = over.endedNanos;
        NodeState state = over.answer;
        if (state == null && Failures.isOfFormerCertificate(over.thrown)) {
            health = NodeHealth.UNKNOWN; // Calls wait for the answer on the next connection.
            return;
        } else if (state == null) {
            failure = Failures.of(over.thrown, Effect.READ, false, channel);
            health = failure instanceof LongboatException.Unavailable ? NodeHealth.UNREACHABLE : NodeHealth.REFUSES;
            return;
        }
        news = state;
        hasSlowDisk = state.getSlowDisk();
        claimsLead = state.getRole() == NodeState.Role.LEADER;
        boolean leads = state.getReady() && claimsLead;
        failure = null;
        trouble = state.getTrouble();
        id = state.getId();
        isAlone = state.getRole() == NodeState.Role.ALONE;
        term = state.getTerm();
        mayLeadUntilMs = leads ? nowMs + SUCCESSION_MS : 0;
        health = leads ? NodeHealth.LEADS : state.getReady() ? NodeHealth.SERVES : NodeHealth.NOT_READY;
    }

    /// Asks the node how it is, unless it has been asked within `periodMs` or still owes an answer.
    void ask(long nowMs, long periodMs) {
        if (question != null || (health != NodeHealth.UNKNOWN && nowMs - askedMs < periodMs)) {
            return;
        }
        askedMs = nowMs;
        quietSinceMs = nowMs;
        question = new Question();
        ClientCalls.asyncUnaryCall(
                channel.newCall(ClusterGrpc.getDescribeMethod(), CallOptions.DEFAULT),
                DescribeNodeRequest.getDefaultInstance(),
                question);
    }

    /// Forgets how the node is, because nobody will ask it for a while.
    void forget() {
        if (question == null) {
            health = NodeHealth.UNKNOWN;
        }
    }

    /// Ends the calls that wait here in vain, so that they can go on at another node. A node that
    /// is not ready still answers its calls, but its watches would hear of no more changes.
    ///
    /// @param best the node in the best health
    void release(long nowMs, NodeLink best) {
        boolean isBesideLeader = best.health == NodeHealth.LEADS && hasCalls();
        boolean isConnecting = !hasCalls() && channel.getState(false) == ConnectivityState.CONNECTING;
        long patienceMs = isBesideLeader ? SILENCE_MS_BESIDE_LEADER : isConnecting ? connectMsMax : SILENCE_MS_MAX;
        if (!(isBesideLeader && health.answers() && claimsLead && term < best.term)) {
            deposedMs = -1;
        } else if (deposedMs < 0) {
            deposedMs = nowMs;
        }
        if ((deposedMs >= 0 && nowMs - deposedMs >= DEPOSED_MS)
                || (health == NodeHealth.SILENT && question != null && nowMs - quietSinceMs >= patienceMs)) {
            ManagedChannel silent = channel;
            channel = connect.get();
            question = null;
            deposedMs = -1;
            silent.shutdownNow();
        } else if (health == NodeHealth.NOT_READY && best.health.takesCalls()) {
            calls.forEach(call -> call.endIfWatch(trouble()));
        }
    }

    /// Says why the node has not taken a call that began at this moment.
    String trouble(long sinceNanos) {
        return hasFailedBefore(sinceNanos) ? endpoint + ": no answer" : trouble();
    }

    /// Says why the node takes no calls.
    String trouble() {
        return switch (health) {
            case UNREACHABLE, REFUSES -> String.valueOf(failure == null ? endpoint : failure.getMessage());
            case SILENT, UNKNOWN -> endpoint + ": no answer";
            case NOT_READY -> endpoint + ": " + (trouble.isEmpty() ? "not ready" : trouble.replaceFirst("\\.$", ""));
            case SERVES, LEADS -> endpoint + ": its leader does not answer";
        };
    }

    /// Returns the failure of the last question, if its cause was the encryption.
    Optional<LongboatException> encryptionFault() {
        return Optional.ofNullable(failure)
                .filter(last -> Encryption.fault(last.getCause()).isPresent());
    }

    /// One call of `Describe`. The network's thread writes `isOver` last, and the monitor reads it
    /// first.
    private final class Question implements StreamObserver<NodeState> {
        private final long askedNanos = NodeMonitorDriver.nanos();
        private @Nullable NodeState answer;
        private Throwable thrown = Status.INTERNAL.withDescription("no answer").asException();
        private long endedNanos;
        private volatile boolean isOver;

        @Override
        public void onNext(NodeState state) {
            load.took(NodeMonitorDriver.nanos() - askedNanos); // So a node that gets no reads is measured too.
            answer = state;
        }

        @Override
        public void onError(Throwable error) {
            thrown = error;
            onCompleted();
        }

        @Override
        public void onCompleted() {
            endedNanos = NodeMonitorDriver.nanos();
            isOver = true;
            wakeMonitor.run();
        }
    }
}
