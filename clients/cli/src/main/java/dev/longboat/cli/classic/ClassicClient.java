package dev.longboat.cli.classic;

import dev.longboat.cli.output.StandardOutput;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.process.UsageException;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Implements `lbclient classic`: clients of the classic interfaces, with the command lines that
/// their original clients had. The form of the command line decides which client runs. Confined to
/// the main thread.
public final class ClassicClient {
    /// The first argument that selects these clients.
    public static final String NAME = "classic";

    private static final Set<String> COUNTER_OPTIONS = Set.of("-o", "-p", "-a", "-k", "-v", "-e", "--address");

    private static final String HELP = """
            Example: lbclient classic put --chave fruta --valor banana

            The clients of three classic APIs. The form of the command line decides which one runs:
              [--porta N] VERB --chave K... [--valor V...] [--versao N...]   timestamp
              --op OP --key K... [--val V...] [--ver N...] [--port N]        timestamp
              [-a IP] -p N -o OP [-k K]... [-v V]... [-e N]...               counter
              [HOST [PORT]]                                                  text, a command on each line
            docs/classic.md has the verbs and operations.""";

    private ClassicClient() {}

    /// The work that one of the clients does over a channel.
    @FunctionalInterface
    interface Session {
        ExitCode run(ManagedChannel channel) throws IOException;
    }

    public static ExitCode run(List<String> arguments, ProcessEnvironment here) {
        StandardOutput stdout = new StandardOutput(here.out());
        try {
            ExitCode code = run(arguments, here, stdout);
            stdout.flush();
            return code;
        } catch (UsageException e) {
            here.err().println(e.getMessage());
            return ExitCode.USAGE;
        } catch (IOException e) {
            here.err().println(e.getMessage());
            return ExitCode.UNAVAILABLE;
        }
    }

    private static ExitCode run(List<String> arguments, ProcessEnvironment here, StandardOutput stdout)
            throws IOException {
        if (arguments.equals(List.of("--help")) || arguments.equals(List.of("-h"))) {
            stdout.line(HELP);
            return ExitCode.OK;
        }
        if (arguments.stream().noneMatch(argument -> argument.startsWith("-"))
                && (arguments.isEmpty() || !TimestampClient.VERBS.contains(arguments.getFirst()))) {
            return new TextClient(here, stdout).run(arguments);
        }
        if (arguments.stream().anyMatch(COUNTER_OPTIONS::contains)
                || arguments.stream().anyMatch(CounterClient.OPERATIONS::contains)) {
            return new CounterClient(here, stdout).run(arguments);
        }
        return new TimestampClient(here, stdout).run(arguments);
    }

    /// Opens a channel, runs a session on it, and reports failures to standard error.
    static ExitCode connected(ProcessEnvironment here, String target, Session session) throws IOException {
        ManagedChannel channel = Grpc.newChannelBuilder(target, InsecureChannelCredentials.create())
                .maxInboundMessageSize(32 << 20)
                .build();
        try {
            return session.run(channel);
        } catch (StatusRuntimeException e) {
            here.err().println(complaint(e, target));
            return e.getStatus().getCode() == Status.Code.UNAVAILABLE ? ExitCode.UNAVAILABLE : ExitCode.REFUSED;
        } finally {
            channel.shutdownNow();
            try {
                var _ = channel.awaitTermination(1, TimeUnit.SECONDS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// A server that was reached gives details with every error, and gRPC itself gives none.
    private static String complaint(StatusRuntimeException failure, String target) {
        Status status = failure.getStatus();
        if (status.getCode() != Status.Code.UNAVAILABLE) {
            return status.getCode() + ": " + status.getDescription();
        }
        return StatusProto.fromStatusAndTrailers(status, failure.getTrailers()).getDetailsCount() > 0
                ? "Não foi possível aceder à base de dados: " + status.getDescription()
                : "Não foi possível contactar o servidor em " + target + ".";
    }
}
