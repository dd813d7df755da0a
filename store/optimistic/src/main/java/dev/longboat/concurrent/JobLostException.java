package dev.longboat.concurrent;

/// A [ClaimedJob] is no longer this worker's, so the call has written nothing. Immutable.
public final class JobLostException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /// @param message names the job, and says how its claim has ended
    public JobLostException(String message) {
        super(message);
    }
}
