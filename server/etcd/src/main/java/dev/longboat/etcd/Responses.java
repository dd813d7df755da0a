package dev.longboat.etcd;

import dev.longboat.calls.PacedSender;
import dev.longboat.calls.Responder;
/// What the [PendingResponse]s of a server share. Safe for concurrent use.
///
/// @param overdraft lets one response at a time hold more than its connection may. A sort and the
///     results of a commit have limits of their own, which can be above that share
import dev.longboat.grpc.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

record Responses(EtcdContext context, PacedSender sender, Semaphore overdraft) {
    private static final int RETRY_MILLIS = 100;

    Responses(EtcdContext context) {
        this(context, new PacedSender(context.resources()), new Semaphore(1));
    }

    /// The length of the longest response.
    int bytesMax() {
        return context.options().answerBytesMax();
    }

    /// Runs work on a reader, behind a barrier that has been passed. If the work finds no memory, it
    /// must give back what it has. It then runs again soon, until its caller gives up.
    void read(Responder responder, Runnable work) {
        context.resources().readers().readConfirmed(responder, () -> {
            try {
                work.run();
            } catch (RefusedException e) {
                if (e.failure().reason() != ErrorReason.OVERLOADED) {
                    throw e;
                }
                var _ = context.resources()
                        .timer()
                        .schedule(() -> read(responder, work), RETRY_MILLIS, TimeUnit.MILLISECONDS);
            }
        });
    }
}
