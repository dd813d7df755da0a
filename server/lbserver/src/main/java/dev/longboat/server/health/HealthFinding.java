package dev.longboat.server.health;

import dev.longboat.calls.ConditionType;

/// A condition that holds at this server. Immutable.
///
/// @param subject tells several of one type apart, such as the name of a silent node
/// @param message what is wrong, in whole sentences
/// @param nextStep what a person should do, in whole sentences
public record HealthFinding(ConditionType type, String subject, String message, String nextStep) {
    /// Makes the only finding of its type.
    public HealthFinding(ConditionType type, String message, String nextStep) {
        this(type, "", message, nextStep);
    }

    /// Gives a clause, such as the message of an exception, a capital and a full stop.
    public static String sentence(String clause) {
        return Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + (clause.endsWith(".") ? "" : ".");
    }
}
