package dev.longboat.releases.life;

/// A time at which each use works once. Immutable.
///
/// @param passes how often its checks run, so that a use can prepare something for each to use up
record Round(int number, int passes) {
    /// Returns the prefix of a use's keys in this round.
    String prefix(String folder) {
        return folder + "/" + number + "/";
    }
}
