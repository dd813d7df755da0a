package dev.longboat.cli.verbs.etcd;

import dev.longboat.api.View;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.copy.EtcdSource;
import dev.longboat.etcdproto.internal.copy.Sides;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The part of `lbclient export` that fills a running etcd. Confined to the main thread.
public final class EtcdExportOptions {
    @Option(
            names = "--to",
            paramLabel = "URL",
            description = "Copy keys and leases into an empty etcd instead: etcd://[USER@]HOST[:PORT]."
                    + " Stop the server's writers first."
                    + " Exit code 12 if all is copied, but etcd's revision is not raised or the server has"
                    + " changed meanwhile.")
    private @Nullable String url;

    @Mixin
    private TargetOptions target = new TargetOptions();

    public boolean isGiven() {
        return url != null || target.access().isGiven();
    }

    /// Exports the keys with a prefix.
    public ExitCode run(Call call, byte[] prefix, View view) throws IOException {
        if (url == null) {
            throw new UsageException("--password-file and --target-... are for --to etcd:// only");
        } else if (!view.equals(View.NEWEST)) {
            throw new UsageException("--to copies only the present, because leases have no history");
        }
        try (EtcdConnection connection = target.access().connect(call, url)) {
            Sides sides = ServerStore.sides(call, new EtcdSource(connection), prefix);
            return new EtcdExport(call, sides, new EtcdTarget(connection)).run();
        } catch (EtcdException | CopyException e) {
            return CopyException.of(e).report(call);
        }
    }
}
