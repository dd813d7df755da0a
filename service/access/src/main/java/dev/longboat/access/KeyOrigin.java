package dev.longboat.access;

import dev.longboat.api.internal.Update;
import java.util.Optional;

/// What sites have to do with a key. Immutable.
///
/// @param isShared whether the store is a site that exchanges the key with others
/// @param leasedElsewhere its newest put, if that has a lease at another site
public record KeyOrigin(boolean isShared, Optional<Update> leasedElsewhere) {}
