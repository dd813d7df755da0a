package dev.longboat.api.internal;

import java.util.List;

/// The state and progress of the scrub since the store was opened. Immutable.
///
/// @param state whether a pass is under way
/// @param passes the number of passes that were completed
/// @param file the file that is being read; empty between passes
/// @param bytes the bytes read in all passes
/// @param passBytes the bytes read in this pass, or in the last one
/// @param passBytesTotal the bytes that this pass had to read when it began
/// @param lastPassMillis when the last complete pass ended, in milliseconds since 1970; 0 for never
/// @param bytesPerSecond the highest rate at which it reads
/// @param findings the damaged files, each listed once
/// @param healed how many files were listed before, and are whole again or no longer needed
public record ScrubStatus(
        State state,
        long passes,
        String file,
        long bytes,
        long passBytes,
        long passBytesTotal,
        long lastPassMillis,
        long bytesPerSecond,
        List<ScrubFinding> findings,
        long healed) {
    /// Whether a pass is under way.
    public enum State {
        /// No pass is under way.
        IDLE,
        /// A pass is reading files.
        RUNNING,
        /// A pass waits until it is started again.
        PAUSED
    }

    public ScrubStatus {
        findings = List.copyOf(findings);
    }
}
