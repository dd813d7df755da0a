package dev.longboat.cli;

import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.LocalVerb;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;

/// Implements `lbclient version` and `--version`. Immutable.
@Command(name = "version", description = "Show the version of this program; stat shows the server's.")
final class VersionVerb implements LocalVerb, IVersionProvider {
    /// Returns the version that the build has written into a file.
    @Override
    public String[] getVersion() throws IOException {
        try (InputStream in = VersionVerb.class.getResourceAsStream("version.txt")) {
            String version = in == null ? "unknown" : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
            return new String[] {"lbclient " + version};
        }
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        call.stdout().line(getVersion()[0]);
        return ExitCode.OK;
    }
}
