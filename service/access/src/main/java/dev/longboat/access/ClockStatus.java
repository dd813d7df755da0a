package dev.longboat.access;

import java.time.Duration;
import java.time.Instant;

/// What a [StoreClock] says at one moment. Immutable.
public record ClockStatus(Instant now, Duration ahead) {}
