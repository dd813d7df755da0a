package dev.longboat.client;

import java.time.Duration;
import java.time.Instant;

/// How the last commit of a store stands to the clock of its server. Immutable.
///
/// @param time  what the server's clock says
/// @param ahead how far the last commit is ahead of that; zero up to five seconds
public record ClockReading(Instant time, Duration ahead) {}
