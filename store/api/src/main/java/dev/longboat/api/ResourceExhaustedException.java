package dev.longboat.api;

/// Thrown when there is no room for a write now. Nothing of it was done, and reads go on. The write
/// may succeed later.
public final class ResourceExhaustedException extends StoreException {
    private static final long serialVersionUID = 1L;

    /// Stands for a figure that is unknown or does not apply.
    private static final long NONE = -1;

    private final Reason reason;
    private final long actual;
    private final long limit;

    /// Says what has run out.
    public enum Reason {
        /// Space on the disk.
        DISK_FULL,
        /// Space within the store's quota.
        QUOTA_REACHED,
        /// Files that the process may have open.
        TOO_MANY_FILES,
        /// Leases that the store may have.
        TOO_MANY_LEASES,
        /// Memory for writes in flight, for example because the disk is slow, or a pause in which
        /// nobody changes the keys of a range that is to be reverted. The next try may succeed.
        OVERLOADED
    }

    public ResourceExhaustedException(Reason reason, String message) {
        this(reason, message, NONE, NONE);
    }

    /// Creates an exception with the figures that [#actual()] and [#limit()] return.
    public ResourceExhaustedException(Reason reason, String message, long actual, long limit) {
        super(message);
        this.reason = reason;
        this.actual = actual;
        this.limit = limit;
    }

    public ResourceExhaustedException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = reason;
        this.actual = NONE;
        this.limit = NONE;
    }

    /// Returns the exception for new values while the ballast is given up.
    ///
    /// @param met why the disk counts as full, such as the message of its error
    /// @param freeBytes how many bytes are free; -1 when this is unknown
    /// @param freeBytesNeeded how many bytes must be free before the call can succeed
    public static ResourceExhaustedException diskFull(String met, long freeBytes, long freeBytesNeeded) {
        String message = freeBytes >= freeBytesNeeded
                ? "the disk was full a moment ago (" + met + "): try again in a few seconds"
                : "the disk is full (" + met + "): puts are refused until " + lacking(freeBytes, freeBytesNeeded)
                        + "; reads, deletes, trims and purges go on: purge or trim, or make room on the disk";
        return new ResourceExhaustedException(Reason.DISK_FULL, message, freeBytes, freeBytesNeeded);
    }

    /// Returns the exception for deletes and removals while the disk is full and the remaining
    /// space is kept for work that frees some. The parameters are those of [#diskFull].
    public static ResourceExhaustedException diskFullForRemovals(String met, long freeBytes, long freeBytesNeeded) {
        String message = "the disk is full (" + met + "): this is refused until " + lacking(freeBytes, freeBytesNeeded)
                + ", which compaction needs to free space; try again a moment later, or make room on the disk";
        return new ResourceExhaustedException(Reason.DISK_FULL, message, freeBytes, freeBytesNeeded);
    }

    /// Returns the exception for new values while the live files take more than the quota, or did
    /// so a moment ago.
    public static ResourceExhaustedException overQuota(long usedBytes, long quotaBytes) {
        String until = usedBytes > quotaBytes
                ? "it takes " + size(usedBytes - quotaBytes) + " less"
                : "it has fitted again for a moment";
        String message = "the store has reached its quota of " + size(quotaBytes) + ": puts are refused until " + until
                + "; reads, deletes, trims and purges go on: purge or trim, or raise the quota"
                + " (purged keys still take the space of their names)";
        return new ResourceExhaustedException(Reason.QUOTA_REACHED, message, usedBytes, quotaBytes);
    }

    /// Returns the exception for a new lease while the store has as many leases as it may have.
    public static ResourceExhaustedException tooManyLeases(int count, int countMax) {
        String message = "there are " + count + " leases, at most " + countMax
                + " may be: revoke some, wait until some end, or allow more";
        return new ResourceExhaustedException(Reason.TOO_MANY_LEASES, message, count, countMax);
    }

    private static String lacking(long freeBytes, long freeBytesNeeded) {
        return freeBytes < 0
                ? size(freeBytesNeeded) + " are free"
                : size(freeBytesNeeded - freeBytes) + " more are free";
    }

    /// Returns a size for people, rounded up.
    private static String size(long bytes) {
        return bytes < 1 << 20 ? Math.ceilDiv(bytes, 1 << 10) + " KiB" : Math.ceilDiv(bytes, 1 << 20) + " MiB";
    }

    public Reason reason() {
        return reason;
    }

    /// The present figure: the free bytes of a full disk, the used bytes of the quota, or the
    /// number of leases. It is -1 when it is unknown or does not apply.
    public long actual() {
        return actual;
    }

    /// The limit that [#actual()] is compared with: the bytes that must be free, the quota, or the
    /// most leases. It is -1 when it does not apply.
    public long limit() {
        return limit;
    }

    @Override
    public Kind kind() {
        return Kind.EXHAUSTED;
    }
}
