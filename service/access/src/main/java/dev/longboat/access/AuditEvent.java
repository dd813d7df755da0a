package dev.longboat.access;

/// An entry of the audit trail, such as a login or a refusal. Writes to ordinary keys are not among
/// them. Immutable.
///
/// @param id the revision at which it was stored
/// @param timeMillis when it happened, in milliseconds since 1970
/// @param user who did it; empty when it is not known
/// @param address where a login or a write to etcd came from; empty for other events
/// @param what a word for what happened, such as `login`, `refused` or `trim`
/// @param detail more about it, for people to read
public record AuditEvent(long id, long timeMillis, String user, String address, String what, String detail) {}
