package dev.longboat.examples;

import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.*;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/// What loops around `runNext` and `claim` rely on. The argument is a directory, or the address of
/// a server. A second argument names the part that a child process plays.
public final class QueueTour {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final int RESTARTS_MAX = 8;

    private static String place;

    public static void main(String[] arguments) throws Exception {
        place = arguments[0];
        if (arguments.length > 1) {
            child(arguments[1]);
        }
        try (AutoCloseable store = open()) {
            orderOfRunNext((TypedStore) store);
            orderOfClaim((TypedStore) store);
            backoff((TypedStore) store);
            List.of("hangs", "good").forEach(queue(store, "closed/")::add);
            List.of("hangs", "good").forEach(queue(store, "stopped/")::add);
            queue(store, "order/").add("order");
        }
        storeClosedUnderAClaim();
        if (!isServed()) {
            workerStoppedInAJob();
        }
        crashBesideAnotherQueue();
    }

    private static boolean isServed() {
        return place.contains(":");
    }

    private static AutoCloseable open() {
        return isServed()
                ? LongboatClient.connect(place)
                : Store.open(Path.of(place), StoreOptions.builder().ballastBytes(0).leasesMax(20).build());
    }

    private static JobQueue<String> queue(Object store, String name) {
        return ((TypedStore) store).queue(name, Codec.TEXT);
    }

    private static List<String> failed(JobQueue<String> jobs) {
        return jobs.failed().map(job -> Codec.TEXT.decode(job.bytes())).toList();
    }

    private static void orderOfRunNext(TypedStore store) throws InterruptedException {
        JobQueue<String> jobs = queue(store, "price/");
        StoreMap<String, String> prices = store.map("current/", Codec.TEXT, Codec.TEXT);
        List.of("10", "20", "30").forEach(jobs::add);
        List<String> runs = new ArrayList<>();
        while (jobs.runNext(Duration.ofSeconds(1), job -> {
            runs.add(job.value());
            if (job.value().equals("10") && job.tries() == 1) {
                throw new IOException("busy");
            }
            job.finish(() -> prices.set("price", job.value()));
        })) {}
        System.out.println("runNext has run " + runs + ", and the price is " + prices.get("price"));
    }

    private static void orderOfClaim(TypedStore store) throws InterruptedException {
        JobQueue<String> jobs = queue(store, "by-hand/").withTries(100);
        List.of("first", "second").forEach(jobs::add);
        List<String> finished = new ArrayList<>();
        while (jobs.size() > 0) {
            try (ClaimedJob<String> job = jobs.claim(LONG).orElseThrow()) {
                if (job.value().equals("first") && job.tries() < 8) {
                    job.fail("busy");
                } else {
                    job.finish();
                    finished.add(job.value() + " in try " + job.tries());
                }
            }
        }
        System.out.println("claim has finished " + finished);
    }

    private static void backoff(TypedStore store) throws Exception {
        JobQueue<String> jobs = queue(store, "limited/");
        store.atomically(() -> {
            for (int i = 0; i < 200; i++) {
                jobs.add("call " + i);
            }
        });
        long began = System.nanoTime();
        for (int i = 0; i < 2; i++) {
            jobs.runNext(LONG, job -> {
                throw new IOException("too many requests");
            });
        }
        boolean hasRested = System.nanoTime() - began >= TimeUnit.MILLISECONDS.toNanos(400 + 800);
        System.out.println("after two failures the worker has rested: " + hasRested);
        FutureTask<Boolean> other = new FutureTask<>(() -> jobs.runNext(
                Duration.ZERO, job -> System.out.println("another thread runs " + job.value() + " in try " + job.tries())));
        new Thread(other).start();
        other.get();
    }

    private static void storeClosedUnderAClaim() throws Exception {
        for (int opening = 0; opening < RESTARTS_MAX; opening++) {
            try (AutoCloseable store = open()) {
                JobQueue<String> jobs = queue(store, "closed/").withTries(2);
                ClaimedJob<String> job = jobs.claim(LONG).orElseThrow();
                if (job.value().equals("good")) {
                    job.finish();
                    System.out.println("after some closes good has run, and set aside is " + failed(jobs));
                    return;
                }
            }
        }
    }

    private static void workerStoppedInAJob() throws Exception {
        for (int run = 0; run < RESTARTS_MAX; run++) {
            Process worker = start("hang");
            boolean hangs = worker.inputReader().lines().anyMatch("hangs"::equals);
            worker.destroy();
            worker.waitFor();
            if (!hangs) {
                break;
            }
        }
        try (AutoCloseable store = open()) {
            JobQueue<String> jobs = queue(store, "stopped/");
            System.out.println("after some stops " + jobs.size() + " jobs are left, and set aside is " + failed(jobs));
        }
    }

    private static void crashBesideAnotherQueue() throws Exception {
        start("crash").waitFor();
        try (AutoCloseable store = open()) {
            JobQueue<String> orders = queue(store, "order/").withTries(2);
            JobQueue<String> mails = queue(store, "mail/");
            CountDownLatch sent = new CountDownLatch(1);
            FutureTask<Boolean> mailer = new FutureTask<>(() -> mails.runNext(LONG.multipliedBy(4), job -> sent.countDown()));
            new Thread(mailer).start();
            orders.runNext(LONG, job -> {
                mails.add("thank you");
                if (!sent.await(20, TimeUnit.SECONDS)) {
                    throw new IOException("the mail is not sent");
                }
            });
            mailer.get();
            System.out.println("after a crash " + orders.size() + " orders are left, and set aside is " + failed(orders));
        }
    }

    private static Process start(String part) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        QueueTour.class.getName(),
                        place,
                        part)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static void child(String part) throws InterruptedException {
        AutoCloseable store = open();
        if (part.equals("crash")) {
            queue(store, "order/").withLease(Duration.ofSeconds(3)).claim(LONG).orElseThrow();
        } else {
            JobQueue<String> jobs = queue(store, "stopped/").withTries(1);
            while (jobs.runNext(Duration.ZERO, job -> {
                System.out.println(job.value());
                if (job.value().equals("hangs")) {
                    new CountDownLatch(1).await();
                }
            })) {}
        }
        Runtime.getRuntime().halt(0);
    }
}
