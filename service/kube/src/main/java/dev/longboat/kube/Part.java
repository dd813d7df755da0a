package dev.longboat.kube;

import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A piece of a stored value, which can be compared and moved to another value without being
/// understood. Messages and maps have children. Lists have none: they move as a whole. Immutable.
sealed interface Part permits JsonPart, WirePart {
    /// Whether it can have children.
    boolean isBranch();

    /// Returns its fields by their names, in a map that the caller may change.
    Map<String, Part> children();

    /// Returns a branch of the same type with other fields.
    Part with(Map<String, Part> children);

    ByteString bytes();

    /// Whether it means the same as its absence.
    boolean isUnset();

    static Map<String, Part> childrenOf(@Nullable Part part) {
        return part == null ? new LinkedHashMap<>() : part.children();
    }

    /// Returns a part in which one path is as in a donor. Null stands for a part that is absent.
    static @Nullable Part graft(@Nullable Part part, @Nullable Part donor, List<String> path) {
        Part shape = part == null ? donor : part;
        if (path.isEmpty() || shape == null || !shape.isBranch()) {
            return donor;
        }
        Map<String, Part> children = childrenOf(part);
        children.compute(
                path.getFirst(),
                (name, child) -> graft(child, childrenOf(donor).get(name), path.subList(1, path.size())));
        return children.isEmpty() && donor == null ? null : shape.with(children);
    }
}
