package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each format gives the pairs that its page promises, or names the line that is wrong.
final class PairReaderTest {
    private static List<String> read(String name, InputStream in, String... columns) throws IOException {
        List<String> pairs = new ArrayList<>();
        DistinctKeys keys = new DistinctKeys();
        new PairReader(Optional.empty(), ByteBuffer.allocate(0), List.of(columns)).read(in, name, pair -> {
            keys.accept(pair);
            pairs.add(new String(pair.key(), UTF_8) + "=" + new String(pair.value(), UTF_8));
        });
        return pairs;
    }

    private static List<String> read(String name, String text, String... columns) throws IOException {
        return read(name, new ByteArrayInputStream(text.getBytes(UTF_8)), columns);
    }

    private static void refuses(String name, String text, long line, Problem problem) {
        assertThatThrownBy(() -> read(name, text))
                .isInstanceOfSatisfying(
                        FormatException.class,
                        e -> assertThat(e.line() + " " + e.problem())
                                .describedAs(e.getMessage())
                                .isEqualTo(line + " " + problem));
    }

    /// Values stay as they are written (FM2), and the content alone tells the format.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a=007\nb=1.10\nc=1e3\nd=no\né=ñ\n",
                "a: 007\nb: 1.10\nc: 1e3\nd: no\né: ñ\n",
                "{\"a\": \"007\",\n\"b\": 1.10, \"c\": 1e3, // a comment\n\"d\": \"no\", \"é\": \"ñ\",}",
                "key,value\na,007\nb,1.10\nc,1e3\nd,no\né,ñ",
                "sep=;\nSettings;;\n;;\n VALUE ;Key;\n007;a;\n\n1.10;b;\n;;\n1e3;c;\n\"no\";d;\nñ;é;\n",
                "Name\tNote\tValue\na\tx\t007\nb\t\t1.10\nc\t\t1e3\nd\t\tno\né\t\tñ\n",
                "key, value\na, 007\nb, \"1.10\"\nc, 1e3\nd, no\né, ñ\n"
            })
    void samePairs_areReadInEveryFormat_encodingAndLineEnd(String text) throws IOException {
        for (String end : List.of("\n", "\r\n", "\r")) {
            String saved = text.replace("\n", end);
            for (byte[] bytes :
                    List.of(saved.getBytes(UTF_8), ("\ufeff" + saved).getBytes(UTF_8), saved.getBytes(UTF_16))) {
                assertThat(read("", new ByteArrayInputStream(bytes)))
                        .containsExactly("a=007", "b=1.10", "c=1e3", "d=no", "é=ñ");
            }
        }
    }

    @Test
    void env_hasQuotesAndComments_andExpandsNothing() throws IOException {
        assertThat(read(".env.local", """
                # a comment
                export A = O'Brien # another
                B="one\\n\\"two\\"
                three" # more
                C='$HOME\\n'
                D=#fff
                E=
                F={"beta":"on"}
                """))
                .containsExactly(
                        "A=O'Brien", "B=one\n\"two\"\nthree", "C=$HOME\\n", "D=#fff", "E=", "F={\"beta\":\"on\"}");
        refuses("a.env", "A=1\n\nB\n", 3, Problem.ASSIGNMENT);
        refuses("a.env", "A=1\nB=\"x\nC=2\n", 2, Problem.QUOTE);
        refuses("a.env", "A=1\nB='x'y\n", 2, Problem.QUOTE);
        refuses("a.env", "A=1\nA=2\n", 2, Problem.KEY_TWICE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.env", "a.properties"})
    void concatenatedFiles_haveNoByteOrderMarkInAKey(String name) throws IOException {
        assertThat(read(name, "\ufeffA=1\r\n\ufeffB=2\r\n\ufeff# third\r\nC=\ufeff\r\n"))
                .containsExactly("A=1", "B=2", "C=\ufeff");
    }

    @Test
    void properties_areThoseOfTheJdk() throws IOException {
        assertThat(read("a.properties", "! no \\\na.b : \\u00e9\\\n   #c\nd\\ e f\\\\\n\ng=\\"))
                .containsExactly("a.b=é#c", "d e=f\\", "g=");
        refuses("a.properties", "a=1\\\n2\nb=C:\\users\n", 3, Problem.SYNTAX);
        refuses("a.properties", "a=\\ud800", 1, Problem.SURROGATE);
    }

    @Test
    void nestedNames_areJoinedBySlashes() throws IOException {
        String nested = "{\"a\": {\"b\": [true, {\"c\": null}], \"d\": {}, \"e\": []}, \"f\": -0}";
        for (String name : List.of("a.json", "a.yaml")) {
            assertThat(read(name, nested)).containsExactly("a/b/0=true", "a/b/1/c=null", "a/d={}", "a/e=[]", "f=-0");
            refuses(name, "{\"a/b\": 1,\n\"a\": {\"b\": 2}}", 2, Problem.KEY_TWICE);
            refuses(name, "5", 1, Problem.NO_NAMES);
            refuses(name, "[".repeat(100_000), 1, Problem.TOO_DEEP);
            assertThat(read(name, "[".repeat(100) + "1" + "]".repeat(100))).hasSize(1);
        }
        refuses("a.json", "{\"a\": 1}\n{\"b\": 2}", 2, Problem.SEVERAL_DOCUMENTS);
        refuses("a.json", "{\"a\": 1,\n\"b\": 007}", 2, Problem.SYNTAX);
        refuses("a.json", "{\"a\": [1,\n2", 2, Problem.SYNTAX);
    }

    @Test
    void yaml_expandsAliasesAndMerges() throws IOException {
        assertThat(read("a.yml", """
                ---
                base: &base {host: &host db, pool: {min: 1, max: 2}}
                test:
                  <<: *base
                  pool: {max: 9}
                copy: *host
                none:
                bytes: !!binary aGk=
                ---
                """))
                .containsExactly(
                        "base/host=db",
                        "base/pool/min=1",
                        "base/pool/max=2",
                        "test/pool/max=9",
                        "test/host=db",
                        "copy=db",
                        "none=",
                        "bytes=hi");
        refuses("a.yml", "a: 1\n---\nb: 2\n", 3, Problem.SEVERAL_DOCUMENTS);
        refuses("a.yml", "a: &a\n  b: *a\n", 2, Problem.ALIAS);
        refuses("a.yml", "a: &a 1\n<<: *a\n", 2, Problem.MERGE);
        refuses("a.yml", "a: !include b\n", 1, Problem.TAG);
        refuses("a.yml", "a:\n\tb: 1\n", 2, Problem.SYNTAX);
        refuses("a.yml", "a: 1\nb: \"x\nc: 3\n", 2, Problem.SYNTAX);
    }

    @Test
    void aliasesThatMultiply_areRefused() {
        String text = IntStream.range(1, 10)
                .mapToObj(i -> "a" + i + ": &a" + i + " [" + ("*a" + (i - 1) + ", ").repeat(10) + "]\n")
                .collect(Collectors.joining("", "a0: &a0 x\n", ""));
        refuses("a.yml", text, 7, Problem.ALIASES_TOO_LARGE);
    }

    @Test
    void dumpsOfOtherStores_areKnownByTheirFields() throws IOException {
        assertThat(read("a.json", """
                [{"key": "a/", "flags": 0, "value": ""}, {"key": "a/b", "flags": 0, "value": "aGk="}]""")).containsExactly("a/=", "a/b=hi");
        assertThat(read("a.json", """
                {"header":{"cluster_id":14841639068965178418,"revision":3},
                 "kvs":[{"key":"YQ==","version":1,"value":"aGk="},{"key":"Yg==","lease":7}],"count":2}""")).containsExactly("a=hi", "b=");
        assertThat(read("a.json", "{\"header\":{\"cluster_id\":1}}")).isEmpty();
        assertThat(read("a.json", "{\"header\":{\"title\":1}}")).containsExactly("header/title=1");
        assertThat(read("a.json", "{\"key\":\"a\",\"value\":\"b\",\"colour\":1}"))
                .hasSize(3);
        refuses("a.json", "[{\"key\":\"a\",\"flags\":0,\"value\":\"!\"}]", 1, Problem.BASE64);
        refuses("", "{\"key\":\"a\",\"stamp_ms\":1,\"value_bytes\":3}", 1, Problem.VALUE_OMITTED);
        refuses("a.ndjson", "{\"key\":\"a\",\"value\":1}\n{\"key\":\"b\"}", 2, Problem.RECORD);
    }

    @Test
    void table_thatIsUnclear_isRefusedWithItsLine() throws IOException {
        refuses("a.csv", "a,1\nb,2\n", 0, Problem.NO_HEADER);
        refuses("a.csv", "Title\nkey,value\na,\"1\n2\"\n\nb,1,5\n", 6, Problem.CELL_EXTRA);
        refuses("a.csv", "key,value\r\na,1\r\nTotal\r\n", 3, Problem.CELL_MISSING);
        refuses("a.csv", "key,value\na,1\nb,\"2\nc,3\n", 3, Problem.QUOTE);
        refuses("a.csv", "key,value\n,1\n", 2, Problem.KEY_EMPTY);
        refuses("a.csv", "key,value\nKey,Value\n", 2, Problem.HEADER_TWICE);
        refuses("a.csv", "name;valor\na;1\nName;Valor\n", 3, Problem.HEADER_TWICE);
        refuses("a.csv", "key,value,Value\n", 1, Problem.COLUMN_TWICE);
        refuses("a.csv", "key,value_bytes,value\na,3,\n", 2, Problem.VALUE_OMITTED);
        refuses("a.xlsx", "", 0, Problem.WORKBOOK);
        refuses("a.txt", "Dear reader", 0, Problem.FORMAT_UNKNOWN);
        assertThat(read("a.csv", "key,value\na,'=1\n")).containsExactly("a='=1");
    }

    @Test
    void columns_areChosenByNameOrNumber() throws IOException {
        assertThat(read("", "SKU;value;Price\nx;y;1,50\n", "sku", "price")).containsExactly("x=1,50");
        assertThat(read("", "a;1,5\nb;2\n", "1", "2")).containsExactly("a=1,5", "b=2");
    }

    @Test
    void otherEncoding_isRefusedWithItsLine() {
        assertThatThrownBy(() -> read("a.env", new ByteArrayInputStream("A=1\nB=é\n".getBytes(ISO_8859_1))))
                .hasMessage("line 2: this line is not UTF-8; save the file as UTF-8");
    }

    /// The text has no end, so it cannot have been gathered first (FM3).
    @ParameterizedTest
    @ValueSource(strings = {"A=1\nB=", "key,value\nb,\"", "{\n\"b\":\""})
    @Tag("ci")
    void endlessValue_isRefused(String beginning) {
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                return 'x';
            }

            @Override
            public int read(byte[] target, int offset, int length) {
                Arrays.fill(target, offset, offset + length, (byte) 'x');
                return length;
            }
        };
        InputStream text = new SequenceInputStream(new ByteArrayInputStream(beginning.getBytes(UTF_8)), endless);
        assertThatThrownBy(() -> read("", text)).hasMessageStartingWith("line 2: the value is longer than 16 MiB");
    }

    @Test
    void longKey_isRefused() {
        refuses("a.env", "k".repeat(Pair.KEY_BYTES_MAX + 1) + "=1", 1, Problem.KEY_TOO_LONG);
    }
}
