package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.api.KeyEvent;
import dev.longboat.survey.Child;
import dev.longboat.survey.LazyChild;
import java.util.List;
import java.util.Optional;

/// Folders and keys in the order in which a tree shows them. Immutable.
///
/// @param revision the revision that was read
/// @param rows each is a [Row]
record TreeAnswer(long revision, Rows rows, Optional<List<PrefixName>> leftOut) {
    /// A line of the tree.
    sealed interface Row {}

    /// A folder.
    ///
    /// @param keys how many keys are in it, however deep
    /// @param estimated true if this is an estimate
    /// @param differs how many of them are different now, counted up to 10
    /// @param deleted true if it has only keys that were deleted
    /// @param depth how many folders it lies in
    record FolderRow(
            @JsonUnwrapped PrefixName name,
            long keys,
            Optional<Boolean> estimated,
            int differs,
            Optional<Boolean> deleted,
            int depth)
            implements Row {}

    /// A key.
    ///
    /// @param differs 1 if it is different now, otherwise 0
    /// @param deleted true if it was deleted
    record KeyRow(@JsonUnwrapped KeyName name, int differs, Optional<Boolean> deleted, int depth) implements Row {}

    /// A folder that nobody sees, and which was not counted.
    record UnseenFolderRow(@JsonUnwrapped PrefixName name, int depth) implements Row {}

    /// A key that nobody sees, and which was not compared with what it is now.
    record UnseenKeyRow(@JsonUnwrapped KeyName name, int depth) implements Row {}

    /// Stands at the end of a folder that has more than the tree shows.
    ///
    /// @param name the folder
    /// @param more always true
    record MoreRow(@JsonUnwrapped PrefixName name, int depth, boolean more) implements Row {}

    static Row row(Child child, int depth) {
        return switch (child) {
            case Child.Folder folder ->
                new FolderRow(
                        PrefixName.of(folder.prefix().bytes()),
                        folder.holds().keys(),
                        Json.ifTrue(!folder.holds().isExact()),
                        folder.differs(),
                        Json.ifTrue(folder.holds().keys() == 0),
                        depth);
            case Child.Leaf leaf ->
                new KeyRow(
                        KeyName.of(leaf.event().key()),
                        leaf.since().isPresent() ? 1 : 0,
                        Json.ifTrue(leaf.event() instanceof KeyEvent.Deleted),
                        depth);
        };
    }

    static Row unseen(LazyChild lazy, int depth) {
        return lazy.isFolder()
                ? new UnseenFolderRow(PrefixName.of(lazy.name().bytes()), depth)
                : new UnseenKeyRow(KeyName.of(lazy.name()), depth);
    }
}
