package dev.longboat.s3;

import dev.longboat.api.BackupException;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.Piece;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where backups are, as a user names it: a path, or `s3://bucket/prefix`. An ending such as
/// `/backups/0000000012` names one backup of a [BackupRepository]. Safe for concurrent use.
public final class BackupLocation {
    static final String SCHEME = "s3://";

    private static final Pattern URL = Pattern.compile("(?is)[a-z][a-z0-9+]*://.*");
    private static final Pattern BUCKET = Pattern.compile(
            "(?i:" + SCHEME + ")([A-Za-z0-9][\\w.-]{1,61}[A-Za-z0-9])((?:/(?!\\.\\.?(?:/|$))[^/]+)*)/?");
    private static final String SEPARATOR = "[/\\" + File.separator + "]";
    private static final Pattern ONE_BACKUP =
            Pattern.compile("(.+)" + SEPARATOR + "backups" + SEPARATOR + "([0-9]{10})");
    private static final Set<String> IN_A_REPOSITORY = Set.of("backups", "pieces", "owner", "LOCK", "INCOMING");

    private final String text;
    private final Optional<Path> keyFile;
    private final Optional<BackupVolume> volume;

    private BackupLocation(String text, Optional<Path> keyFile) {
        this.text = text;
        this.keyFile = keyFile;
        this.volume = path().map(path -> new BackupVolume(path, Path.of("/")));
    }

    /// Returns this location with the file of its [BackupKey], which is read at each opening.
    public BackupLocation withKeyFile(Optional<Path> file) {
        return new BackupLocation(text, file);
    }

    public boolean isEncrypted() {
        return keyFile.isPresent();
    }

    /// Returns the number of the one backup that is named; empty for a whole repository.
    public OptionalLong number() {
        Matcher one = ONE_BACKUP.matcher(text);
        return one.matches() ? OptionalLong.of(Long.parseLong(one.group(2))) : OptionalLong.empty();
    }

    /// Whether another location is in the same repository.
    public boolean isBeside(BackupLocation other) {
        return normalRoot().equals(other.normalRoot());
    }

    private String normalRoot() {
        return isUrl(text)
                ? root().replaceFirst("/$", "")
                : Path.of(root()).toAbsolutePath().normalize().toString();
    }

    private String root() {
        Matcher one = ONE_BACKUP.matcher(text);
        return one.matches() ? one.group(1) : text;
    }

    /// Returns the location that a text names; empty if it is a URL, but not that of a bucket.
    public static Optional<BackupLocation> parse(String text) {
        boolean isValid = isUrl(text) ? BUCKET.matcher(text).matches() : isPath(text);
        return isValid ? Optional.of(new BackupLocation(text, Optional.empty())) : Optional.empty();
    }

    /// Whether this system can have such a path.
    public static boolean isPath(String text) {
        try {
            var _ = Path.of(text);
            return true;
        } catch (InvalidPathException _) {
            return false;
        }
    }

    /// Whether a text has the form of a URL, and so is no path.
    public static boolean isUrl(String text) {
        return URL.matcher(text).matches();
    }

    /// Returns the path; empty for a bucket.
    public Optional<Path> path() {
        return isUrl(text) ? Optional.empty() : Optional.of(Path.of(text));
    }

    /// Whether this is a repository or one of its backups. If not, it may be a backup directory, an
    /// archive or a store.
    public boolean isRepository() throws IOException {
        if (isUrl(text)) {
            return true;
        }
        Path root = Path.of(root());
        return Files.isDirectory(root)
                && !(number().isPresent() && Files.isDirectory(Path.of(text)))
                && BackupRepository.isOn(LinuxDisk.at(root));
    }

    /// Refuses a directory whose volume is known not to be mounted, by a [BackupException].
    public void requireMounted() throws IOException {
        if (volume.isPresent()) {
            volume.get().requireMounted();
        }
    }

    /// Whether this is a directory inside another one, or that one itself.
    public boolean isWithin(Path outer) {
        return path().filter(own -> own.toAbsolutePath()
                        .normalize()
                        .startsWith(outer.toAbsolutePath().normalize()))
                .isPresent();
    }

    /// Whether this is a directory on the same file system as a path.
    public boolean sharesVolumeWith(Path other) {
        return volume.filter(own -> own.isShared(other)).isPresent();
    }

    /// Makes this a destination of scheduled backups.
    ///
    /// @return false if it was one already
    public boolean initialise(S3Options options) throws IOException {
        try (ObjectStore objects = openToWrite(options)) {
            return new BackupRepository(objects).initialise();
        }
    }

    /// Opens the repository for scheduled backups. Nothing is made in a directory that is not
    /// initialised, even if it turns into an empty mount point later.
    public ObjectStore openForSchedule(S3Options options) throws IOException {
        if (path().isPresent() && number().isEmpty()) {
            requireMounted();
            new BackupRepository(ObjectStore.on(LinuxDisk.at(Path.of(text)))).requireInitialised();
        }
        return openToWrite(options, true);
    }

    /// Opens the repository for a manual backup. A directory is made if it does not exist.
    ///
    /// @throws BackupException when the location holds something else, or its volume is not mounted
    public ObjectStore openToWrite(S3Options options) throws IOException {
        return openToWrite(options, false);
    }

    private ObjectStore openToWrite(S3Options options, boolean isScheduled) throws IOException {
        if (number().isPresent()) {
            throw new BackupException(text + " names one backup; leave out its last two parts");
        }
        if (!isUrl(text)) {
            requireMounted();
            LinuxDisk disk = LinuxDisk.at(Path.of(text));
            disk.createRoot();
            for (String name : isInUse(disk) ? List.<String>of() : disk.list("")) {
                if (!IN_A_REPOSITORY.contains(name) && !DataDirectory.isOfTheSystem(name)) {
                    throw new BackupException(text + " holds \"" + name + "\": name a directory that is new, empty, or"
                            + " one to which a server has taken its backups");
                }
            }
        }
        ObjectStore objects = open(options, isScheduled);
        try {
            checkNotMixed(objects instanceof EncryptedObjects encrypted ? encrypted.stored() : objects);
            return objects;
        } catch (IOException | RuntimeException e) {
            objects.close();
            throw e;
        }
    }

    private static boolean isInUse(Disk disk) throws IOException {
        return disk.exists(Piece.FOLDER) && disk.exists(BackupIndex.FOLDER);
    }

    /// Refuses to encrypt beside what an interrupted first backup has left readable. A finished one
    /// is refused when its index is read.
    private void checkNotMixed(ObjectStore stored) throws IOException {
        if (isEncrypted()
                && stored.list(BackupIndex.FOLDER).isEmpty()
                && stored.list(Piece.FOLDER).keySet().stream().anyMatch(Piece.NAME.asMatchPredicate())) {
            throw new BackupException(text + " has pieces that are not encrypted. Encryption starts in an empty place");
        }
    }

    /// Opens the repository as it is, unless its volume is not mounted.
    public ObjectStore openMounted(S3Options options) throws IOException {
        requireMounted();
        return open(options);
    }

    /// Opens the repository as it is.
    public ObjectStore open(S3Options options) throws IOException {
        return open(options, false);
    }

    private ObjectStore open(S3Options options, boolean isScheduled) throws IOException {
        Optional<BackupKey> key = keyFile.map(BackupKey::read);
        ObjectStore stored = openStored(root(), options, isScheduled);
        return key.isPresent() ? new EncryptedObjects(stored, key.get()) : stored;
    }

    /// Opens one backup of the repository: the one that is named, or else the newest.
    ///
    /// @param since asks for the first backup that was taken at this time or later instead of the
    ///     newest
    /// @throws dev.longboat.api.StoreException when there is no such backup, or it cannot be read
    public OpenBackup openBackup(S3Options options, Optional<Instant> since) throws IOException {
        BackupReader reader =
                new BackupReader(this, open(options), Optional.empty(), (_, name) -> "--found-from " + name);
        try {
            return new OpenBackup(reader.open(since), reader);
        } catch (RuntimeException e) {
            reader.close();
            throw e;
        }
    }

    private ObjectStore openStored(String repository, S3Options options, boolean isScheduled) throws IOException {
        if (!isUrl(repository)) {
            return new SharedDirectory(
                    ObjectStore.on(LinuxDisk.at(Path.of(repository))), volume.orElseThrow(), isScheduled);
        }
        Matcher url = BUCKET.matcher(repository);
        if (!url.matches()) {
            throw new BackupException(repository + " names no bucket");
        }
        return S3Bucket.open(url.group(1), (url.group(2) + "/").substring(1), options);
    }

    @Override
    public String toString() {
        return text;
    }

    /// A backup that can be read until this is closed. Confined to one thread at a time.
    ///
    /// @param disk has the backup in its root, and is called by its location
    public record OpenBackup(Disk disk, BackupReader reader) implements AutoCloseable {
        @Override
        public void close() {
            reader.close();
        }
    }
}
