package dev.longboat.server.node;

import dev.longboat.disk.FileErrors;
import dev.longboat.disk.internal.Platform;
import dev.longboat.mesh.Introduction;
import dev.longboat.text.TextReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A folder through which sites introduce themselves: each writes a file `NAME.site`, and trusts
/// those of the others. Confined to the thread `mesh`.
final class KeyFolder {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.KeyFolder");
    private static final String ENDING = ".site";

    private final Path folder;
    private final Set<String> complaints = ConcurrentHashMap.newKeySet();
    private boolean hasOffered;

    KeyFolder(Path folder) {
        this.folder = folder;
    }

    /// Returns the sites in the folder. What cannot be read or written is logged once.
    List<Introduction> exchange(Introduction own) {
        hasOffered = hasOffered || offer(own);
        return files().stream().flatMap(file -> read(file).stream()).toList();
    }

    /// Returns a file whose introduction passes a test, if there is one. Any thread may call this.
    Optional<Path> fileOf(Predicate<Introduction> isMeant) {
        return files().stream()
                .filter(file -> read(file).filter(isMeant).isPresent())
                .findFirst();
    }

    private List<Path> files() {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(ENDING)).toList();
        } catch (IOException | UncheckedIOException e) {
            complain(folder, e);
            return List.of();
        }
    }

    /// A folder that can only be read still introduces the others.
    private boolean offer(Introduction own) {
        try {
            Path draft = Files.createDirectories(folder).resolve(own.site() + ".new");
            Platform.here().replace(Files.writeString(draft, own + "\n"), folder.resolve(own.site() + ENDING));
            return true;
        } catch (IOException e) {
            complain(folder, e);
            return false;
        }
    }

    private Optional<Introduction> read(Path file) {
        try {
            return Optional.of(Introduction.parse(TextReader.readString(file)));
        } catch (IOException | IllegalArgumentException e) {
            complain(file, e);
            return Optional.empty();
        }
    }

    private void complain(Path place, Exception e) {
        if (complaints.add(place.toString())) {
            LOGGER.log(
                    System.Logger.Level.WARNING, "--site-keys: {0} cannot be used: {1}", place, FileErrors.describe(e));
        }
    }
}
