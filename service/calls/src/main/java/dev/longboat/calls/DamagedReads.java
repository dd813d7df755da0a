package dev.longboat.calls;

import dev.longboat.proto.v1.NodeDamage;
import io.grpc.Status;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/// What callers are told when a read meets damage. Holds no state.
public final class DamagedReads {
    private DamagedReads() {}

    /// Returns `UNAVAILABLE` in place of `DATA_LOSS` while another node can answer, because clients
    /// then try again there. Any other status stays.
    public static Status status(Membership membership, Status status) {
        return status.getCode() == Status.Code.DATA_LOSS
                        && membership.here().getDamage().getFailsOver()
                ? Status.UNAVAILABLE.withDescription(status.getDescription())
                : status;
    }

    /// Returns the details of a failure, with the code that [#status] chooses.
    public static com.google.rpc.Status details(Membership membership, Failure failure) {
        Status told = failure.isApplied() ? failure.status() : status(membership, failure.status());
        return failure.details().toBuilder().setCode(told.getCode().value()).build();
    }

    /// Reads a long reply once without sending it, if the store is known to be damaged. Not every
    /// client can take an error after half a message. Blocks, and throws what the reading throws.
    static void rehearse(Membership membership, Reply reply) {
        if (membership.here().getDamage().getState() != NodeDamage.State.NONE) {
            try {
                reply.writeTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
