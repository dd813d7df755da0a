package dev.longboat.cli.verbs.etcd;

import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.verbs.etcd.connection.EtcdConnection;
import dev.longboat.cli.verbs.etcd.connection.EtcdException;
import dev.longboat.cli.verbs.etcd.connection.TargetOptions;
import dev.longboat.kube.Storage;
import dev.longboat.kube.Target;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The part of `lbclient kube` that writes to an etcd, from its live copy or from a backup.
/// Confined to the main thread.
public final class EtcdIntoOptions {
    @Option(
            names = "--into",
            paramLabel = "URL",
            description = "Plan from this live copy or from --backup, and write to etcd: etcd://[USER@]HOST[:PORT].")
    private @Nullable String url;

    @Mixin
    private TargetOptions target = new TargetOptions();

    /// What is done with the etcd.
    public interface Work {
        /// Does the work.
        ///
        /// @param check fails unless a live copy is of this etcd, and has all that it has now
        ExitCode run(Target etcd, Runnable check) throws IOException;
    }

    public EtcdIntoOptions() {}

    public boolean isGiven() {
        return url != null || target.dialer().isGiven();
    }

    /// Connects to the etcd, and reports its failures.
    public ExitCode run(Call call, Storage copy, Work work) throws IOException {
        if (url == null) {
            throw new UsageException("--password-file and --target-... are for --into etcd:// only");
        }
        try (EtcdConnection connection = target.dialer().connect(call, url)) {
            EtcdSource reader = new EtcdSource(connection);
            Target etcd = new KubeTarget(connection, reader, copy.prefix());
            return work.run(etcd, copy.isBackup() ? () -> {} : () -> new CopyCheck(call, reader, copy).run(etcd));
        } catch (EtcdException e) {
            call.here().say(e.phrase());
            return e.code();
        }
    }
}
