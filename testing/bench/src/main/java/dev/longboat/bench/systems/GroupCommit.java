package dev.longboat.bench.systems;

import dev.longboat.rig.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Lets writers that wait at the same time share one durable commit, for libraries that have no
/// group commit. The first writer that gets the lock commits the changes of all the others that
/// wait. Safe for concurrent use.
final class GroupCommit {
    /// Makes several changes durable at once.
    interface Commit {
        void commit(List<Change> changes) throws Exception;
    }

    /// A change that waits to be committed. Guarded by the lock of its group.
    private static final class Waiting {
        private final Change change;
        private boolean done;
        private @Nullable Exception failure;

        Waiting(Change change) {
            this.change = change;
        }
    }

    private final Commit commit;
    private final ReentrantLock leading = new ReentrantLock();
    private final Object queueLock = new Object();
    private List<Waiting> queue = new ArrayList<>(); // guarded by queueLock

    GroupCommit(Commit commit) {
        this.commit = commit;
    }

    /// Makes a change durable, and returns when that is done.
    void apply(Change change) throws Exception {
        Waiting own = new Waiting(change);
        synchronized (queueLock) {
            queue.add(own);
        }
        leading.lock();
        try {
            if (!own.done) {
                lead();
            }
            if (own.failure != null) {
                throw own.failure;
            }
        } finally {
            leading.unlock();
        }
    }

    private void lead() {
        List<Waiting> group;
        synchronized (queueLock) {
            group = queue;
            queue = new ArrayList<>();
        }
        Exception failure = null;
        try {
            commit.commit(group.stream().map(waiting -> waiting.change).toList());
        } catch (Exception e) {
            failure = e;
        }
        for (Waiting waiting : group) {
            waiting.done = true;
            waiting.failure = failure;
        }
    }
}
