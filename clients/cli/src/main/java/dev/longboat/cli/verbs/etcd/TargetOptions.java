package dev.longboat.cli.verbs.etcd;

import dev.longboat.cli.verbs.access.PasswordOption;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options that say how an etcd is reached that is written to. Confined to the main thread.
public final class TargetOptions {
    @Option(names = "--target-ca", paramLabel = "FILE", description = "Use TLS, and trust this authority of etcd.")
    private @Nullable Path authority;

    @Option(names = "--target-cert", paramLabel = "FILE", description = "Use TLS, and show this certificate to etcd.")
    private @Nullable Path certificate;

    @Option(names = "--target-key", paramLabel = "FILE", description = "The private key of --target-cert.")
    private @Nullable Path key;

    @Mixin
    private PasswordOption password = new PasswordOption();

    public EtcdAccess access() {
        return new EtcdAccess("--target", authority, certificate, key, password);
    }
}
