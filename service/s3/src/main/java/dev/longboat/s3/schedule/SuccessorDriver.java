package dev.longboat.s3.schedule;

import dev.longboat.disk.Clock;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Randomness;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.S3Options;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/// Makes a server, cluster or program that has no store yet the owner of its destination, so that
/// it restores the last backup of the former owner, and nobody else does. A thread renews the
/// [OwnerLease] during the restore. Confined to one thread at a time.
public final class SuccessorDriver {
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int PAUSES_PER_WARNING = 120;

    private final OwnerLease lease;
    private final OwnerLease.Claimant claimant;
    private final Path data;
    private CompletableFuture<Boolean> renewalEnd = new CompletableFuture<>();

    /// @param founder what the nodes of a new cluster return as [BackupOrigin#founder]; empty for a
    ///     single store
    public SuccessorDriver(BackupLocation place, S3Options s3, Path data, Optional<String> founder) {
        String name = founder.orElseGet(() ->
                "successor-" + HexFormat.of().toHexDigits(Randomness.system().nextLong()));
        this.lease = new OwnerLease(() -> place.openForSchedule(s3), Clock.system());
        this.claimant = new OwnerLease.Claimant(name, "", BackupOrigin.addressOf(data), false);
        this.data = data;
    }

    /// Takes or keeps the lease if it can.
    ///
    /// @return for whom it must wait, and how to deploy instead; empty if it is the owner
    public Optional<String> objection() throws IOException {
        Optional<String> owner = lease.claim(claimant);
        if (owner.isEmpty()) {
            lease.disconnect();
        }
        return owner.map(clause -> clause + ". This start goes on when that owner has stopped, or has been silent for "
                + OwnerLease.LIFE.toSeconds() + " s. Stop the old instance before you start a new one (in Kubernetes,"
                + " use the strategy Recreate), and give a test copy another destination");
    }

    /// Waits until it is the owner.
    ///
    /// @throws CancellationException when the thread is interrupted
    public void await() throws IOException {
        for (int pauses = 0; ; pauses++) {
            Optional<String> objection = objection();
            if (objection.isEmpty()) {
                return;
            } else if (pauses % PAUSES_PER_WARNING == 0) {
                BackupLog.LOGGER.log(Level.WARNING, "the restore waits, because " + objection.get());
            }
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new CancellationException("interrupted while " + objection.get());
            }
        }
    }

    /// Renews the lease until [#stopRenewing], [#passToStore] or [#release].
    public void startRenewing() {
        stopRenewing();
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        renewalEnd = end;
        Thread.ofPlatform().daemon().name("lb-successor").start(() -> {
            while (!end.isDone()) {
                lease.renew();
                LockSupport.parkNanos(PAUSE.toNanos());
            }
            lease.disconnect();
        });
    }

    public void stopRenewing() {
        renewalEnd.complete(true);
    }

    /// Gives the lease to the single store in the directory, whose schedule goes on with it. An
    /// empty directory gets the identity of its future store.
    public void passToStore() throws IOException {
        stopRenewing();
        try (DataDirectory directory = DataDirectory.open(data)) {
            lease.passTo(BackupOrigin.OfServer.seriesOf(directory.identity().node()));
        }
    }

    /// Gives up the lease, unless it has been passed on.
    public void release() {
        stopRenewing();
        lease.release();
    }
}
