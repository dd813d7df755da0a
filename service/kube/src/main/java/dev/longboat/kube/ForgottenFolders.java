package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.util.List;
import java.util.Optional;

/// The prefixes of a storage whose history does not reach back to some revision. Immutable.
///
/// @param root the storage's own prefix
/// @param prefixes as the store has them, with the root
public record ForgottenFolders(String root, List<String> prefixes) {
    /// Returns those of a revision; none for 0, which is the newest.
    public static ForgottenFolders at(Storage storage, long revision) {
        return new ForgottenFolders(storage.prefix(), storage.forgottenAt(revision));
    }

    /// Says that they are left out, if there are any.
    public Optional<Notice> notice() {
        return Optional.of(prefixes)
                .filter(all -> !all.isEmpty())
                .map(all -> Reason.PREFIXES_FORGOTTEN.of(String.join(", ", all)));
    }

    boolean has(String key) {
        return prefixes.stream().anyMatch((root + key)::startsWith);
    }

    /// Whether they have some of the keys of a folder.
    boolean touches(String folder) {
        return has(folder) || prefixes.stream().anyMatch(it -> it.startsWith(root + folder));
    }

    /// Returns the outermost folders that can be read again at a later revision.
    List<String> keptIn(ForgottenFolders later) {
        return prefixes.stream()
                .filter(it -> !later.prefixes.contains(it))
                .filter(it -> prefixes.stream().filter(it::startsWith).count() == 1)
                .map(it -> it.substring(Math.min(it.length(), root.length())))
                .toList();
    }
}
