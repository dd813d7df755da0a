package dev.longboat.cli.verbs.admin;

import dev.longboat.cli.output.Facts;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.LocalVerb;
import dev.longboat.s3.BackupKey;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient backup-key`, which needs no server. Confined to the main thread.
@Command(
        name = "backup-key",
        description = "Make the key file that encrypts backups, or rotate its key.",
        footer = {"", "Examples:", "  lbclient backup-key backup.key", "  lbclient backup-key backup.key --rotate"})
public final class BackupKeyVerb implements LocalVerb {
    @Parameters(index = "0", paramLabel = "FILE", description = "The file for --backup-key-file.")
    private Path file = Path.of("");

    @Option(
            names = "--rotate",
            description = "Add a key that encrypts from now on. The earlier ones stay, and still decrypt.")
    private boolean rotate;

    @Override
    public ExitCode run(Call call) throws IOException {
        BackupKey key = rotate ? BackupKey.read(file).rotate() : BackupKey.create(file);
        Facts facts = new Facts().text("file", key.toString()).number("id", key.id());
        call.report().facts(facts.number("keys", key.count()));
        call.say("keep a copy of this file away from the servers and the backups: nothing restores without it");
        if (rotate) {
            call.say("renew every copy: an earlier one restores no new backup");
        }
        return ExitCode.OK;
    }
}
