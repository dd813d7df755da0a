package dev.longboat.cli.verbs.admin;

import dev.longboat.api.BackupException;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.HeldFile;
import dev.longboat.backup.internal.BackupDirectory;
import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.BackupMark;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.RepositoryUpload;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.BucketOptions;
import dev.longboat.client.LongboatException;
import dev.longboat.disk.Clock;
import dev.longboat.disk.FileErrors;
import dev.longboat.s3.BackupLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Implements `lbclient backup`. Confined to the main thread.
@Command(
        name = "backup",
        description = {
            "Bring a consistent copy of the running server's store into a directory or a bucket.",
            "The store stays online meanwhile. An interrupted backup resumes when it is repeated.",
            "Exit code 11 when the backup was made, and the store has damage that is now in it too."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient backup --to /backups/today",
            "  lbclient backup --to /backups/daily --incremental   (only what is not there yet)",
            "  lbclient backup --to s3://bucket/prefix --incremental"
        })
public final class BackupVerb implements Verb {

    @Option(
            names = "--to",
            paramLabel = "DIR",
            required = true,
            description =
                    "A directory or s3://BUCKET/PREFIX; new, empty, or with --incremental a backup of the same store.")
    private String to = "";

    @Option(
            names = "--incremental",
            description = "Bring the backup that is there up to now. Until the new one is whole, the old one stays.")
    private boolean incremental;

    @Mixin
    private BucketOptions bucket = new BucketOptions();

    @Override
    public ExitCode run(Call call) throws IOException {
        BackupLocation location = bucket.location(call, to);
        location.requireMounted();
        return location.isRepository() || location.isEncrypted()
                ? toRepository(call, location)
                : toDirectory(call, location.path().orElseThrow());
    }

    private ExitCode toDirectory(Call call, Path path) throws IOException {
        try (BackupDirectory directory = BackupDirectory.open(path)) {
            directory.catalogue().ifPresent(this::requireIncremental);
            BackupReceiver receiver = receive(call, BackupMark.heldBy(directory), directory::accept);
            return report(call, directory.received().orElseThrow(), receiver);
        }
    }

    private ExitCode toRepository(Call call, BackupLocation location) throws IOException {
        try (ObjectStore objects = location.openToWrite(bucket.s3(call))) {
            RepositoryUpload upload = new BackupRepository(objects).upload(IndexHeader.MANUAL, Clock.system());
            upload.catalogue().ifPresent(this::requireIncremental);
            List<HeldFile> held = BackupMark.addedTo(
                    upload.held(), BackupListing.of(objects).lines().supersededByManual());
            BackupReceiver receiver = receive(call, held, upload::accept);
            RepositoryUpload.Published published = upload.publish(() -> {});
            try {
                published.prune(1);
            } catch (IOException e) {
                call.say("the backup is made, but the one before stays: %s", FileErrors.describe(e));
            }
            if (!published.catalogue().damaged().isEmpty()) {
                bucket.warnOfDamage(call, objects, BackupListing.of(objects));
            }
            return report(call, published.catalogue(), receiver);
        }
    }

    /// The server refuses if its store does not descend from the marks among `held`.
    private BackupReceiver receive(Call call, List<HeldFile> held, BackupReceiver.Destination destination)
            throws IOException {
        try {
            return BackupReceiver.receive(call, held, destination);
        } catch (LongboatException e) {
            if (!e.reason().equals("REVISION_LOST")) {
                throw e;
            }
            throw new BackupException(
                    to + " holds a backup, but the store lacks its changes, or cannot prove that it has them,"
                            + " as after a rollback or a restore: name another place",
                    e);
        }
    }

    private void requireIncremental(BackupCatalogue present) {
        if (!incremental) {
            throw new UsageException(
                    "%s holds a backup of revision %d: --incremental brings it up to now, another --to makes"
                            + " another",
                    to, present.revision());
        }
    }

    private static ExitCode report(Call call, BackupCatalogue catalogue, BackupReceiver receiver) throws IOException {
        Facts facts = Facts.listingDamage()
                .text("store_id", catalogue.store().toString().replace("-", ""))
                .number("revision", catalogue.revision())
                .text("taken", Instant.ofEpochMilli(catalogue.takenMillis()).toString())
                .number("files", catalogue.files().size())
                .bytes("bytes", catalogue.bytes())
                .bytes("sent_bytes", receiver.sentBytes());
        catalogue.damaged().forEach(file -> facts.said("damage", receiver.damageIn(file)));
        call.report().facts(facts);
        if (!catalogue.damaged().isEmpty()) {
            return call.fail(ExitCode.DAMAGED, "the backup is made, but the store is damaged, and so is the backup");
        }
        return ExitCode.OK;
    }
}
