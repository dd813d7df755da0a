package dev.longboat.client;

/// Receives the progress of a streamed value. It is called on the thread that streams.
@FunctionalInterface
public interface Progress {
    /// Ignores all progress.
    Progress SILENT = (bytesDone, bytesTotal) -> {};

    /// Reports that `bytesDone` of `bytesTotal` have been transferred. The total is -1 if it is not
    /// known.
    void moved(long bytesDone, long bytesTotal);
}
