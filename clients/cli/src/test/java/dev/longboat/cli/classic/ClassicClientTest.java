package dev.longboat.cli.classic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.calls.Failure;
import dev.longboat.cli.LbClient;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/// What the classic clients say when a call fails. The script `classic.txt` tries the rest.
final class ClassicClientTest {
    @Test
    void nodeWithoutALeader_isNotCalledUnreachable() throws IOException {
        Failure failure = Failure.of(ErrorReason.NO_LEADER, "no leader was found");

        assertThat(complaintAbout(failure.status().asRuntimeException(failure.trailers())))
                .isEqualTo("Não foi possível aceder à base de dados: no leader was found");
    }

    @Test
    void serverThatIsNotThere_isCalledUnreachable() throws IOException {
        assertThat(complaintAbout(Status.UNAVAILABLE.asRuntimeException()))
                .isEqualTo("Não foi possível contactar o servidor em localhost:1.");
    }

    /// Netty would warn on every call at a machine that has only the loopback.
    @Test
    void clients_haveHelp_andSilenceTheTransport() {
        Logger netty = Logger.getLogger("io.netty");
        netty.setLevel(Level.INFO);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThat(LbClient.run(List.of("classic", "--help"), writingTo(out, OutputStream.nullOutputStream())))
                .isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("timestamp", "counter", "text");
        assertThat(netty.isLoggable(Level.WARNING)).isFalse();
    }

    @Test
    void valueThatLooksLikeHelp_isNoSuccess() {
        List<String> put = List.of("classic", "put", "--chave", "k", "--valor", "-h");
        OutputStream nowhere = OutputStream.nullOutputStream();
        assertThat(LbClient.run(put, writingTo(nowhere, nowhere))).isEqualTo(ExitCode.USAGE.number());
    }

    private static ProcessEnvironment writingTo(OutputStream out, OutputStream err) {
        return new ProcessEnvironment(
                InputStream.nullInputStream(),
                out,
                new PrintStream(err, true, StandardCharsets.UTF_8),
                Map.of(),
                false,
                false,
                false,
                ZoneOffset.UTC,
                Words.ENGLISH);
    }

    private static String complaintAbout(StatusRuntimeException failure) throws IOException {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        ExitCode code = ClassicClient.connected(writingTo(OutputStream.nullOutputStream(), err), "localhost:1", _ -> {
            throw failure;
        });
        assertThat(code).isEqualTo(ExitCode.UNAVAILABLE);
        return err.toString(StandardCharsets.UTF_8).strip();
    }
}
