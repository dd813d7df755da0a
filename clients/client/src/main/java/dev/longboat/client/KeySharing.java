package dev.longboat.client;

import java.time.Duration;
import java.util.Optional;

/// What other sites have to do with a key. Immutable.
///
/// @param isShared  whether the server is a site that exchanges the key with others
/// @param leaseSite the other site whose lease holds the newest version
/// @param leaseTtl  the time to live of that lease, or zero. Only its site knows how much is left
public record KeySharing(boolean isShared, Optional<String> leaseSite, Duration leaseTtl) {}
