package dev.longboat.calls;

import dev.longboat.proto.v1.ErrorReason;
/// Carries a [Failure] from where a request is read to where its call is answered. It has no stack
/// trace, because the mistake is the caller's and not ours. Immutable.

public final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Failure failure;

    public RefusedException(Failure failure) {
        super(failure.message(), null, false, false);
        this.failure = failure;
    }

    /// Carries the failure that [Failure#of] makes.
    public RefusedException(ErrorReason reason, String message, Object... namesAndValues) {
        this(Failure.of(reason, message, namesAndValues));
    }

    /// The failure that the caller is told.
    public Failure failure() {
        return failure;
    }
}
