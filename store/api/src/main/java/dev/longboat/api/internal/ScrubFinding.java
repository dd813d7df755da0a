package dev.longboat.api.internal;

/// Damage that a scrub found in a running store. Immutable.
///
/// @param file its path below the data directory
/// @param offset the byte at which the damaged part begins
/// @param problem what was expected there, and what was found
/// @param keys which keys are affected, as text for people
/// @param foundMillis when it was found, in milliseconds since 1970
public record ScrubFinding(String file, long offset, String problem, String keys, long foundMillis) {}
