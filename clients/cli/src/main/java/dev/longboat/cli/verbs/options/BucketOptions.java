package dev.longboat.cli.verbs.options;

import dev.longboat.api.BackupException;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.BackupOffers;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.IndexCodec;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.RepositoryDisk;
import dev.longboat.cli.process.Host;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.disk.FileErrors;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.BackupReader;
import dev.longboat.s3.S3Options;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of the verbs that reach backups, which may be in a bucket. Confined to the main
/// thread.
public final class BucketOptions {
    @Option(
            names = "--s3-endpoint",
            paramLabel = "URL",
            description = "The service that has the bucket; default: AWS_ENDPOINT_URL, or else AWS. The keys come from"
                    + " the usual AWS variables or profile.")
    private @Nullable String endpoint;

    @Option(
            names = "--s3-instance-role",
            description = "Ask the metadata service of this machine or container for the keys.")
    private boolean instanceRole;

    @Option(
            names = "--backup-key-file",
            paramLabel = "FILE",
            description = "The key of encrypted backups, from lbclient backup-key.")
    private @Nullable Path keyFile;

    /// Returns the location that the value of an option names.
    public BackupLocation location(Call call, String text) {
        String expanded = BackupLocation.isUrl(text) ? text : call.path(text).toString();
        return BackupLocation.parse(expanded)
                .orElseThrow(
                        () -> new UsageException("'%s' is neither a path nor of the form s3://bucket/prefix", text))
                .withKeyFile(Optional.ofNullable(keyFile));
    }

    public S3Options s3(Call call) {
        Optional<URI> url = Optional.ofNullable(endpoint)
                .map(text -> S3Options.parseEndpoint(text)
                        .orElseThrow(() -> new UsageException(
                                "--s3-endpoint: '%s' is not a URL such as https://s3.example.org", text)));
        return new S3Options(call.here().env(), url, instanceRole);
    }

    /// Returns the one backup in a directory or an archive, which is never encrypted.
    public static FinishedBackup plain(BackupLocation location) {
        FinishedBackup backup = FinishedBackup.at(location.path().orElseThrow());
        if (location.isEncrypted()) {
            throw new BackupException(location + " is not encrypted, and so is refused with --backup-key-file");
        }
        return backup;
    }

    /// Opens a repository to read one of its backups.
    ///
    /// @param command returns the words that a message puts before the name of another backup
    public BackupReader reader(
            Call call, BackupLocation location, Optional<String> line, Function<IndexHeader, String> command)
            throws IOException {
        return new BackupReader(location, location.open(s3(call)), line, selector(command));
    }

    private BiFunction<IndexHeader, String, String> selector(Function<IndexHeader, String> command) {
        return (backup, name) -> command.apply(backup) + " " + quoted(name) + given();
    }

    /// Names the known damage of a backup, if it has any, and the last sound one.
    public static void warnOfDamage(Call call, FinishedBackup backup) {
        backup.damageWarning().ifPresent(warning -> call.say("damaged: %s", warning));
    }

    /// Does so for each history of a repository whose newest backup has known damage.
    public void warnOfDamage(Call call, ObjectStore objects, BackupListing listing) {
        BackupOffers offers = new BackupOffers(objects, listing, selector(_ -> "lbclient restore --data NEW --from"));
        for (IndexHeader newest : listing.lines().current()) {
            try {
                if (!newest.isSound()) {
                    BackupIndex index = new IndexCodec(objects).read(newest.number());
                    warnOfDamage(call, FinishedBackup.on(new RepositoryDisk(offers, index, () -> {})));
                }
            } catch (IOException e) {
                call.say("damaged: %s", newest.describe() + ": " + FileErrors.describe(e));
            }
        }
    }

    /// Returns these options as they would be typed again.
    String given() {
        return (endpoint == null ? "" : " --s3-endpoint " + quoted(endpoint))
                + (instanceRole ? " --s3-instance-role" : "")
                + (keyFile == null ? "" : " --backup-key-file " + quoted(keyFile.toString()));
    }

    /// Returns a text as one word of a shell.
    public static String quoted(String text) {
        return Host.here().quoted(text);
    }
}
