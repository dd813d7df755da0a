package dev.longboat.peers;

import dev.longboat.disk.Clock;
import dev.longboat.peers.internal.NodeFaults;
import dev.longboat.proto.v1.NodeState;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// Logs what a node does, whenever that changes. A count that changes, as while a snapshot is
/// fetched, is logged every five seconds. Confined to the thread that runs the [MemberTasks].
final class StatusLog {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.peers.Diary");
    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final Pattern COUNT = Pattern.compile(" [\\d,]+ ");

    private final Clock clock;
    private String told = "";
    private long toldNanos;
    private Optional<String> formerMember = Optional.empty();

    StatusLog(Clock clock) {
        this.clock = clock;
    }

    void note(NodeState state) {
        Optional<String> caller = NodeFaults.formerMember(state);
        if (caller.isPresent() && formerMember.isEmpty()) {
            LOGGER.log(System.Logger.Level.WARNING, caller.get());
        }
        formerMember = caller;
        String term = " in term " + state.getTerm() + ".";
        if (!state.getReady()) {
            note(state.getTrouble());
        } else if (state.getRole() == NodeState.Role.LEADER) {
            note(state.getName() + " leads" + term);
        } else {
            note(state.getName() + " follows " + state.getLeader() + (state.getVoter() ? "" : " as a learner") + term);
        }
    }

    void note(String sentence) {
        long now = clock.monotonicNanos();
        boolean isProgress = withoutCounts(sentence).equals(withoutCounts(told));
        if (!sentence.equals(told) && (!isProgress || now - toldNanos >= PROGRESS_NANOS)) {
            told = sentence;
            toldNanos = now;
            LOGGER.log(System.Logger.Level.INFO, sentence);
        }
    }

    private static String withoutCounts(String sentence) {
        return COUNT.matcher(sentence).replaceAll(" ");
    }
}
