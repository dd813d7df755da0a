package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchRuntimeException;

import dev.longboat.api.Freshness;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Revisions;
import dev.longboat.api.StoreException.Kind;
import dev.longboat.api.Undo;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.Grant;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Role;
import dev.longboat.concurrent.ClaimedJob;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.concurrent.JobLostException;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.TypedStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// The contract on a `LongboatClient`, and what holds only for a client.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ClientContract extends TypedStoreContract {
    static final ClientOptions PATIENT = ClientOptions.DEFAULTS.deadline(HANG);

    @Override
    abstract LongboatClient store();

    abstract String endpoints();

    @Override
    TypedStore openAnother(Path directory) {
        return LongboatClient.connect(endpoints(), PATIENT);
    }

    @Override
    RuntimeException outage() {
        try (LongboatClient hasty =
                LongboatClient.connect(endpoints(), ClientOptions.DEFAULTS.deadline(Duration.ofNanos(1)))) {
            return catchRuntimeException(() -> hasty.get("a"));
        }
    }

    @Override
    void expireLeases(Duration ttl) {
        store().leases(0, 1000).leases().stream()
                .filter(each -> each.lease().ttl().equals(ttl))
                .forEach(each -> store().revoke(each.lease().id()));
    }

    @Override
    void trimTo(long revision) {
        store().trimTo(revision);
    }

    @Test
    void keysOfALease_areRefusedInsideATransaction() {
        long lease = store().put(prefix() + "a", "", HOUR).lease();
        assertThat(catchRuntimeException(() -> store().atomically(() -> store().lease(lease, Optional.empty(), 1))))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void closeOfAClient_reportsItsLocksAsLost_andThenReleasesThemAndItsJobs() throws InterruptedException {
        LongboatClient other = LongboatClient.connect(endpoints());
        JobQueue<String> queue = store().queue("closing/", Codec.TEXT);
        queue.add("a");
        Duration day = Duration.ofDays(1);
        try (FencedLock lock = other.reading(Freshness.OWN_WRITES)
                        .tryLock("closing", HANG, day)
                        .orElseThrow();
                ClaimedJob<String> job = other.queue("closing/", Codec.TEXT)
                        .withLease(day)
                        .claim(HANG)
                        .orElseThrow()) {
            other.reading(Freshness.OWN_WRITES).close();
            lock.requireHeld();
            var wasReported = elsewhere(() -> {
                try (FencedLock _ = store().lock("closing")) {
                    return lock.lost().isDone();
                }
            });
            assertThat(warningsOf("still holds", other::close))
                    .singleElement()
                    .asString()
                    .contains("the lock closing.");
            assertThat(List.of(lock.isHeld(), job.isHeld())).containsOnly(false);
            assertThat(wasReported.join()).isTrue();
            assertThatThrownBy(job::finish).isInstanceOf(JobLostException.class);
        }
        try (ClaimedJob<String> again = queue.claim(HANG).orElseThrow()) {
            assertThat(again.tries()).isOne();
        }
    }

    /// This comes last, because the first user locks the shared client out.
    @Test
    @Order(Integer.MAX_VALUE)
    void userOfOnePrefix_learnsTheRevision_andIsRefusedOtherKeys() {
        String prefix = filled("a");
        String password = "a long password";
        store().access().putUser("root", Optional.of(password), Optional.of(List.of("root")));
        try (LongboatClient root = loggedIn("root", password)) {
            root.access().putRole(new Role("app", List.of(new Grant(Grant.Right.WRITE, KeyRange.prefix(prefix)))));
            root.access().putUser("app", Optional.of(password), Optional.of(List.of("app")));
            try (LongboatClient app = loggedIn("app", password)) {
                long revision = root.put("secret", "").revision();

                assertThat(app.revision()).isEqualTo(revision);
                assertThat(app.atomically(app::revision)).isEqualTo(revision);
                assertThat(app.increment(prefix + "a")).isEqualTo(2);
                assertThat(app.undo(Undo.of(Revisions.of(app.revision())).within(KeyRange.prefix(prefix)))
                                .keys())
                        .isOne();
                assertFails(Kind.NOT_PERMITTED, () -> app.get("secret"));
                assertFails(
                        Kind.NOT_PERMITTED,
                        () -> app.transact(tx -> tx.put(prefix + "b", "").delete("secret")));
                assertFails(Kind.NOT_PERMITTED, () -> store().get(prefix + "a"));
                assertThat(shown(app.prefix(prefix))).isEqualTo("a=1");
            }
        }
    }

    private LongboatClient loggedIn(String user, String password) {
        return LongboatClient.connect(
                endpoints(),
                PATIENT.withToken(store().access().login(user, password, HOUR).token()));
    }
}
