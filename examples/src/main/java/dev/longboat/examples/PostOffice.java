package dev.longboat.examples;

import dev.longboat.api.Retention;
import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.concurrent.WorkerOptions;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

/// An application with settings, sessions and a queue: users post letters, and workers hand them to
/// a carrier. It runs on an embedded store or, in any number of copies, on a server. Safe for
/// concurrent use.
public final class PostOffice implements AutoCloseable {
    private static final Duration SESSION = Duration.ofMinutes(30);

    /// A new version may add a constant. Older workers leave such letters to the newer ones.
    public enum Postage {
        STANDARD,
        EXPRESS
    }

    /// A job of the queue.
    public record Letter(Postage postage, String user, String text) {
        static final Codec<Letter> CODEC = Codec.of(Letter::encode, Letter::decode);

        private byte[] encode() {
            return Codec.TEXT.encode(postage + "\n" + user + "\n" + text);
        }

        private static Letter decode(byte[] bytes) {
            String[] parts = Codec.TEXT.decode(bytes).split("\n", 3);
            return new Letter(Postage.valueOf(parts[0]), parts[1], parts[2]);
        }
    }

    /// Another system, which may be down.
    @FunctionalInterface
    public interface Carrier {
        /// Sends a letter. It may come again after a failure, with the same id.
        void send(String id, Letter letter, String footer) throws IOException;
    }

    private final TypedStore store;
    private final StoreMap<String, String> settings;
    private final StoreMap<UUID, Map.Entry<String, Instant>> sessions;
    private final StoreMap<String, Long> bills;
    private final JobQueue<Letter> letters;
    private final JobWorkers workers;

    /// Starts the workers. Close the application before its store.
    public PostOffice(TypedStore store, Carrier carrier) {
        this.store = store;
        settings = store.map("setting/", Codec.TEXT, Codec.TEXT);
        sessions = store.map("session/", Codec.UUID, Codec.pair(Codec.TEXT, Codec.INSTANT));
        bills = store.map("bill/", Codec.TEXT, Codec.DECIMAL);
        letters = store.queue("letter/", Letter.CODEC);
        workers = letters.startWorkers(WorkerOptions.of(4).withTimeLimit(Duration.ofMinutes(2)), job -> {
            carrier.send(job.id(), job.value(), settings.getOrDefault("footer", ""));
            job.finish(() -> bills.merge(job.value().user(), 1L, Long::sum)); // This counts exactly once.
        });
    }

    /// Returns the settings, whose past the store keeps.
    public StoreMap<String, String> settings() {
        return settings;
    }

    /// Begins a session. Its value has its end, because a time to live stops with the store.
    public UUID logIn(String user) {
        if (user.contains("\n")) {
            throw new IllegalArgumentException("a user's name is one line");
        }
        UUID session = UUID.randomUUID();
        sessions.set(session, Map.entry(user, Instant.now().plus(SESSION)), SESSION);
        return session;
    }

    /// Accepts a letter, and returns its id. A full store refuses it by an exception.
    public String post(UUID session, Postage postage, String text) {
        return store.atomically(() -> {
            Map.Entry<String, Instant> login = sessions.get(session);
            if (login == null || Instant.now().isAfter(login.getValue())) {
                throw new IllegalStateException("the session has ended: log in again");
            }
            return letters.add(new Letter(postage, login.getKey(), text));
        });
    }

    /// Returns how many letters were sent for a user.
    public long bill(String user) {
        return bills.getOrDefault(user, 0L);
    }

    /// Lets the running jobs end. The others stay in the store.
    @Override
    public void close() {
        workers.close();
    }

    /// Opens an embedded store, from its backups if the directory is gone. Its close takes a last
    /// backup.
    ///
    /// @param backups a directory on another disk, or `s3://bucket/prefix`; initialised once
    public static Store openStore(Path data, String backups) {
        BackupPlan plan = BackupPlan.to(backups).every(Duration.ofMinutes(1));
        ScheduledBackups.restoreIfEmpty(plan, data);
        StoreOptions options = StoreOptions.builder()
                .retention(new Retention.Age(Duration.ofDays(365)))
                .retentionFor("letter/", Duration.ofMinutes(1))
                .retentionFor("session/", Duration.ofHours(1))
                .dropsDeletedKeys(true)
                .build();
        Store store = Store.open(data, options);
        try {
            ScheduledBackups.start(store, plan);
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /// Posts one letter, at a server or in an embedded store.
    public static void main(String[] arguments) throws InterruptedException {
        if (arguments.length == 1) {
            try (LongboatClient client = LongboatClient.connect(arguments[0])) {
                run(client, System.out);
            }
        } else if (arguments.length == 2 && arguments[0].equals("--init-backups")) {
            ScheduledBackups.init(BackupPlan.to(arguments[1]));
        } else if (arguments.length == 2) {
            try (Store store = openStore(Path.of(arguments[0]), arguments[1])) {
                run(store, System.out);
            }
        } else {
            System.err.println(
                    "usage: PostOffice HOST:PORT, or PostOffice --init-backups BACKUPS and then PostOffice DATA BACKUPS");
            System.exit(2);
        }
    }

    static void run(TypedStore store, PrintStream out) throws InterruptedException {
        CountDownLatch sent = new CountDownLatch(1);
        PostOffice office = new PostOffice(store, (_, letter, footer) -> {
            out.println(letter.user() + " writes: " + letter.text() + " " + footer);
            sent.countDown();
        });
        try (office) {
            office.settings().putIfAbsent("footer", "Sent by boat.");
            office.post(office.logIn("ada"), Postage.EXPRESS, "Land ahead!");
            sent.await();
        }
        out.println("letters on ada's bill: " + office.bill("ada"));
    }
}
