package dev.longboat.optimistic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.Outcome;
import dev.longboat.api.StoreException;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.optimistic.GroupCommitDriver.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What locks and jobs cost in commits, and what becomes of those that share one (OC14).
final class GroupCommitTest {
    private static final Duration HANG = Duration.ofMinutes(5);

    private final MemoryPort server = new MemoryPort();
    private final MemoryClient client = new MemoryClient(server);

    @Test
    void lock_takesOneCommitAndItsReleaseAnother_onOneLease() throws InterruptedException {
        for (int i = 0; i < 100; i++) {
            client.lock("l" + i).close();
        }
        assertThat(client.commits).hasSize(200);
        assertThat(client.grants).hasValue(1);
        // Only a lock that is held for long gets a watch, as after a pause of this thread.
        assertThat(server.watches.availablePermits()).isLessThan(10);
        assertThat(server.reads).hasValueLessThan(10);
    }

    @Test
    void manyLocksAtOnce_keepTheirLeasesWhileTheyAreNeeded_andThenEndMost() throws InterruptedException {
        for (int round = 0; round < 3; round++) {
            List<FencedLock> locks = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                locks.add(client.lock("l" + i));
            }
            locks.forEach(FencedLock::close);
        }
        // A long pause of this thread may have cost the leases of one round.
        assertThat(client.grants).hasValueLessThan(200 + 2 * 136);
        server.revocations.acquire(client.grants.get() - 64);
        assertThat(server.revocations.availablePermits()).isZero();
    }

    @Test
    void lockThatIsClosedAgain_leavesItsLeaseToTheNextLock() throws InterruptedException {
        FencedLock first = client.lock("l");
        first.close();
        try (FencedLock second = client.lock("l")) {
            first.close();
            second.requireHeld();
        }
    }

    @Test
    void releaseThatIsRefused_revokesTheLease() throws InterruptedException {
        FencedLock lock = client.lock("l");
        client.network = (_, _) -> {
            throw new MemoryPort.Failure(StoreException.Kind.EXHAUSTED, Outcome.NOT_APPLIED, "full");
        };
        lock.close();
        assertThat(server.store().get("l")).isEmpty();
    }

    @Test
    void loneWorker_keepsTheOrder_andFinishesAJobInTheCommitThatClaimsTheNext() throws InterruptedException {
        JobQueue<String> queue = client.queue();
        List<String> added =
                IntStream.range(0, 200).mapToObj(i -> queue.add("")).toList();
        List<String> runs = new CopyOnWriteArrayList<>();
        CountDownLatch done = new CountDownLatch(added.size());
        client.commits.clear();
        try (JobWorkers _ = queue.startWorkers(1, job -> {
            runs.add(job.id());
            done.countDown();
        })) {
            done.await();
        }
        assertThat(runs).isEqualTo(added);
        assertThat(client.commits).hasSizeLessThan(300);
        assertThat(client.grants).hasValue(2);
    }

    @Test
    void workers_claimNoJobThatNoneOfThemIsFreeToRun() throws InterruptedException {
        JobQueue<String> queue = client.queue();
        IntStream.range(0, 100).forEach(i -> queue.add(i < 50 ? "quick" : "slow"));
        CountDownLatch busy = new CountDownLatch(4);
        CountDownLatch end = new CountDownLatch(1);
        try (JobWorkers _ = queue.startWorkers(4, job -> {
            if (job.value().equals("slow")) {
                busy.countDown();
                end.await();
            }
        })) {
            busy.await();
            long running = queue.counts().running();
            end.countDown();
            assertThat(running).isEqualTo(4);
        }
    }

    @Test
    void claimThatARivalHasWon_isFollowedByALeap_andTheNextCallByTheOldestJob() throws InterruptedException {
        JobQueue<String> queue = client.queue();
        JobQueue<String> rival = new MemoryClient(server).queue();
        List<String> ids = IntStream.range(0, 30).mapToObj(_ -> queue.add("")).toList();
        beforeNextCommit(() -> assertThatCode(() -> rival.claim(HANG)).doesNotThrowAnyException());
        assertThat(queue.claim(HANG).orElseThrow().id()).isIn(ids.subList(5, 10));
        assertThat(queue.claim(HANG).orElseThrow().id()).isEqualTo(ids.get(1));
    }

    @Test
    void claimOfAJobThatWasCancelled_isFollowedByTheOldestJob() throws InterruptedException {
        JobQueue<String> queue = client.queue();
        List<String> ids = IntStream.range(0, 30).mapToObj(_ -> queue.add("")).toList();
        assertThat(queue.claim(HANG)).isPresent();
        beforeNextCommit(() -> new MemoryClient(server).queue().cancel(ids.get(1)));
        assertThat(queue.claim(HANG).orElseThrow().id()).isEqualTo(ids.get(2));
    }

    private void beforeNextCommit(Runnable action) {
        client.network = (_, committing) -> {
            client.network = (_, later) -> later.get();
            action.run();
            return committing.get();
        };
    }

    @Test
    void waitingParts_shareOneCommit_andEachHasItsOwnOutcome() throws InterruptedException {
        server.rivalPuts("taken", "");
        List<Part> parts = commitTogether(() -> {}, "a", "taken", "b");
        assertThat(parts).map(Part::succeeded).containsExactly(true, false, true);
        assertThat(client.commits).hasSize(3);
    }

    @Test
    void partsOnOneKey_areInDifferentCommits() throws InterruptedException {
        assertThat(commitTogether(() -> {}, "a", "a")).map(Part::succeeded).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void refusedGroup_isCommittedSingly() throws InterruptedException {
        assertThat(commitTogether(() -> server.writesMax = 1, "a", "b")).allMatch(Part::succeeded);
        assertThat(client.commits).hasSize(5);
    }

    @Test
    void groupWithoutAnAnswer_failsEachPart_andIsNotRepeated() throws InterruptedException {
        List<Part> parts = commitTogether(
                () -> client.network = (_, _) -> {
                    throw new MemoryPort.Failure(StoreException.Kind.UNAVAILABLE, Outcome.UNKNOWN, "no response");
                },
                "a",
                "b");
        assertThat(parts).allSatisfy(part -> assertThatThrownBy(part::succeeded).hasMessage("no response"));
        assertThat(client.commits).hasSize(3);
    }

    @Test
    void callerThatIsInterruptedOrMayNotWait_leavesTheAnswerToTheStore_andNotToOtherThreads()
            throws InterruptedException {
        GroupCommitDriver commits = new GroupCommitDriver(client);
        CountDownLatch underWay = new CountDownLatch(2);
        CompletableFuture<Void> answer = new CompletableFuture<>();
        client.network = (_, committing) -> {
            if (underWay.getCount() == 0) {
                throw new IllegalStateException("refused");
            }
            underWay.countDown();
            answer.join();
            return committing.get();
        };
        Thread.ofPlatform().start(() -> commits.commit(true, List.of(putting("first"))));
        Thread.ofPlatform().start(() -> commits.commit(true, List.of(putting("second"))));
        underWay.await();

        for (String name : List.of("network", "interrupted")) {
            Part part = putting(name);
            Thread caller = Thread.ofPlatform().name(name).start(() -> commits.commit(true, List.of(part)));
            if (name.equals("interrupted")) {
                caller.interrupt();
            }
            assertThat(caller.join(HANG)).isTrue();
            assertThatThrownBy(part::succeeded).hasMessage("refused");
        }
        answer.complete(null);
    }

    private static Part putting(String name) {
        byte[] key = Key.of(name).stored();
        return new Part(
                key,
                List.of(Condition.on(name).revision(Condition.Is.EQUAL, 0)),
                List.of(new Write.Put(key, key, 0, 0)));
    }

    /// Puts keys that do not exist, while two other commits keep them waiting.
    private List<Part> commitTogether(Runnable meanwhile, String... keys) throws InterruptedException {
        GroupCommitDriver commits = new GroupCommitDriver(client);
        CompletableFuture<Void> answer = new CompletableFuture<>();
        client.network = (_, committing) -> {
            answer.join();
            return committing.get();
        };
        List<Part> parts = new ArrayList<>();
        List<Thread> threads = new ArrayList<>();
        List<String> all = new ArrayList<>(List.of("first", "second"));
        all.addAll(List.of(keys));
        for (String name : all) {
            Part part = putting(name);
            parts.add(part);
            threads.add(Thread.ofPlatform().start(() -> commits.commit(true, List.of(part))));
            while (threads.getLast().getState() != Thread.State.WAITING) {
                Thread.sleep(1); // Nothing announces the state of a thread.
            }
        }
        meanwhile.run();
        answer.complete(null);
        for (Thread thread : threads) {
            assertThat(thread.join(HANG)).isTrue();
        }
        return parts.subList(2, parts.size());
    }
}
