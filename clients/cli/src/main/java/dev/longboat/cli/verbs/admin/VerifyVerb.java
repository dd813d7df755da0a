package dev.longboat.cli.verbs.admin;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Finding;
import dev.longboat.api.internal.StoreReport;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.LocalVerb;
import dev.longboat.cli.verbs.options.BucketOptions;
import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.s3.BackupLocation;
import dev.longboat.s3.BackupReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Implements `lbclient verify`, which needs no server. Confined to the main thread.
@Command(
        name = "verify",
        description = "Read everything in a data directory or a backup against its checksums; nothing is changed.",
        footer = {
            "",
            "Examples:",
            "  lbclient verify --data /var/lib/longboat      (no server may run on it)",
            "  lbclient verify --backup /backups/daily"
        })
public final class VerifyVerb implements LocalVerb {
    @Option(names = "--data", paramLabel = "DIR", description = "A data directory that no server has open.")
    private @Nullable Path data;

    @Option(
            names = "--backup",
            paramLabel = "DIR",
            description = "A backup's directory, a file of etcdctl snapshot save, or s3://BUCKET/PREFIX.")
    private @Nullable String backup;

    @Mixin
    private BucketOptions bucket = new BucketOptions();

    @Override
    public ExitCode run(Call call) throws IOException {
        if (data != null && backup == null) {
            return verifyData(call, data);
        }
        if (backup == null || data != null) {
            throw new UsageException("give either --data or --backup");
        }
        BackupLocation location = bucket.location(call, backup);
        if (!location.isRepository()) {
            return verifyBackup(call, BucketOptions.plain(location), Optional.empty());
        }
        try (BackupReader reader = bucket.reader(call, location, Optional.empty(), _ -> "lbclient verify --backup")) {
            Disk disk = reader.open(Optional.empty());
            try {
                return verifyBackup(call, FinishedBackup.on(disk), Optional.of(disk.toString()));
            } catch (CorruptionException e) {
                throw reader.advised(e);
            }
        }
    }

    private static ExitCode verifyBackup(Call call, FinishedBackup finished, Optional<String> name) throws IOException {
        BucketOptions.warnOfDamage(call, finished);
        BackupCatalogue catalogue = finished.verify();
        boolean sound = catalogue.damaged().isEmpty();
        Facts facts = Facts.listingDamage()
                .said("verdict", verdict(sound))
                .text("store_id", catalogue.store().toString().replace("-", ""))
                .number("revision", catalogue.revision())
                .number("files", catalogue.files().size())
                .bytes("bytes", catalogue.bytes());
        name.ifPresent(text -> facts.text("backup", text)
                .text("taken", Instant.ofEpochMilli(catalogue.takenMillis()).toString()));
        if (StoreVerifier.isOlderFormat(finished)) {
            facts.said("format", Phrase.of("older format; lbclient restore upgrades the store that it makes"));
        }
        catalogue.damaged().forEach(file -> facts.said("damage", BackupReceiver.damageOfTheStoreIn(file)));
        call.report().facts(facts);
        return sound ? ExitCode.OK : ExitCode.DAMAGED;
    }

    private static ExitCode verifyData(Call call, Path directory) throws IOException {
        StoreReport report = StoreVerifier.verify(directory, _ -> {});
        Facts facts = Facts.listingDamage().said("verdict", verdict(report.isSound()));
        if (report.isSound()) {
            facts.number("revision", report.revision());
        }
        facts.number("segments", report.segments())
                .number("tables", report.tables())
                .number("rows", report.rows())
                .number("values", report.values())
                .bytes("read_bytes", report.bytes());
        if (report.isOlderFormat()) {
            facts.said("format", Phrase.of("older format; the next start upgrades an intact store"));
        }
        for (Finding finding : report.findings()) {
            if (finding.kind() == Finding.Kind.DAMAGE) {
                facts.said("damage", damage(finding));
            }
        }
        call.report().facts(facts);
        if (!report.isSound()) {
            call.say("the directory is damaged; lbserver doctor --data DIR explains it");
        }
        return report.isSound() ? ExitCode.OK : ExitCode.DAMAGED;
    }

    private static Phrase verdict(boolean sound) {
        return sound ? Phrase.of("sound") : Phrase.of("damaged");
    }

    private static Phrase damage(Finding it) {
        return it.keys().isEmpty()
                ? Phrase.of("%s from byte %d: %s", it.file(), it.offset(), it.problem())
                : Phrase.of("%s from byte %d: %s; keys: %s", it.file(), it.offset(), it.problem(), it.keys());
    }
}
