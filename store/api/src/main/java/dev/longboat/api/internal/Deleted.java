package dev.longboat.api.internal;

/// What `StoreCore.deleteAll` has done. Immutable.
///
/// @param revision the revision of the change; 0 when nothing changed
/// @param keys how many keys were deleted
public record Deleted(long revision, long keys) {}
