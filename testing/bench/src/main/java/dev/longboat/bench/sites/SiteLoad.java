package dev.longboat.bench.sites;

import com.google.protobuf.ByteString;
import dev.longboat.bench.checking.Tally;
import dev.longboat.bench.sites.SiteSnapshot.Put;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.DeleteResponse;
import dev.longboat.rig.Node;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/// The load on some sites. Each has a client that puts and deletes at a bounded rate, both keys of
/// its own and keys that all write. Confined to the thread that made it.
final class SiteLoad implements AutoCloseable {
    /// How many keys each site has for itself, and how many all have together.
    private static final int KEYS = 20;

    private static final int SHARED_PERCENT = 30;
    private static final int DELETE_PERCENT = 15;

    private final AcknowledgedWrites writes;
    private final Tally tally;
    private final List<Thread> clients = new ArrayList<>();
    private volatile boolean isOver;

    /// Starts the clients.
    ///
    /// @param perSecond how many writes all make together, at most
    SiteLoad(List<Node> sites, int perSecond, Random random, AcknowledgedWrites writes, Tally tally) {
        this.writes = writes;
        this.tally = tally;
        Duration gap = Duration.ofSeconds(sites.size()).dividedBy(perSecond);
        for (Node site : sites) {
            Random own = new Random(random.nextLong());
            clients.add(Thread.ofPlatform().daemon().start(() -> work(site, gap, own)));
        }
    }

    private void work(Node site, Duration gap, Random random) {
        for (int turn = 0; !isOver; turn++) {
            long due = System.nanoTime() + gap.toNanos();
            String owner = random.nextInt(100) < SHARED_PERCENT ? "all" : site.toString();
            String key = writes.key(owner + "/" + random.nextInt(KEYS));
            try {
                if (random.nextInt(100) < DELETE_PERCENT) {
                    delete(site, key);
                } else {
                    var _ = writes.put(site, key, site + "-" + turn);
                    tally.acknowledged(1);
                }
            } catch (StatusRuntimeException e) {
                failed(site, e);
            }
            LockSupport.parkNanos(due - System.nanoTime());
        }
    }

    private void delete(Node site, String key) {
        DeleteResponse answer = SiteSnapshot.store(site.channel())
                .delete(DeleteRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setReturnPrevious(true)
                        .build());
        if (answer.getDeleted()) {
            writes.deleted(Put.of(
                    answer.getPrevious().getVersion(), answer.getPrevious().getValue()));
        }
        tally.acknowledged(answer.getDeleted() ? 1 : 0);
    }

    /// Counts a call that has failed. A site that was killed is unavailable, and the call in which
    /// it died may end in any way that a broken connection has.
    private void failed(Node site, StatusRuntimeException failure) {
        Status.Code code = failure.getStatus().getCode();
        tally.doubted();
        tally.compared(
                code == Status.Code.UNAVAILABLE || failure.getCause() != null,
                () -> site + " answers a write with " + failure.getMessage());
    }

    /// Ends the load. All calls have ended when this returns.
    @Override
    public void close() {
        isOver = true;
        try {
            for (Thread client : clients) {
                client.join();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
