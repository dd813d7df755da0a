package dev.longboat.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.access.Principal;
import dev.longboat.api.Key;
import dev.longboat.cli.run.GlobalOptions;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests scripts, transactions, passwords and arguments as people write them: each is understood
/// as it was meant or refused with its line. The program runs against a real store.
@Tag("ci")
final class WrittenTextTest {
    private final Path home;
    private final Map<String, String> env;
    private final ServedStore served;

    WrittenTextTest(@TempDir Path home) throws IOException {
        this.home = home;
        this.env = Map.of("HOME", home.toString());
        this.served =
                new ServedStore(home.resolve("data"), StoreOptions.defaults().withMemoryBytes(8 << 20));
    }

    @AfterEach
    void close() throws Exception {
        served.close();
    }

    private int shell(String script) {
        return served.piping(script.getBytes(UTF_8)).lbclient(env, "shell", "--keep-going");
    }

    private Optional<String> stored(String key) {
        return served.store().get(Key.of(key)).map(pair -> pair.value().text());
    }

    @Test
    void quoteInTheMiddleOfAWord_refusesItsLine_andNoOther() {
        assertThat(shell("set a O'Brien\nset b x\nset c D'Arcy\nset d {\"beta\":\"on\"}\nset e 'it''s'\nset f 'a'b\n"))
                .isEqualTo(2);

        assertThat(served.store().statistics().keys()).isOne();
        assertThat(stored("b")).contains("x");
        assertThat(served.err())
                .contains("stdin:1: a quote stands in the middle of the word O'Brien")
                .contains("stdin:3:", "stdin:4:", "stdin:5:", "stdin:6:");
    }

    @Test
    void utf16ThatCannotBeRead_isRefused_evenInAComment() {
        byte[] halved = "\ufeff# ?\nset a 1\n".getBytes(UTF_16BE);
        halved[6] = (byte) 0xd8;
        for (byte[] script : List.of(halved, "# nightly\nset a 1\n".getBytes(UTF_16LE))) {
            assertThat(served.piping(script).lbclient(env, "shell")).isEqualTo(2);
            assertThat(served.err()).contains("stdin:1 is not UTF-8");
        }
    }

    @Test
    void linesOfAValueWhoseQuoteIsMisplaced_areNotRun() {
        assertThat(shell("set keep 1\nset notes title='first line\ndel keep\n'\n"))
                .isEqualTo(2);

        assertThat(stored("keep")).contains("1");
        assertThat(served.err()).contains("stdin:2: a quote is open up to stdin:4");
    }

    @Test
    void valueThatLooksLikeAnOption_neverLosesItsQuotes() {
        assertThat(shell("set a -- -Dname=\"a b\"\n")).isEqualTo(2);
        assertThat(served.lbclient(env, "txn", "then set b --name=\"a b\"")).isEqualTo(2);

        assertThat(served.store().statistics().keys()).isZero();
    }

    @Test
    void commentBehindACommand_refusesItsLine_andNoOther() {
        assertThat(shell("set a 1\nset b 2\ndel a # b\ndel b #\ndel a\t# it's old\nset c 3\n"))
                .isEqualTo(2);

        assertThat(List.of("a", "b", "c")).map(key -> stored(key).orElseThrow()).containsExactly("1", "2", "3");
        assertThat(served.err())
                .contains("stdin:3: a # follows the command; put a comment on a line of its own, or write '#'")
                .contains("stdin:4: a # follows", "stdin:5: a # follows");
    }

    @Test
    void commentBehindAnOperation_refusesTheTransaction() throws IOException {
        Path file = Files.writeString(home.resolve("change.txn"), "then set a 1\nthen set b #\n");

        assertThat(served.lbclient(env, "txn", "--file", file.toString())).isEqualTo(2);

        assertThat(served.store().statistics().keys()).isZero();
        assertThat(served.err()).contains("change.txn:2: a # follows the command");
    }

    @Test
    void hashInAWordInQuotesOrInAnArgument_isACharacter() {
        assertThat(shell("# one # two\nset a #fff\nset b '#'\nset c \"x # y\"\nset d C#\n"))
                .isZero();
        assertThat(served.lbclient(env, "txn", "then set e #")).isZero();

        assertThat(List.of("a", "b", "c", "d", "e"))
                .map(key -> stored(key).orElseThrow())
                .containsExactly("#fff", "#", "x # y", "C#", "#");
    }

    @Test
    void wholeWordsInQuotes_keepTheirMeaning() {
        assertThat(
                        shell(
                                "set a \"O'Brien\"\nset b '{\"x\":1}'\nset c 'it'\"'\"'s'\nset d 1 --ttl='1 h'\nset e '1\r\n2'"))
                .isZero();

        assertThat(List.of("a", "b", "c", "d", "e"))
                .map(key -> stored(key).orElseThrow())
                .containsExactly("O'Brien", "{\"x\":1}", "it's", "1", "1\r\n2");
    }

    @Test
    void quoteThatALaterLineClosesByAccident_stopsTheScript() {
        assertThat(shell("set a 1\nset b 'x\nset c 'y\ndel a\n")).isEqualTo(2);

        assertThat(served.err()).contains("stdin:2: a quote is open up to stdin:3");
        assertThat(served.store().statistics().keys()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void scriptsAndTransactionsFromWindows_areRead(Charset charset) throws IOException {
        Files.writeString(home.resolve("t"), "\ufeffIF a Exists\r\nTHEN SET b ñ\r\n", charset);
        byte[] script = "\ufeffSET a año\r\n\ufefftxn --file ~/t -o JSON\r\nGET GET\r\nEXIT\r\ndel a".getBytes(charset);

        assertThat(served.piping(script).lbclient(env, "shell", "--keep-going")).isEqualTo(3);

        assertThat(served.err()).isEqualTo("lbclient: stdin:3: not found: GET\n");
        assertThat(stored("a")).contains("año");
        assertThat(stored("b")).contains("ñ");
    }

    @Test
    void transaction_namesTheLineOfAnError_andChangesNothing() throws IOException {
        Path file = home.resolve("t");
        for (String wrong : List.of("then set b O'Brien", "then store b 1", "then set b 'x", "then set b ñ")) {
            Files.writeString(file, "then set a 1\r\n\r\n" + wrong + "\r\n", ISO_8859_1);
            assertThat(served.lbclient("txn", "--file", file.toString())).isEqualTo(2);
            assertThat(served.err()).startsWith("lbclient: " + file + ":3");
        }
        assertThat(served.lbclient("txn", "then set a 1", "then set b 1 --ttl 6M"))
                .isEqualTo(2);
        assertThat(served.err()).contains("line 2: --ttl: '6M' is ambiguous; write 6m for minutes or 180d for months");
        assertThat(stored("a")).isEmpty();
    }

    @Test
    void valueFromAFile_staysBytes() throws IOException {
        Files.writeString(home.resolve("v"), "\ufeffa\r\n");

        assertThat(served.lbclient(env, "--timeout", "1y", "Set", "k", "--file=~/v"))
                .isZero();
        assertThat(stored("k")).contains("\ufeffa\r\n");
    }

    @Test
    void passwordFromWindows_isTheOneThatIsTyped() throws IOException {
        Files.writeString(home.resolve("marked"), "\ufeffcorrect horse\r\n");
        Files.writeString(home.resolve("wide"), "\ufeffcorrect horse\r\n", UTF_16LE);

        assertThat(served.lbclient(env, "user", "add", "root", "--roles", "root", "--password-file", "~/marked"))
                .isZero();

        assertThat(served.lbclient(env, "login", "root", "--password-file", "~/wide"))
                .isZero();
        assertThat(served.err()).isEmpty();
    }

    @Test
    void ownNewPassword_renewsTheLogin_andOnlyAuthDisableOpensTheStore() throws IOException {
        Files.writeString(home.resolve("old"), "the old password");
        Files.writeString(home.resolve("new"), "the new password");
        served.lbclient(env, "user", "add", "root", "--roles", "root", "--password-file", "~/old");
        served.lbclient(env, "login", "root", "--password-file", "~/old");

        assertThat(served.lbclient(env, "user", "passwd", "root", "--password-file", "~/new"))
                .isZero();
        assertThat(served.lbclient(env, "user", "remove", "root")).isEqualTo(4);
        assertThat(served.err()).contains("lbclient auth disable");
        assertThat(served.lbclient(env, "auth", "disable")).isZero();
        assertThat(served.access().isOn()).isFalse();
        assertThat(served.lbclient(env, "auth", "enable")).isZero();
        assertThat(served.access().isOn()).isTrue();
    }

    @Test
    void tokenFromAWindowsFile_isTheSameToken() {
        GlobalOptions options = new GlobalOptions();
        options.env(Map.of("LONGBOAT_TOKEN", "\ufefflb_secret\r"), new GlobalOptions.Resolved());

        assertThat(options.target().token()).isEqualTo("lb_secret");
    }

    @Test
    void passwordThatWasStoredWithTheMark_stillLogsIn_withAWarning() throws IOException {
        served.access()
                .putUser(Principal.EVERYBODY, "root", Optional.of("\ufeffcorrect horse"), Optional.of(List.of("root")));
        Files.writeString(home.resolve("marked"), "\ufeffcorrect horse\r\n");

        assertThat(served.lbclient(env, "login", "root", "--password-file", "~/marked"))
                .isZero();
        assertThat(served.err()).contains("byte order mark", "lbclient user passwd root");
    }

    @Test
    void txn_takesTheOtherNamesOfVerbs() {
        shell("set b 1\nset c 1");
        assertThat(served.lbclient("txn", "then PUT a 1", "then delete b", "then rm c"))
                .isZero();
        assertThat(stored("a")).contains("1");
        assertThat(served.store().statistics().keys()).isOne();
    }

    @Test
    void optionInCapitals_isRefusedWithASuggestion() {
        assertThat(shell("set k v --TTL 1h")).isEqualTo(2);
        assertThat(served.err()).contains("unknown option --TTL; did you mean --ttl?");
    }

    @Test
    void all_isEveryKey_withoutAQuestion_andOnlyAlone() {
        shell("set a 1");

        assertThat(served.lbclient("purge", "--all", "--prefix", "b")).isEqualTo(2);
        assertThat(served.lbclient("del", "--all", "a")).isEqualTo(2);
        assertThat(served.typing("").lbclient("purge", "--prefix", "", "--dry-run"))
                .isZero();
        assertThat(stored("a")).isPresent();

        assertThat(served.typing("").lbclient("purge", "--all")).isZero();
        assertThat(served.err()).isEmpty();
        assertThat(stored("a")).isEmpty();
    }

    @Test
    void csv_isEscapedForATerminal_andExactForAProgram() {
        shell("set k/a -e '\\x1b[2J'\nset k/b -- -5");

        served.typing("").lbclient("get", "--prefix", "k/", "-o", "csv");
        assertThat(served.out()).contains("\\x1b[2J").doesNotContain("\033");
        served.lbclient("get", "--prefix", "k/", "-o", "csv");
        assertThat(served.out()).contains("\033[2J");
        assertThat(served.err()).isEmpty();
    }
}
