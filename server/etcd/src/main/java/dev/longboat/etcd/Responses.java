package dev.longboat.etcd;

import dev.longboat.calls.PacedSender;
import dev.longboat.calls.Responder;
import dev.longboat.grpc.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// What the [PendingResponse]s of a server share. Safe for concurrent use.
///
/// @param overdraft lets one response at a time hold more than its connection may. A sort has a
///     limit of its own, which can be above that share
/// @param waiting how many requests wait for the overdraft
record Responses(EtcdContext context, PacedSender sender, Semaphore overdraft, AtomicInteger waiting) {
    private static final int RETRY_MILLIS = 100;

    Responses(EtcdContext context) {
        this(context, new PacedSender(context.resources()), new Semaphore(1), new AtomicInteger());
    }

    /// The length of the longest response.
    int bytesMax() {
        return context.options().answerBytesMax();
    }

    /// Runs work on a reader, behind a barrier that has been passed. If the work finds no memory,
    /// it must give back what it has. It then runs again when the overdraft is free.
    void read(Responder responder, Runnable work) {
        context.resources().readers().readConfirmed(responder, () -> {
            try {
                work.run();
            } catch (RefusedException e) {
                if (e.failure().reason() != ErrorReason.OVERLOADED) {
                    throw e;
                }
                AtomicBoolean isGivenUp = new AtomicBoolean();
                responder.whenGivenUp(() -> isGivenUp.set(true));
                waiting.incrementAndGet();
                awaitOverdraft(isGivenUp, () -> read(responder, work));
            }
        });
    }

    private void awaitOverdraft(AtomicBoolean isGivenUp, Runnable then) {
        Runnable look = () -> {
            if (overdraft.availablePermits() > 0 || isGivenUp.get()) {
                waiting.decrementAndGet();
                then.run();
            } else {
                awaitOverdraft(isGivenUp, then);
            }
        };
        var _ = context.resources().timer().schedule(look, RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }
}
