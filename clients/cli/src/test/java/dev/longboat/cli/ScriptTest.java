package dev.longboat.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.access.Access;
import dev.longboat.access.CertifiedUser;
import dev.longboat.access.Grant;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.api.KeyRange;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.testkit.HangTimeout;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The lines of a long script share round trips, and still act as if each had waited (L5, L10).
final class ScriptTest {
    private final ServedStore served;
    private final Store store;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    ScriptTest(@TempDir Path directory) throws IOException {
        this.served = new ServedStore(
                directory.resolve("store"), StoreOptions.defaults().withMemoryBytes(128 << 20));
        this.store = served.store();
    }

    @AfterEach
    void close() throws InterruptedException {
        served.close();
    }

    private static String lines(int from, int to, IntFunction<String> line) {
        return IntStream.range(from, to).mapToObj(i -> line.apply(i) + "\n").collect(Collectors.joining());
    }

    private static String sets(int from, int to) {
        return lines(from, to, i -> "set k" + i + " v");
    }

    private int run(String script, String... options) {
        out.reset();
        return run(new ByteArrayInputStream(script.getBytes(UTF_8)), out, options);
    }

    private int run(InputStream in, OutputStream to, String... options) {
        return LbClient.run(
                Stream.concat(Stream.of("shell"), Stream.of(options)).toList(),
                new ProcessEnvironment(
                        in,
                        to,
                        new PrintStream(err, true, UTF_8),
                        Map.of("LB_PORT", Integer.toString(served.port()), "LB_TIMEOUT", HangTimeout.TEXT),
                        false,
                        false,
                        false,
                        ZoneOffset.UTC,
                        Words.ENGLISH));
    }

    /// Returns the revision of the store afterwards.
    private long refuseWritesOfKey40() {
        Access access = served.access();
        access.putUser(Principal.EVERYBODY, "root", Optional.of("correct horse"), Optional.of(List.of("root")));
        Principal root = access.by(new CertifiedUser("root", 0, Long.MAX_VALUE)).principal();
        List<Grant> grants = List.of(
                new Grant(Right.READ, KeyRange.all()),
                new Grant(Right.WRITE, KeyRange.between("k", "k40")),
                new Grant(Right.WRITE, KeyRange.between("k41", "l")));
        access.putRole(root, new Role("most", grants));
        access.putUser(root, "guest", Optional.empty(), Optional.of(List.of("most")));
        return store.revision();
    }

    private long revision(int key) {
        return store.get("k" + key).orElseThrow().version().revision();
    }

    @Test
    void sets_areSentAhead_andEachHasItsOwnRevision() {
        assertThat(run(sets(0, 100))).as(err.toString(UTF_8)).isZero();

        assertThat(served.callsOf(LongboatGrpc.getSetMethod())).isLessThan(50);
        assertThat(out.toString(UTF_8))
                .isEqualTo(lines(0, 100, i -> "OK  revision " + (i + 2) + "  version 1  1 byte"));
        assertThat(IntStream.range(0, 100)).allMatch(i -> revision(i) == i + 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"set '' v", "set k v --ttl never", "set k v --ttl 99999999999d", "set O'Brien v", "get no"})
    void noLine_runsAfterOneHasFailed(String wrong) {
        assertThat(run(sets(0, 40) + wrong + "\n" + sets(40, 80))).isNotZero();

        assertThat(store.statistics().keys()).isEqualTo(40);
        assertThat(out.toString(UTF_8).lines()).hasSize(40);
        assertThat(err.toString(UTF_8)).contains("the script ends at stdin:41").doesNotContain("already sent");
    }

    /// The values of the first run must not pass for those of the second.
    @Test
    void linesThatWereSentAhead_failWithALineThatTheServerRefuses() {
        assertThat(run(sets(0, 80))).isZero();
        long before = refuseWritesOfKey40();

        assertThat(run(sets(0, 80))).isEqualTo(9);

        assertThat(err.toString(UTF_8)).contains("the script ends at stdin:41");
        assertThat(IntStream.range(0, 80)).allMatch(i -> (revision(i) > before) == (i < 40));
    }

    @Test
    void keepGoing_runsEachLineOnceAfterARefusal() {
        var _ = refuseWritesOfKey40();

        assertThat(run(sets(0, 100), "--keep-going")).isEqualTo(9);

        assertThat(out.toString(UTF_8).lines()).hasSize(99).allMatch(line -> line.contains("version 1 "));
        assertThat(IntStream.range(41, 99)).allMatch(i -> revision(i) < revision(i + 1));
    }

    @Test
    void keyThatAnotherWriterChanges_failsNoLine() {
        served.afterTransaction(() -> store.put("k16", "other"));

        assertThat(run(sets(0, 80))).as(err.toString(UTF_8)).isZero();

        assertThat(store.revision()).isEqualTo(82);
        assertThat(IntStream.range(17, 79)).allMatch(i -> revision(i) < revision(i + 1));
    }

    @Test
    void repeatedKeys_getEachValueInOrder() {
        assertThat(run(lines(0, 60, i -> "set k" + i % 3 + " " + i / 6) + "get k2\n"))
                .isZero();

        assertThat(out.toString(UTF_8)).endsWith("OK  revision 61  version 20  1 byte\n9\n");
    }

    @Test
    void outputThatFails_tellsWhatWasSentAhead() {
        OutputStream full = new OutputStream() {
            private int linesLeft = 30;

            @Override
            public void write(int b) throws IOException {
                if (b == '\n' && linesLeft-- == 0) {
                    throw new IOException("No space left on device");
                }
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                write(bytes[offset + length - 1]);
            }
        };

        assertThat(run(new ByteArrayInputStream(sets(0, 40).getBytes(UTF_8)), full))
                .isEqualTo(10);

        assertThat(err.toString(UTF_8)).contains("the script ends at stdin:31", "already sent: 9;");
    }

    @Test
    void gets_shareATransaction_seeEarlierLines_andEndAtAMissingKey() {
        String gets = lines(0, 30, i -> "get k" + i);

        assertThat(run(lines(0, 20, i -> "set k" + i + " " + i) + gets + "set late 1\n"))
                .isEqualTo(3);

        assertThat(out.toString(UTF_8)).endsWith(lines(0, 20, Integer::toString));
        assertThat(err.toString(UTF_8)).contains("stdin:41: not found: k20");
        assertThat(served.callsOf(LongboatGrpc.getGetMethod())).isEqualTo(1);
        assertThat(store.get("late")).isEmpty();
    }

    @Test
    void allAnswers_areWrittenBeforeTheScriptWaitsForMore() {
        List<Long> answered = new ArrayList<>();
        InputStream waiting = new ByteArrayInputStream((sets(0, 40) + "set half ").getBytes(UTF_8)) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                if (available() == 0) {
                    answered.add(out.toString(UTF_8).lines().count());
                }
                return super.read(target, offset, length);
            }
        };

        assertThat(run(waiting, out)).isEqualTo(2);

        assertThat(answered).startsWith(40L);
    }

    @Test
    void options_holdOnlyForTheirOwnLine() {
        assertThat(run("""
                        set a 1 --if-absent -o json
                        set a 2 -m again
                        get a --rev 0
                        """)).isEqualTo(2);
        assertThat(out.toString(UTF_8)).endsWith("OK  revision 3  version 2  1 byte\n");

        assertThat(run("get a --rev 2\nget a --fresh newest\n")).isZero();
        assertThat(out.toString(UTF_8)).isEqualTo("1\n2\n");
    }
}
