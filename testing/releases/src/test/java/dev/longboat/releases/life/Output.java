package dev.longboat.releases.life;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.cli.LbClient;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ProcessEnvironment;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What a command has printed, and its exit code. Immutable.
record Output(String command, int exitCode, String out, String err) {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

    /// A command in backticks, or one at the end of a line that has options.
    private static final Pattern ADVICE = Pattern.compile(
            "(?m)`lbclient ([^`]+)`|(?:^ +lbclient |(?<!`)lbclient (?=\\w+ --))([^#\n]+?)\\.? *(?:#.*)?$");

    /// Runs `lbclient` in this process.
    static Output ofClient(String line, Map<String, String> environment) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = LbClient.run(
                words(line),
                new ProcessEnvironment(
                        InputStream.nullInputStream(),
                        out,
                        new PrintStream(err, true, UTF_8),
                        environment,
                        false,
                        false,
                        false,
                        ZoneOffset.UTC,
                        Words.ENGLISH));
        return new Output("lbclient " + line, exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }

    static List<String> words(String line) {
        return WORD.matcher(line)
                .results()
                .map(word -> word.group(word.group(1) == null ? 0 : 1))
                .toList();
    }

    /// Returns the arguments of each command of `lbclient` that a text advises.
    static List<String> adviceIn(String text) {
        return ADVICE.matcher(text)
                .results()
                .map(found -> found.group(found.group(1) == null ? 2 : 1))
                .toList();
    }

    Output exitedWith(Integer... codes) {
        assertThat(List.of(codes)).withFailMessage("%s", this).contains(exitCode);
        return this;
    }

    JsonNode json() {
        return JsonMapper.shared().readTree(out);
    }

    @Override
    public String toString() {
        return "$ %s%n%.3000s%.3000s[exit code %d]%n".formatted(command, out, err, exitCode);
    }
}
