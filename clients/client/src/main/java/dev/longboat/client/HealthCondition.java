package dev.longboat.client;

/// Something at a server that needs a person. Immutable.
///
/// @param name     its stable name, such as `space_low`. Later releases add more
/// @param critical whether calls fail or data is at stake; otherwise it is a warning
/// @param node     the node that it is about; empty for a single server or a whole cluster
/// @param message  what is wrong, in English
/// @param nextStep what to do, in English
public record HealthCondition(String name, boolean critical, String node, String message, String nextStep) {}
