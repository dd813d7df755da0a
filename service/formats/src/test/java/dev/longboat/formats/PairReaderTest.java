package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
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
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each format gives the pairs that its page promises, or names the line that is wrong.
final class PairReaderTest {
    private static List<String> read(String name, InputStream in, String... columns) throws IOException {
        List<String> pairs = new ArrayList<>();
        DistinctKeys keys = new DistinctKeys();
        new PairReader(Optional.empty(), ByteBuffer.allocate(0), List.of(columns), ReadOptions.DEFAULTS)
                .read(in, name, pair -> {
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
        refuses("a.env", "A=1\n\nB C\n", 3, Problem.ASSIGNMENT);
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
    @Tag("ci")
    void aliasesThatMultiply_areRefused() {
        String text = IntStream.range(1, 10)
                .mapToObj(i -> "a" + i + ": &a" + i + " [" + ("*a" + (i - 1) + ", ").repeat(10) + "]\n")
                .collect(Collectors.joining("", "a0: &a0 x\n", ""));
        refuses("a.yml", text, 7, Problem.ALIASES_TOO_LARGE);
    }

    @ParameterizedTest
    @CsvSource({"a.json, '{\"%s\":[%s1]}'", "a.yml, '{? %s : [%s1]}'", "a.toml, '%s = [%s1]'"})
    void longNameAboveManyValues_isRefused(String name, String form) throws IOException {
        assertThat(read(name, form.formatted("n".repeat(60_000), "1,".repeat(9))))
                .hasSize(10);
        refuses(name, form.formatted("n".repeat(60_000), "1,".repeat(1000)), 1, Problem.NAMES_REPEATED);
    }

    @Test
    void dumpsOfOtherStores_areKnownByTheirFields() throws IOException {
        assertThat(read("a.json", """
                [{"key": "a/", "flags": 0, "value": ""}, {"key": "a/b", "flags": 0, "value": "aGk="}]""")).containsExactly("a/b=hi");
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
    void propertiesWithCharactersOfWindows_areRefused_andNotReadAsControls() {
        byte[] file = "a=1\nprice=5 \200\n".getBytes(ISO_8859_1);

        assertThatThrownBy(() -> read("a.properties", new ByteArrayInputStream(file)))
                .hasMessageContaining("--encoding windows-1252");
    }

    @Test
    void characterOfWindowsFarBehindOneOfLatin_isRefusedWithItsLine() {
        byte[] file = ("a=é\nb=" + "x".repeat(Input.HEAD_CHARS) + "\nprice=5 \200\n").getBytes(ISO_8859_1);

        assertThatThrownBy(() -> read("a.properties", new ByteArrayInputStream(file)))
                .hasMessageContainingAll("line 3", "--encoding windows-1252");
    }

    @Test
    void otherEncoding_isRefusedWithItsLine() {
        assertThatThrownBy(() -> read("a.env", new ByteArrayInputStream("A=1\nB=é\n".getBytes(ISO_8859_1))))
                .hasMessageContainingAll("line 2: this line is not UTF-8", "--encoding");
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

    @ParameterizedTest
    @ValueSource(strings = {"a.toml", ""})
    void toml_keepsItsValuesAsWritten(String name) throws IOException {
        assertThat(read(name, """
                log-level = "in\\u0066o" # a comment
                [db.main]
                "😀" = [0xFF, 1_000, { a = +1.10 }, 1e3 ]
                since =\t1979-05-27 07:32:00.50Z # then
                path = 'C:\\new'
                [[host]]
                up = true
                [[host]]
                tags = []
                [none]
                """.replace("\n", "\r\n")))
                .containsExactly(
                        "log-level=info",
                        "db/main/😀/0=0xFF",
                        "db/main/😀/1=1_000",
                        "db/main/😀/2/a=+1.10",
                        "db/main/😀/3=1e3",
                        "db/main/since=1979-05-27 07:32:00.50Z",
                        "db/main/path=C:\\new",
                        "host/0/up=true",
                        "host/1/tags=[]",
                        "none={}");
        assertThat(read(name, "a = 1\nb = [\n2]")).containsExactly("a=1", "b/0=2");
    }

    @Test
    void toml_beyondALimit_isRefused() {
        refuses("a.toml", "a = 1\na = 2", 2, Problem.SYNTAX);
        refuses("a.toml", "a.".repeat(100) + "a = 1", 1, Problem.TOO_DEEP);
        for (String deep :
                List.of("a = " + "[".repeat(20_000), "a = " + "{a = ".repeat(20_000), "a.".repeat(20_000) + "a = 1")) {
            refuses("a.toml", deep, 1, Problem.SYNTAX);
        }
        refuses("a.toml", "#".repeat(2 << 20), 0, Problem.TOML_TOO_LONG);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.ini", ""})
    void ini_hasSections_andTheValuesOfItsDialects(String name) throws IOException {
        assertThat(read(name, """
                ; a comment
                top = 007
                [db] ; another
                \thost=x ; here
                \topts = -Dx="y ;z" O'Brien
                \tskip-networking
                [a.b c]
                dsn: a=1;b=2
                fruit:model = "x ; \\"y\\""
                dir = "C:\\new\\"
                colour = #fff
                none = ; nothing
                ext[] = gd
                run = a \\
                  --b=c
                deps =
                    one>=1
                    two = 2
                """))
                .containsExactly(
                        "top=007",
                        "db/host=x",
                        "db/opts=-Dx=\"y ;z\" O'Brien",
                        "db/skip-networking=",
                        "a.b c/dsn=a=1;b=2",
                        "a.b c/fruit:model=x ; \"y\"",
                        "a.b c/dir=C:\\new\\",
                        "a.b c/colour=#fff",
                        "a.b c/none=",
                        "a.b c/ext/0=gd",
                        "a.b c/run=a --b=c",
                        "a.b c/deps=\none>=1\ntwo = 2");
        assertThat(read(name, "[db]\nhost=x")).containsExactly("db/host=x");
        refuses(name, "[db]\na=x\n  b=2", 3, Problem.INDENTED_NAME);
        refuses(name, "[db]\na=\"x\nb=2\"", 2, Problem.QUOTE);
        refuses(name, "[db]\na=1\na=2", 3, Problem.KEY_TWICE);
    }

    @Test
    void textWithTwoReadings_isRefusedOrWarnedOf() throws IOException {
        refuses("", "app.name=\"x\"\napp.port=80", 0, Problem.TOML_OR_PROPERTIES);
        refuses("", "[db]\nports = [80]\nbad = yes", 2, Problem.GUESS_UNFIT);
        for (String text : List.of("[db]\npath = \"C:\\temp\"", "ports=[80, 443]", "msg=Issue #65")) {
            assertThat(warnings(text)).containsExactly(Warning.Kind.RIVAL);
        }
        assertThat(warnings("[a]\ntitle = Issue #65")).containsExactly(Warning.Kind.COMMENTS);
        for (String text : List.of("A='x' # y", "a=1", "[db]\nports = [80]\nhost = \"x\"")) {
            assertThat(warnings(text)).isEmpty();
        }
    }

    private static List<Warning.Kind> warnings(String text) throws IOException {
        return new PairReader(Optional.empty(), ByteBuffer.allocate(0), List.of(), ReadOptions.DEFAULTS)
                .read(new ByteArrayInputStream(text.getBytes(UTF_8)), "", _ -> {}).warnings().stream()
                        .map(Warning::kind)
                        .toList();
    }

    @Test
    void ini_backslash_swallowsNoSectionOrName() throws IOException {
        assertThat(read("a.ini", "[a]\ns = a \\\n[b]\nl = log\\\n--a=b\nk\u00a0=\u00a0v"))
                .containsExactly("a/s=a \\", "b/l=log--a=b", "b/k=v");
        refuses("a.ini", "s = a \\\nk=v", 1, Problem.CONTINUATION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Übersicht", "名前", "*.txt", "$home", "a/b", "@x (y)", "-x", "\"a b\"", "a\tb"})
    void ini_nameAfterAFolder_isAKey_whateverItsCharacters(String name) throws IOException {
        for (String folder : List.of("C:\\data\\", "C:\\", "\\\\host\\a b\\", "%TEMP%\\")) {
            String text = "[a]\ndir=" + folder + "\n" + name + "=1";
            assertThat(read("a.ini", text)).containsExactly("a/dir=" + folder, "a/" + name + "=1");
            assertThat(warnings(text)).isEmpty();
        }
        assertThat(read("a.ini", "d=\"x \\\"\n" + name + "=1")).containsExactly("d=x \\", name + "=1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/bin/sh -c 'a ; b'", "x --y='a #1' 'b ; c'", "sh -c \"a \\\" ; b\"", "sh -c 'a \" ; b'"})
    void ini_commentSignInQuotes_isPartOfTheValue(String value) throws IOException {
        assertThat(read("a.ini", "k=" + value + "\nl=" + value + " ; note"))
                .containsExactly("k=" + value, "l=" + value);
        assertThat(warnings("[a]\nk=" + value)).isEmpty();
    }

    @Test
    void ini_joinsCutsAndSkips_onlyWithAWarning() throws IOException {
        readsAndWarns("k=sh -c 'a \\\n  b ; c'", Warning.Kind.JOINED, "a/k=sh -c 'a b ; c'");
        readsAndWarns("k=x\n  *.txt=1", Warning.Kind.JOINED, "a/k=x\n*.txt=1");
        readsAndWarns("k=x,\\\ny", Warning.Kind.NOT_JOINED, "a/k=x,\\", "a/y=");
        readsAndWarns("k=logs\\\n*.é=1", Warning.Kind.NOT_JOINED, "a/k=logs\\", "a/*.é=1");
        readsAndWarns("j=x\nk=\"a\" ; \"b\"", Warning.Kind.COMMENTS, "a/j=x", "a/k=a");
        readsAndWarns("k=\n  #fff", Warning.Kind.COMMENTS, "a/k=");
        readsAndWarns("k=O'Brien ; it's him", Warning.Kind.COMMENTS, "a/k=O'Brien");
        readsAndWarns("k=\"x\";\"y\"", Warning.Kind.COMMENTS, "a/k=x");
        readsAndWarns("k=x\n!includedir /etc/mysql/conf.d/\n!include C:\\my.cnf", Warning.Kind.INCLUDES, "a/k=x");
        assertThat(warnings("!includedir /etc/mysql/conf.d/")).containsExactly(Warning.Kind.INCLUDES);
        refuses("a.ini", "dir=C:\\data\\\n  Übersicht=1", 2, Problem.INDENTED_NAME);
    }

    private static void readsAndWarns(String lines, Warning.Kind warning, String... pairs) throws IOException {
        assertThat(read("", "[a]\n" + lines)).containsExactly(pairs);
        assertThat(warnings("[a]\n" + lines)).containsExactly(warning);
    }

    @Test
    void guess_mustFitTheWholeFile() throws IOException {
        refuses("", "a.b = 1\nserver {\n  port = 2\n}", 2, Problem.GUESS_UNFIT);
        refuses("", "a.b = x\nc = \"y\"", 2, Problem.GUESS_UNFIT);
        refuses("", "a.b = x\nc:\n  d: 1", 2, Problem.GUESS_UNFIT);
        refuses("", "a=1\nb=caf\\u00e9", 2, Problem.GUESS_UNFIT);
        refuses("", "[a]\nb = [\"x\"]\nc = oops", 2, Problem.GUESS_UNFIT);
        refuses("", "a.b=1\n" + "# far\n".repeat(100_000) + "[db]\n", 100_002, Problem.GUESS_UNFIT);
        refuses("", "// only a note", 0, Problem.FORMAT_UNKNOWN);
        assertThat(read("", "// note\n/* more */ {\"a\": 1}")).containsExactly("a=1");
        assertThat(read("", "[\"a\"]")).containsExactly("0=a");
        assertThat(read("", "a.b = 1\nc: x\\\n y\n")).containsExactly("a.b=1", "c=xy");
        assertThat(read("", "A='x\n[b]\n'\nC=[1]")).containsExactly("A=x\n[b]\n", "C=[1]");
        assertThat(read("", "A=\"" + "x\\n".repeat(50_000) + "\"")).hasSize(1);
    }

    @Test
    void env_hasTheQuotesAndContinuationsOfItsReaders() throws IOException {
        assertThat(read("a.env", """
                A=`x #1`
                B=-Xa \\
                 -Db=c
                C='it\\'s'
                D='it'\\''s'
                E='C:\\' # it's a drive
                F=C:\\tmp\\
                G=`pwd`/x
                """))
                .containsExactly("A=x #1", "B=-Xa  -Db=c", "C=it's", "D=it's", "E=C:\\", "F=C:\\tmp\\", "G=`pwd`/x");
        refuses("a.env", "A=x\\\nB=1", 1, Problem.CONTINUATION);
    }

    @Test
    void yaml_takesTabsBetweenTokens_andKeepsThoseInValues() throws IOException {
        assertThat(
                        read(
                                "",
                                "a:\t1\t# c\n\t\n😀:\t\n  -\t'x:\ty'\t\n\t# d\n  - p\tq\nc: |\t\n  \tk:\tv\t\n  z\nd:\t[\n\t\t2]\n"))
                .containsExactly("a=1", "😀/0=x:\ty", "😀/1=p\tq", "c=\tk:\tv\t\nz\n", "d/0=2");
        refuses("a.yml", "a:\t1\nb:\n\tc: 2\n", 3, Problem.SYNTAX);
        refuses("a.yml", "a:\n  -\tb: 2\n", 2, Problem.SYNTAX);
    }

    @Test
    void dumpOfEtcd_isKnownInAnyOrder_andMustBeWhole() throws IOException {
        String one = "\"kvs\":[{\"key\":\"YQ==\",\"value\":\"aGk=\"}]";
        assertThat(read("", "{\"count\":1,\"header\":{\"revision\":3}," + one + "}"))
                .containsExactly("a=hi");
        String page = "{" + one + ",\"more\":true,\"count\":2}";
        assertThatThrownBy(() -> read("", page)).hasMessageContaining("only 1 of 2");
        assertThat(read("", page + "{\"kvs\":[{\"key\":\"Yg==\"}],\"count\":1}"))
                .hasSize(2);
        refuses("", "{\"header\":{\"cluster_id\":1},\"count\":3}", 0, Problem.DUMP_PARTIAL);
        refuses("", "{\"kvs\":[{\"key\":\"YQ==\",\"mod_revision\":2}]}", 0, Problem.DUMP_WITHOUT_VALUES);
    }

    @Test
    void compressedFile_isCalledSo() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        new GZIPOutputStream(packed).close();
        assertThatThrownBy(() -> read("a.properties", new ByteArrayInputStream(packed.toByteArray())))
                .hasMessageContainingAll("compressed", "gzip");
    }

    @Test
    void longKey_isRefused() {
        refuses("a.env", "k".repeat(Pair.KEY_BYTES_MAX + 1) + "=1", 1, Problem.KEY_TOO_LONG);
    }

    private static List<Warning> warnings(String name, String text) throws IOException {
        return new PairReader(Optional.empty(), ByteBuffer.allocate(0), List.of(), ReadOptions.DEFAULTS)
                .read(new ByteArrayInputStream(text.getBytes(UTF_8)), name, _ -> {})
                .warnings();
    }

    @Test
    void entriesOfFoldersOfConsul_areLeftOut_withAWarning() throws IOException {
        String dump = """
                [{"key": "a/", "flags": 0, "value": "aGk="},
                 {"key": "b/", "flags": 0, "value": ""}, {"key": "b/c", "flags": 0, "value": ""}]""";

        assertThat(read("", dump)).containsExactly("a/=hi", "b/c=");
        assertThat(warnings("", dump)).containsExactly(Warning.Kind.FOLDERS.with(1L, 2L));
    }

    @Test
    void pathOfWindowsThatLosesABackslash_isWarnedOf() throws IOException {
        Warning expected = Warning.Kind.WINDOWS_PATH.with(1L, 2L);
        for (String path : List.of("C:\\new\\tools", "C:\\Users\\tom", "\\\\host\\temp", ".\\run", "logs\\app\\new")) {
            assertThat(warnings("a.env", "A=1\nDIR=\"" + path + "\"")).as(path).containsExactly(expected);
        }
        assertThat(warnings("a.properties", "a=1\ndir=C:\\Users\\ada")).containsExactly(expected);

        assertThat(warnings("a.env", "A='C:\\new'\nB=C:\\new\nC=\"C:\\\\new\"\nD=\"one\\ntwo\"\nE=\"C:\\Users\""))
                .isEmpty();
        assertThat(warnings("a.properties", "a=C\\:\\\\new\nb=one\\ntwo")).isEmpty();
    }

    @Test
    void noBreakSpaceInPlaceOfASpaceOfYaml_isNamed() throws IOException {
        refuses("a.yaml", "a:\u00a01", 1, Problem.NO_BREAK_SPACE);
        refuses("a.yaml", "a:\u00a01\nb: 2", 1, Problem.NO_BREAK_SPACE);
        refuses("a.yaml", "a: 1\nb:\u00a02\n\nc: 3", 2, Problem.NO_BREAK_SPACE);
        refuses("a.yaml", "db:\n  host:\u00a0x", 2, Problem.NO_BREAK_SPACE);
        refuses("a.yaml", "db:\n\u00a0\u00a0host: x", 2, Problem.NO_BREAK_SPACE);
        refuses("a.yaml", "hosts:\n  -\u00a0x", 2, Problem.NO_BREAK_SPACE);

        assertThat(read("a.yaml", "a: 1\u00a0000\nb: 'x:\u00a0y'")).containsExactly("a=1\u00a0000", "b=x:\u00a0y");
    }
}
