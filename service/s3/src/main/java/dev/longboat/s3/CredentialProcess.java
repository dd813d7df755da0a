package dev.longboat.s3;

import dev.longboat.disk.internal.Platform;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProcessCredentialsProvider;

/// The keys that the `credential_process` of a profile prints. The SDK waits for that program
/// without a limit, so it does so on another thread (SB3). A later call waits for the same run.
/// Confined to one thread at a time.
final class CredentialProcess implements AwsCredentialsProvider {
    private final AwsCredentialsProvider process;
    private final Duration timeout;
    private @Nullable FutureTask<AwsCredentials> lastRun;

    CredentialProcess(String command, Duration timeout) {
        List<String> shell = Platform.here().isWindows()
                ? List.of("cmd.exe", "/S", "/C", '"' + command + '"')
                : List.of("sh", "-c", command);
        this.process = ProcessCredentialsProvider.builder().command(shell).build();
        this.timeout = timeout;
    }

    @Override
    public AwsCredentials resolveCredentials() {
        FutureTask<AwsCredentials> run = lastRun;
        if (run == null || run.isDone()) {
            run = new FutureTask<>(process::resolveCredentials);
            lastRun = run;
            Thread.ofPlatform().daemon().name("s3-credential-process").start(run);
        }
        try {
            return run.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            throw new UncheckedIOException(new HttpTimeoutException(
                    "stalled: the credential_process has given no keys for " + timeout.toSeconds() + " s"));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new InterruptedIOException("interrupted"));
        } catch (ExecutionException _) {
            // The cause may quote the program's output, and with it a secret.
            throw new IllegalStateException("the credential_process has failed, or printed no keys; try it in a shell");
        }
    }
}
