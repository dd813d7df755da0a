package dev.longboat.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.server.config.RetentionText;
import dev.longboat.server.config.Setting;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.OptionSpec;

/// Goal: every fault in a configuration is reported with its place, and nothing is started (V1,
/// V2). Method: command lines that end without a server.
final class CommandLineTest {
    @TempDir
    private Path directory = Path.of("");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    void unknownOptions_areErrorsWithASuggestion() {
        assertThat(run(Map.of(), "--prot", "1")).isEqualTo(ExitCode.USAGE);
        assertThat(told()).startsWith("lbserver: there is no option --prot; did you mean --port?\n");
        assertThat(run(Map.of(), "--lisen=localhost")).isEqualTo(ExitCode.USAGE);
        assertThat(told()).contains("there is no option --lisen; did you mean --listen?");
        assertThat(run(Map.of(), "confg")).isEqualTo(ExitCode.USAGE);
        assertThat(told()).contains("there is no command confg; did you mean config?");
        assertThat(run(Map.of(), "--port")).isEqualTo(ExitCode.USAGE);
        assertThat(told()).contains("--port");
    }

    @Test
    void retention_isAPolicy_orAnErrorWithASuggestion() {
        for (String wrong : new String[] {"newest", "newest-0", "1.5s", "30", "-1d", "al"}) {
            assertThat(run(Map.of("LB_RETENTION", wrong), "config", "check")).isEqualTo(ExitCode.USAGE);
            assertThat(told())
                    .describedAs("%s", wrong)
                    .contains("retention is \"" + wrong + "\", not all, newest-N (from newest-1) or an age");
        }
        assertThat(run(Map.of(), "config", "check", "--retention", "neewest-3")).isEqualTo(ExitCode.USAGE);
        assertThat(told()).contains("did you mean newest-3?");
        assertThat(RetentionText.parse("newest-3").map(RetentionText::told))
                .contains("the newest 3 versions of a key are kept");
        assertThat(RetentionText.parse("90m").map(RetentionText::told))
                .contains("what could be seen in the last 90 min is kept");
        assertThat(RetentionText.parse("all").map(RetentionText::told)).contains("every version is kept");
    }

    @Test
    void compression_isOneOfThree_orAnErrorWithASuggestion() {
        for (String name : new String[] {"none", "lz4", "zstd"}) {
            assertThat(run(Map.of("LB_COMPRESSION", name), "config", "check")).isEqualTo(ExitCode.STOPPED);
        }
        assertThat(run(Map.of(), "config", "check", "--compression", "zst")).isEqualTo(ExitCode.USAGE);
        assertThat(told()).contains("compression is \"zst\", not one of as-is, none, lz4, zstd; did you mean zstd?");
        assertThat(run(Map.of(), "config", "print", "--compression", "lz4")).isEqualTo(ExitCode.STOPPED);
        assertThat(shown()).contains("compression: lz4");
    }

    @Test
    void dump_describesAStore_andRefusesWhatIsNone() throws IOException {
        Path store = directory.resolve("store");
        try (Store opened = Store.open(store, StoreOptions.defaults())) {
            opened.put(Key.of("greeting"), "hello".getBytes(UTF_8));
        }
        assertThat(run(Map.of(), "dump", "--data", store.toString())).isEqualTo(ExitCode.STOPPED);
        assertThat(out.toString(UTF_8)).startsWith("IDENTITY  format 1").contains("greeting");
        Files.createDirectories(directory.resolve("other"));
        Files.writeString(directory.resolve("other/file"), "not ours");
        assertThat(run(Map.of(), "dump", "--data", directory.resolve("other").toString()))
                .isEqualTo(ExitCode.DATA_FOREIGN);
    }

    /// Tests invariant V1.
    @Test
    void everyFaultOfTheFile_isToldWithItsLine() throws IOException {
        Path file = file("""
            # a comment
            prot: 1
            memory: [1, 2]
            data: x
            data: y
            listen:
            """);
        assertThat(run(Map.of(), "config", "check", "--config", file.toString()))
                .isEqualTo(ExitCode.USAGE);
        assertThat(told().lines())
                .containsExactly(
                        "lbserver: " + file + ":2: there is no setting prot; did you mean port?",
                        "lbserver: " + file + ":3: memory needs one value",
                        "lbserver: " + file + ":5: data stands here twice",
                        "lbserver: " + file + ":6: listen needs one value");
        assertThat(run(
                        Map.of(),
                        "config",
                        "check",
                        "--config",
                        file("- a list\n").toString()))
                .isEqualTo(ExitCode.USAGE);
        assertThat(told()).contains(":1: settings stand as \"name: value\"");
        assertThat(run(
                        Map.of(),
                        "config",
                        "check",
                        "--config",
                        file("a: \"open\n").toString()))
                .isEqualTo(ExitCode.USAGE);
        assertThat(told()).contains("this is not YAML");
        assertThat(run(Map.of("LB_CONFIG", "/nowhere/lb.yaml"), "config", "check"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(told()).contains("the configuration file /nowhere/lb.yaml cannot be read: there is no such file");
    }

    @Test
    void settingsInASecondDocument_areNotPassedOver() throws IOException {
        Path two = file("port: 0\n---\n---\nsecure: true\n");
        assertThat(run(Map.of(), "config", "print", "--config", two.toString())).isEqualTo(ExitCode.USAGE);
        assertThat(told()).contains(":4: a second document begins here");

        Path one = file("---\nport: 0\n---\n");
        assertThat(run(Map.of(), "config", "print", "--config", one.toString())).isEqualTo(ExitCode.STOPPED);
    }

    @Test
    void aliasInTheFile_isNotTakenForItsName() throws IOException {
        Path file = file("retention: &kept all\ndata: *kept\nlisten: [&localhost 127.0.0.1, *localhost]\n");

        assertThat(run(Map.of(), "config", "print", "--config", file.toString()))
                .isEqualTo(ExitCode.USAGE);
        assertThat(told()).contains(":2: *kept is an alias", ":3: *localhost is an alias");
    }

    @Test
    void emptyNameOfTheFile_isRefused() {
        assertThat(run(Map.of(), "config", "print", "--config", "")).isEqualTo(ExitCode.USAGE);
        assertThat(told()).contains("--config: the name of the file is empty");
    }

    /// Tests invariant V1.
    @Test
    void everyWrongValue_isToldWithItsSource() throws IOException {
        Path file = file("readers: 0\nmemory: 5zz\nlog-level: wran\n");
        ExitCode code = run(
                Map.of("LB_PORT", "65536", "LB_CALL_BUDGET", "1k"),
                "config",
                "check",
                "--config",
                file.toString(),
                "--listen",
                ",",
                "--drain-seconds=-1");
        assertThat(code).isEqualTo(ExitCode.USAGE);
        assertThat(told()).doesNotContain("connections-max");
        assertThat(told().lines())
                .containsExactly(
                        "lbserver: LB_PORT: port is \"65536\", not a number from 0 to 65535",
                        "lbserver: --listen needs at least one address",
                        "lbserver: " + file + ":2: memory is \"5zz\", not a size such as 512MiB",
                        "lbserver: " + file
                                + ":3: log-level is \"wran\", not one of error, warn, info, debug, trace; did you mean"
                                + " warn?",
                        "lbserver: " + file + ":1: readers is \"0\", not a number from 1 to 256",
                        "lbserver: LB_CALL_BUDGET: call-budget is 1k, at least 16MiB is needed",
                        "lbserver: --drain-seconds is \"-1\", not a number from 0 to 3600");
    }

    @Test
    void moreMemoryThanThereIs_isRefused() {
        assertThat(run(Map.of(), "config", "check", "--memory=900TiB")).isEqualTo(ExitCode.USAGE);
        assertThat(told()).contains("--memory is 900TiB, the machine has ");
    }

    @Test
    void variablesThatNobodyKnows_areErrors_butNotThoseOfTheClient() {
        assertThat(run(Map.of("LB_PROT", "1", "LB_OUTPUT", "json"), "config", "check"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(told()).isEqualTo("lbserver: there is no setting for the variable LB_PROT; did you mean LB_PORT?\n");
    }

    /// Kubernetes sets these variables in every container of a namespace that has a service named
    /// `lb`.
    @Test
    void variablesOfAServiceNamedLb_arePassedOverWithAWarning() {
        Map<String, String> variables = Map.of(
                "LB_SERVICE_HOST", "10.0.0.7",
                "LB_SERVICE_PORT", "50051",
                "LB_PORT", "tcp://10.0.0.7:50051",
                "LB_PORT_50051_TCP", "tcp://10.0.0.7:50051",
                "LB_PORT_50051_TCP_PROTO", "tcp",
                "LB_PORT_50051_TCP_PORT", "50051",
                "LB_PORT_50051_TCP_ADDR", "10.0.0.7",
                "LB_HISTORY", "/home/ann/.lbh");
        assertThat(run(variables, "config", "check")).isEqualTo(ExitCode.STOPPED);
        assertThat(told().lines())
                .hasSize(7)
                .contains(
                        "lbserver: warning: the variable LB_PORT is passed over: tcp://10.0.0.7:50051 is the address of"
                                + " a service");
    }

    /// Tests invariant V1.
    @Test
    void misspeltOptions_areToldWithAllOtherFaults() throws IOException {
        Path file = file("foo: 1\nmemory: lots\n");
        ExitCode code = run(
                Map.of("LB_LOG_LEVEL", "wran"),
                "config",
                "check",
                "--prot",
                "1",
                "--config",
                file.toString(),
                "--port=99999",
                "--drain-secnods=3");
        assertThat(code).isEqualTo(ExitCode.USAGE);
        assertThat(told().lines())
                .containsExactly(
                        "lbserver: there is no option --prot; did you mean --port?",
                        "lbserver: there is no option --drain-secnods; did you mean --drain-seconds?",
                        "lbserver: " + file + ":1: there is no setting foo",
                        "lbserver: --port is \"99999\", not a number from 0 to 65535",
                        "lbserver: " + file + ":2: memory is \"lots\", not a size such as 512MiB",
                        "lbserver: LB_LOG_LEVEL: log-level is \"wran\", not one of error, warn, info, debug, trace;"
                                + " did you mean warn?",
                        "Try: lbserver --help");
    }

    @Test
    void quotaWithoutAUnit_isTakenWithAWarning() {
        assertThat(run(Map.of(), "config", "print", "--quota", "50")).isEqualTo(ExitCode.STOPPED);
        assertThat(told()).contains("warning: the quota is only 50 bytes");
    }

    /// Tests invariant V1.
    @Test
    void unknownNamesAndWrongValues_areToldTogether() throws IOException {
        Path file = file("port: 99999\nfoo: 1\nmemory: lots\n");
        assertThat(run(Map.of(), "config", "check", "--config", file.toString()))
                .isEqualTo(ExitCode.USAGE);
        assertThat(told().lines())
                .containsExactly(
                        "lbserver: " + file + ":2: there is no setting foo",
                        "lbserver: " + file + ":1: port is \"99999\", not a number from 0 to 65535",
                        "lbserver: " + file + ":3: memory is \"lots\", not a size such as 512MiB");
    }

    @Test
    void commandLineCountsBeforeEnvironment_environmentBeforeFile() throws IOException {
        Path file = file("port: 1\nreaders: 7\nlisten: 127.0.0.1\n");
        ExitCode code = run(
                Map.of("LB_PORT", "2", "LB_READERS", "8"), "config", "print", "--config", file.toString(), "--port=3");
        assertThat(code).isEqualTo(ExitCode.STOPPED);
        assertThat(shown().replaceAll(" +", " ").lines())
                .contains(
                        "port: 3 # --port",
                        "readers: 8 # LB_READERS",
                        "listen: 127.0.0.1 # " + file + ":3",
                        "log-format: text # default");
    }

    /// The output of `config print` is a valid configuration file.
    @Test
    void printedConfiguration_canBeReadAgain() throws IOException {
        assertThat(run(Map.of(), "config", "print", "--data", "a dir: \"x\" #y", "--insecure"))
                .isEqualTo(ExitCode.STOPPED);
        String first = shown();
        assertThat(run(Map.of(), "config", "print", "--config", file(first).toString()))
                .isEqualTo(ExitCode.STOPPED);
        assertThat(settings(shown())).isEqualTo(settings(first)).contains("\"a dir: \\\"x\\\" #y\"");
    }

    private static String settings(String listing) {
        return listing.replaceAll(" +# [^\n]*\n", "\n");
    }

    /// Tests invariant V2.
    @Test
    void addressesBeyondTheLoopback_needInsecure() {
        for (String address : new String[] {"0.0.0.0", "::", "192.0.2.1", "localhost,10.0.0.1"}) {
            assertThat(run(
                            Map.of(),
                            "--listen",
                            address,
                            "--data",
                            directory.resolve("none").toString()))
                    .isEqualTo(ExitCode.USAGE);
            assertThat(told()).contains("can be reached from other machines").contains("--insecure");
        }
        assertThat(directory.resolve("none")).doesNotExist();
        assertThat(run(Map.of("LB_INSECURE", "true"), "config", "check", "--listen", "0.0.0.0"))
                .isEqualTo(ExitCode.STOPPED);
        assertThat(run(Map.of(), "config", "check", "--listen", "no.such.name.invalid"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(told()).contains("no.such.name.invalid is neither an address");
    }

    @Test
    void help_namesEverySetting() {
        assertThat(run(Map.of(), "--help")).isEqualTo(ExitCode.STOPPED);
        assertThat(shown())
                .contains(Stream.of(Setting.values()).map(Setting::option).toList());
        assertThat(run(Map.of(), "--version")).isEqualTo(ExitCode.STOPPED);
        assertThat(shown()).matches("lbserver \\d+\\.\\d+\\.\\d+.*\n");
    }

    @Test
    void everySetting_isInOneGroupOfTheHelp() {
        assertThat(ServerHelp.settings(LbServer.grammar()))
                .flatMap(ServerHelp.Group::options)
                .map(OptionSpec::longestName)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Setting.values()).map(Setting::option).toList());
    }

    @Test
    void help_beginsWithExamples_andHasTheSettingsInGroups() {
        List<String> expected = new ArrayList<>(List.of("Examples", "Options", "--config", "--version"));
        for (ServerHelp.Group group : ServerHelp.settings(LbServer.grammar())) {
            expected.add(group.heading());
            group.options().forEach(option -> expected.add(option.longestName()));
        }
        expected.add("Commands that start no server");

        assertThat(run(Map.of(), "--help")).isEqualTo(ExitCode.STOPPED);
        assertThat(found("(?m)^\\w.+(?=:$)|(?<=^ {6})--[\\w-]+", shown())).isEqualTo(expected);
    }

    @Test
    void helpOfACommand_beginsWithItsOwnOptions() {
        assertThat(run(Map.of(), "recover", "--help")).isEqualTo(ExitCode.STOPPED);
        assertThat(shown())
                .startsWith("Usage: lbserver recover [OPTIONS]\n")
                .containsSubsequence("--to=NEW_DIR", "Common settings:", "--data=DIR");
    }

    @Test
    void variables_areNamedAfterOptions_andTheManualHasEveryExitCode() throws IOException {
        String page = Files.readString(Path.of("../..", "docs", "server.md"));
        for (Setting setting : Setting.values()) {
            assertThat(setting.variable().replace('_', '-'))
                    .isEqualToIgnoringCase("LB" + setting.option().substring(1));
        }
        for (ExitCode code : ExitCode.values()) {
            assertThat(page).contains("| " + code.status() + " |");
        }
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private Path file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "lb", ".yaml"), text);
    }

    private ExitCode run(Map<String, String> environment, String... arguments) {
        out.reset();
        err.reset();
        return new LbServer(environment, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8))
                .execute(arguments);
    }

    private String shown() {
        return out.toString(UTF_8);
    }

    private String told() {
        return err.toString(UTF_8);
    }
}
