package dev.longboat.calls;

/// Carries a [Failure] from where a request is read to where its call is answered. It has no stack
/// trace, because the mistake is the caller's and not ours. Immutable.
public final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Failure failure;

    public RefusedException(Failure failure) {
        super(failure.message(), null, false, false);
        this.failure = failure;
    }

    /// The failure that the caller is told.
    public Failure failure() {
        return failure;
    }
}
