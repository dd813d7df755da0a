package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.cli.contexts.Connections;
import dev.longboat.cli.contexts.Servers;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.output.ByteCount;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ProcessArguments;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.process.TimeoutConverter;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.GlobalOptions;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.MemoryServer;
import dev.longboat.client.Role;
import dev.longboat.client.TestClients;
import dev.longboat.testkit.GoldenScripts;
import dev.longboat.testkit.HangTimeout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Every command line gives the documented output and exit code, and data and messages never mix
/// (L1, L2, L3). Golden scripts run against a server in memory, and small parts are tested alone.
final class LbClientTest {
    /// The scripts show both outputs separately (L1), every exit code (L2), and missing newlines
    /// (L3). A write whose answer is lost goes to no second server (L8).
    @TestFactory
    Stream<DynamicTest> scripts() throws IOException {
        return GoldenScripts.in("cli", CliScript::new).filter(script -> !isSlow(script));
    }

    @TestFactory
    @Tag("ci")
    Stream<DynamicTest> slowScripts() throws IOException {
        return GoldenScripts.in("cli", CliScript::new).filter(LbClientTest::isSlow);
    }

    private static boolean isSlow(DynamicTest script) {
        return script.getDisplayName().matches("(access|certs|cluster|failures|past|portuguese|spanish)\\.txt");
    }

    @Test
    void everyVerb_isInOneGroupOfTheHelp() {
        assertThat(LbClient.grammar(Words.ENGLISH).subcommands())
                .isNotEmpty()
                .allSatisfy((name, verb) -> assertThat(Verbs.GROUPS)
                        .as(name)
                        .filteredOn(group -> group.has(verb.getCommandSpec()))
                        .hasSize(1));
    }

    /// The exit codes in the help, in the documentation and in the code are the same (L2).
    @Test
    void exitCodes_neverChange() {
        assertThat(Arrays.stream(ExitCode.values()).map(code -> code.number() + " " + code))
                .containsExactly(
                        "0 OK",
                        "1 FAULT",
                        "2 USAGE",
                        "3 NOT_FOUND",
                        "4 REFUSED",
                        "5 EXHAUSTED",
                        "6 UNAVAILABLE",
                        "7 DEADLINE",
                        "8 UNKNOWN_OUTCOME",
                        "9 NOT_PERMITTED",
                        "10 LOCAL_FILE",
                        "11 DAMAGED",
                        "12 DEGRADED",
                        "13 DOWN");
    }

    @Test
    void shownKeys_readBackAsTheSameBytes() {
        for (long seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            byte[] bytes = new byte[random.nextInt(8)];
            random.nextBytes(bytes);
            assertThat(ShownText.bytes(ShownText.of(Key.of(bytes))))
                    .as("seed %d", seed)
                    .isEqualTo(bytes);
        }
        for (String text : List.of("Größe", "\u0085", "a\\nb", "\u001b[2J", "\uD83D\uDE80")) {
            assertThat(ShownText.bytes(ShownText.of(Key.of(text))))
                    .as(text)
                    .isEqualTo(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    @Test
    void shownText_neverCommandsTheTerminal() {
        assertThat(ShownText.of(Value.of("\u001b[2J"))).isEqualTo("\\x1b[2J");
        assertThat(ShownText.of(Value.of("\u009b2J"))).isEqualTo("\\xc2\\x9b2J");
        assertThat(ShownText.block(Value.of("two\n\tlines"))).isEqualTo("two\n\tlines");
        assertThat(ShownText.block(Value.of("a\u0007"))).isEqualTo("a\\x07");
        assertThat(ShownText.block(Value.of("a\u2028"))).isEqualTo("a\\xe2\\x80\\xa8");
    }

    /// U+202E reverses the text after it, so that this key would be read as "admin".
    @Test
    void shownText_isWhatIsThere() {
        assertThat(ShownText.of(Key.of("\u202enimda"))).isEqualTo("\\xe2\\x80\\xaenimda");
        assertThat(ShownText.of(Key.of("a\u200bb"))).isEqualTo("a\\xe2\\x80\\x8bb");
        assertThat(ShownText.of(Key.of("می\u200cخواهم"))).isEqualTo("می\u200cخواهم");
    }

    @Test
    void escapes_thatAreNone_areRefused() {
        for (String wrong : List.of("\\", "\\q", "\\x", "\\x1", "\\xg0")) {
            assertThatThrownBy(() -> ShownText.bytes(wrong)).as(wrong).isInstanceOf(UsageException.class);
        }
    }

    @Test
    void argumentsOfTheKernel_replaceWhatTheLocaleBroke() {
        byte[] line = "java\0-cp\0x\0set\0clé\0é\0".getBytes(StandardCharsets.UTF_8);
        assertThat(ProcessArguments.lastOf(line, List.of("set", "cl??", "??"))).containsExactly("set", "clé", "é");
        byte[] broken = {'j', 0, 'x', 0, 'k', 0, (byte) 0xff, 0};
        assertThatThrownBy(() -> ProcessArguments.lastOf(broken, List.of("k", "?")))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("argument 2 of")
                .hasMessageContaining("--escapes");
        assertThat(ProcessArguments.of(new String[] {"stat"})).containsExactly("stat");
    }

    /// A failure gives one line on standard error, without stack traces from libraries.
    @Test
    void whatGrpcLogs_isNotShown() {
        try (Connections connections = new Connections()) {
            LongboatClient _ = connections.to(Servers.parse("localhost:1"), ClientOptions.DEFAULTS);
            assertThat(Logger.getLogger("io.grpc.internal.ManagedChannelImpl").isLoggable(Level.SEVERE))
                    .isFalse();
        }
    }

    @Test
    void timeouts_haveUnits() {
        TimeoutConverter converter = new TimeoutConverter();
        assertThat(converter.convert("500ms")).isEqualTo(Duration.ofMillis(500));
        assertThat(converter.convert("10")).isEqualTo(Duration.ofSeconds(10));
        assertThat(converter.convert("2m")).isEqualTo(Duration.ofMinutes(2));
        assertThat(converter.convert("3h")).isEqualTo(Duration.ofHours(3));
        assertThat(converter.convert("4d")).isEqualTo(Duration.ofDays(4));
        assertThat(converter.convert("1w")).isEqualTo(Duration.ofDays(7));
        for (String wrong : List.of("", "0", "-1", "1x", "s")) {
            assertThatThrownBy(() -> converter.convert(wrong)).as(wrong).hasMessageContaining("is not a time");
        }
    }

    /// Kubernetes sets LB_PORT if there is a service named `lb`.
    @Test
    void addressOfAService_isNoPort() {
        GlobalOptions options = new GlobalOptions();
        options.env(Map.of("LB_PORT", "tcp://10.0.0.7:50051", "LB_HOST", "here"), new GlobalOptions.Resolved());
        assertThat(options.target().servers()).hasToString("here:50051");
        options.env(Map.of("LB_PORT", "50052"), new GlobalOptions.Resolved());
        assertThat(options.target().servers()).hasToString("localhost:50052");
    }

    /// This program makes no such role, but others can.
    @Test
    void roleThatAllowsNothing_isListed() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (MemoryServer server = MemoryServer.start();
                LongboatClient client = TestClients.connect(server.endpoint())) {
            client.access().putRole(new Role("idle", List.of()));
            ProcessEnvironment here = new ProcessEnvironment(
                    InputStream.nullInputStream(),
                    out,
                    new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
                    Map.of("LB_ENDPOINT", server.endpoint(), "LB_TIMEOUT", HangTimeout.TEXT),
                    false,
                    false,
                    false,
                    ZoneOffset.UTC,
                    Words.ENGLISH);
            assertThat(LbClient.run(List.of("role", "list"), here)).isZero();
        }
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("ROLE  RIGHT  KEYS\nidle\n");
    }

    @Test
    void byteCounts_areShort() {
        assertThat(ByteCount.of(1023)).isEqualTo("1023 B");
        assertThat(ByteCount.of(1536)).isEqualTo("1.5 KiB");
        assertThat(ByteCount.of(64L << 20)).isEqualTo("64.0 MiB");
    }
}
