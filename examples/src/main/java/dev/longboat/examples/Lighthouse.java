package dev.longboat.examples;

import dev.longboat.api.Commit;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.FencedLock;
import dev.longboat.quorum.Quorum;
import dev.longboat.quorum.Subscription;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;

/// Three processes keep a light, without any server. They elect a keeper, who counts its flashes,
/// and all three watch them. Kill any process: the count goes on, and no number is skipped or used
/// twice. Confined to the main thread, except for [#see].
///
/// ```sh
/// scripts/lighthouse a    # and b and c, each in a terminal of its own
/// ```
public final class Lighthouse {
    private static final String MEMBERS = "a=localhost:7201,b=localhost:7202,c=localhost:7203";
    private static final String KEEPER = "lighthouse/keeper";
    private static final String FLASH = "lighthouse/flash";
    private static final Duration TTL = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Quorum quorum;

    private Lighthouse(Quorum quorum) {
        this.quorum = quorum;
    }

    /// Takes the name of this process, and perhaps another list of members and a directory.
    public static void main(String[] arguments) {
        if (arguments.length == 0) {
            System.err.println("usage: lighthouse a|b|c [MEMBERS [DIRECTORY]]");
            System.exit(2);
        }
        String name = arguments[0];
        String members = arguments.length > 1 ? arguments[1] : MEMBERS;
        Path directory = Path.of(arguments.length > 2 ? arguments[2] : "data/lighthouse", name);

        interruptAtShutdown(Thread.currentThread());
        // Beginning at revision 1, a process also sees what has happened while it was away.
        try (Quorum quorum = Quorum.open(directory, name, members);
                Subscription _ = quorum.subscribe(WatchQuery.key(FLASH).from(1), Lighthouse::see)) {
            new Lighthouse(quorum).serve();
        } catch (InterruptedException | InterruptedIOException _) {
            System.out.println("stopped");
        } catch (IOException | IllegalArgumentException e) {
            System.err.println("lighthouse: " + e.getMessage());
            Runtime.getRuntime().halt(1); // Exiting would wait for this thread.
        }
    }

    /// On Ctrl-C or SIGTERM, the main thread closes its lock and the quorum. So another process
    /// takes over at once, and need not wait until the lock's time to live has passed.
    private static void interruptAtShutdown(Thread main) {
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> {
            main.interrupt();
            try {
                var _ = main.join(TTL);
            } catch (InterruptedException _) {
                // The process ends now.
            }
        }));
    }

    private static void see(WatchEvent event) {
        if (event instanceof WatchEvent.Put put) {
            System.out.println("seen: flash " + put.now().value().text());
        }
    }

    /// An election is a lock: whoever has it leads, and the others wait for it.
    private void serve() throws InterruptedException {
        while (true) {
            try (FencedLock lock = quorum.lock(KEEPER, TTL)) {
                System.out.println("I keep the light now");
                while (lock.isHeldAfter(PAUSE)) {
                    flash(lock);
                }
                System.out.println("I have lost the light");
            }
        }
    }

    /// The condition stops a keeper that was paused, and has not noticed that it has a successor.
    private void flash(FencedLock lock) {
        try {
            long number = 1
                    + quorum.get(FLASH)
                            .map(last -> Long.parseLong(last.value().text()))
                            .orElse(0L);
            Commit commit =
                    quorum.commit(Transaction.when(lock.condition()).then(Operation.put(FLASH, Long.toString(number))));
            if (commit.succeeded()) {
                System.out.println("made: flash " + number);
            }
        } catch (NotLeadingException e) {
            System.out.println("no flash this time: " + e.getMessage());
        }
    }
}
