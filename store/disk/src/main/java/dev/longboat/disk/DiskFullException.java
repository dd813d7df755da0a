package dev.longboat.disk;

import java.io.IOException;

/// Thrown when the disk or the quota has no space for a write. Earlier bytes are as durable as they
/// were before.
public final class DiskFullException extends ExhaustedException {
    private static final long serialVersionUID = 1L;

    public DiskFullException(String message) {
        super(message);
    }

    public DiskFullException(String message, Throwable cause) {
        super(message, cause);
    }

    /// Returns what to throw for the failed sync of a file that is deleted then, so that its bytes
    /// do not matter. File systems that allocate late, such as NFS, report a full disk only there.
    public static IOException ofDiscarded(IOException failedSync) {
        String message = String.valueOf(failedSync.getMessage());
        return LinuxErrors.isFull(message) ? new DiskFullException(message, failedSync) : failedSync;
    }
}
