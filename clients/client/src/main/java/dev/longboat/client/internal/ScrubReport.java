package dev.longboat.client.internal;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The state of the server's scrub, which searches the files of the store for damage. Immutable.
///
/// @param state          whether the scrub is running
/// @param passes         the number of complete passes over the store since the server started
/// @param file           the file that is being read; empty between passes
/// @param passBytes      the number of bytes read in the present pass, or in the last one
/// @param passBytesTotal the number of bytes that this pass had to read when it began
/// @param lastPass       when the last complete pass ended; empty if there has been none
/// @param bytesPerSecond how fast the scrub reads
/// @param findings       the damage that was found and still exists
/// @param healed         how many damaged files were found, and are whole again or no longer needed
public record ScrubReport(
        State state,
        long passes,
        String file,
        long passBytes,
        long passBytesTotal,
        Optional<Instant> lastPass,
        long bytesPerSecond,
        List<Finding> findings,
        long healed) {
    /// Whether the scrub is running.
    public enum State {
        /// No pass is under way.
        IDLE,
        /// A pass is under way.
        RUNNING,
        /// A pass is under way, but paused.
        PAUSED
    }

    /// What a call of `LongboatClient.scrub` does.
    public enum Action {
        /// Only returns the state.
        STATUS,
        /// Begins a pass, or continues the one that is paused.
        START,
        /// Pauses the pass until the next `START`.
        PAUSE
    }

    /// A damaged place in a file.
    ///
    /// @param file    the path of the file in the data directory, such as `tables/00000042.tbl`
    /// @param offset  the position of the first damaged byte
    /// @param problem what was expected there and what was found
    /// @param keys    a description of the keys that are affected, for people to read
    /// @param found   when the damage was found
    public record Finding(String file, long offset, String problem, String keys, Instant found) {}

    public ScrubReport {
        findings = List.copyOf(findings);
    }
}
