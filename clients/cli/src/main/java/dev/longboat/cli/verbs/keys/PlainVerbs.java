package dev.longboat.cli.verbs.keys;

import dev.longboat.cli.run.Verb;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Makes the everyday verbs as the parser does for a line without their options, or a
/// `set` with `--ttl`. Holds no state.
public final class PlainVerbs {
    private PlainVerbs() {}

    /// Returns empty if the verb is none of them, or if the parser must judge its parameters.
    ///
    /// @param ttl the value of `--ttl`, if the line has it
    public static Optional<Verb> of(Class<?> type, List<String> parameters, @Nullable String ttl) {
        int count = parameters.size();
        if (type == SetVerb.class && count == 2) {
            return Optional.of(new SetVerb().with(parameters.getFirst(), parameters.getLast(), ttl));
        } else if (ttl != null) {
            return Optional.empty();
        } else if (type == KeysVerb.class && count <= 1) {
            return Optional.of(new KeysVerb().with(count == 0 ? "" : parameters.getFirst()));
        } else if (count == 0) {
            return Optional.empty();
        } else if (type == GetVerb.class) {
            return Optional.of(new GetVerb().with(parameters));
        } else if (type == DelVerb.class) {
            return Optional.of(new DelVerb().with(parameters));
        } else if (type == ExistsVerb.class) {
            return Optional.of(new ExistsVerb().with(parameters));
        } else if (type == IncrVerb.class && count == 1) {
            return Optional.of(new IncrVerb().with(parameters.getFirst()));
        } else if (type == GetPrefixVerb.class && count == 1) {
            return Optional.of(new GetPrefixVerb().with(parameters.getFirst()));
        }
        return Optional.empty();
    }
}
