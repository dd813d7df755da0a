package dev.longboat.calls;

import dev.longboat.proto.v1.ReportedCondition;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// What needs a person, as the checks of a server have found it at one moment. Immutable.
///
/// @param conditions those of this server and of the other nodes that answer, the critical ones
///     first
/// @param own the types that this server has found itself
public record ConditionReport(List<ReportedCondition> conditions, Set<ConditionType> own) {
    /// The report of a server that has no trouble.
    public static final ConditionReport EMPTY = new ConditionReport(List.of(), Set.of());

    /// Returns the conditions that are more than advice, for callers who take any for a failure.
    public List<ReportedCondition> troubles() {
        return conditions.stream()
                .filter(condition -> !condition.getName().equals(ConditionType.OPTIONS_DIFFER.id()))
                .toList();
    }

    /// Returns what a caller may learn who cannot read all keys: some names, and no sentences.
    public List<ReportedCondition> unrestricted() {
        return conditions.stream()
                .filter(condition -> Stream.of(ConditionType.values())
                        .anyMatch(type -> type.is(ConditionType.Trait.UNRESTRICTED)
                                && type.id().equals(condition.getName())))
                .map(condition ->
                        condition.toBuilder().clearMessage().clearNextStep().build())
                .distinct()
                .toList();
    }
}
