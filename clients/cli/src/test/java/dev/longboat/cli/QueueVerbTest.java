package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobCounts;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.WorkerOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `queue` shows and changes a real queue, which has a job in each state.
@Tag("ci")
final class QueueVerbTest {
    @AutoClose
    private final BackedUpStore it;

    private final JobQueue<String> jobs;
    private final String failed;
    private final String running;
    private final String paused;
    private final String waiting;

    QueueVerbTest(@TempDir Path directory) throws Exception {
        it = new BackedUpStore(directory);
        jobs = it.store.queue("mail/", Codec.TEXT).withLease(Duration.ofHours(1));
        failed = jobs.add("a");
        jobs.withTries(1).claim(Duration.ZERO).orElseThrow().fail("no\npaper");
        running = jobs.add("b");
        var _ = jobs.claim(Duration.ZERO).orElseThrow();
        paused = jobs.add("c");
        WorkerOptions patient = WorkerOptions.of(1).withPauses(Duration.ofHours(1), Duration.ofHours(1));
        try (JobWorkers _ = jobs.startWorkers(patient, _ -> {
            throw new IOException("no ink");
        })) {
            while (jobs.counts().paused() == 0) {
                Thread.sleep(10); // The worker has its own thread.
            }
        }
        waiting = jobs.add("d");
    }

    @Test
    void list_showsALongReasonWithItsCause() throws InterruptedException {
        JobQueue<String> other = it.store.queue("other/", Codec.TEXT).withTries(1);
        String reason = "x".repeat(100) + ", caused by a jam";
        other.add("a");
        other.claim(Duration.ZERO).orElseThrow().fail(reason);
        assertThat(it.run(0, "queue list other/ -o table")).contains(reason);
    }

    @Test
    void countAndList_showEveryState_withTheReasons_alsoOfABackup() {
        it.backUp();
        for (String source : List.of("", " --backup BACKUP --context unknown")) {
            assertThat(it.run(0, "queue count mail -o json" + source))
                    .startsWith("{\"waiting\":1,\"paused\":1,\"running\":1,\"failed\":1}");
            assertThat(it.run(0, "queue list mail/ -o table" + source))
                    .containsPattern(failed + " +failed +1 .*no.+paper")
                    .containsPattern(running + " +running +1")
                    .containsPattern(paused + " +paused +1 .*no ink")
                    .containsPattern(waiting + " +waiting +0");
        }
        assertThat(it.run(0, "queue list mail/ --state paused -o csv"))
                .contains(paused)
                .doesNotContain(failed, waiting);
        assertThat(it.run(0, "queue list mail/ --limit 1 -o json"))
                .contains(failed, "there are more")
                .doesNotContain(running);
        assertThat(it.run(0, "queue count male/")).contains("is empty, or no queue");
    }

    @Test
    void discardOfSeveralJobs_isOneChange_thatCanBeUndone() {
        JobCounts before = jobs.counts();
        long change = it.store.revision() + 1;

        assertThat(it.run(0, "queue discard mail/ -m spam " + failed + " " + waiting))
                .contains("lbclient undo " + change);

        assertThat(it.run(0, "history --prefix mail/ --limit 1"))
                .startsWith(change + "\t")
                .contains("spam");
        it.run(0, "undo " + change);
        assertThat(jobs.counts()).isEqualTo(before);
    }

    @Test
    void retry_takesFailedAndPausedJobs() {
        assertThat(it.run(0, "queue retry mail/ --all -o raw")).isEqualTo("jobs_changed=1\n");
        assertThat(jobs.counts()).isEqualTo(new JobCounts(2, 1, 1, 0));
        assertThat(it.run(3, "queue retry mail/ nothing " + paused + " " + running))
                .contains("job nothing", "job " + running);
        assertThat(jobs.counts()).isEqualTo(new JobCounts(3, 0, 1, 0));
    }

    @Test
    void retry_ofABackup_namesTheWayForAStoppedStore() {
        assertThat(it.run(2, "queue retry mail/ --all --backup BACKUP")).contains("only reads", "lbserver --data");
    }

    @Test
    void discard_takesOnlyWhatIsNamed_andNoRunningJob() {
        for (String wrong : List.of(
                "",
                " --all " + failed,
                " --all --state running",
                " --all --limit 1",
                " --all --backup BACKUP",
                " --state failed " + waiting)) {
            it.run(2, "queue discard mail/" + wrong);
        }
        assertThat(jobs.counts()).isEqualTo(new JobCounts(1, 1, 1, 1));
        it.run(0, "queue discard mail/ --all");
        assertThat(jobs.counts()).isEqualTo(new JobCounts(1, 1, 1, 0));
        it.run(0, "queue discard mail/ --all --state paused");
        assertThat(jobs.counts()).isEqualTo(new JobCounts(1, 0, 1, 0));
        it.run(3, "queue discard mail/ " + running + " " + waiting);
        assertThat(it.values("mail/").keySet()).hasSize(3).allMatch(key -> key.contains(running));
    }
}
