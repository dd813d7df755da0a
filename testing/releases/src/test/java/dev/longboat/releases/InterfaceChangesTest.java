package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.TextFormat;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Plants each kind of change in a small sample, and checks that the gate reports exactly the
/// incompatible ones. A row has the text that is replaced, its replacement, and a part of the fact
/// that must be reported, if any.
@Tag("ci")
final class InterfaceChangesTest {
    private static final String JAVA = """
            package dev.longboat.sample;
            public class Api {
                public static final int LIMIT = 1;
                public Api(int size) {}
                public java.util.List<String> names(long since) { return null; }
                public Exposed exposed() { return null; }
                public sealed interface Event { record Put(String key) implements Event {} }
                public interface Listener { void hear(); }
                public enum Order { UP }
                public static class Base {}
                public static final class Failure extends Base {}
                // more
            }
            """;

    private static final String PROTO = """
            name: "a.proto" package: "p" syntax: "proto3"
            message_type { name: "M" field { name: "key" number: 1 type: TYPE_BYTES label: LABEL_OPTIONAL } }
            enum_type { name: "E" value { name: "NONE" number: 0 } value { name: "ONE" number: 1 } }
            service { name: "S" method { name: "Get" input_type: "M" output_type: "M" } }
            """;

    private static final String OPEN_API = """
            servers: [{url: /api}]
            paths:
              /value:
                get:
                  parameters: [{name: key, in: query, required: false, schema: {type: string, enum: [a, b]}}]
                  responses:
                    '200': {content: {application/json: {schema: {$ref: '#/components/schemas/Value'}}}}
            components:
              schemas:
                Value: {type: object, properties: {size: {type: integer}, old: {$ref: '#/components/schemas/Value'}}}
            """;

    private static final String METRICS = """
            # TYPE hits_total counter
            hits_total{cache="block",le="0.1"} 7.0
            """;

    private static final String CLIENT = """
            {"key": "a", "items": [{"revision": 2}]}
            $$ 0 get a
            """;

    /// Lists the facts of a text.
    private interface Lister {
        Facts list(String text) throws Exception;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            public enum Order         | enum Order                          | Api$Order: is enum
            names(                    | titles(                             | names(long)
            long since                | int since                           | names(long)
            List<String>              | List<Long>                          | names(long)
            (long since)              | (long since) throws Exception       | names(long)
            public Api(int size)      | Api(int size)                       | new(int)
            static final int          | final int                           | static int LIMIT
            public class Api          | public final class Api              | can be extended
            Failure extends Base      | Failure                             | is a sample.Api$Base
            (String key)              | (String key, long at)               | has only the components
            record Put                | record End() implements Event {} record Put | has only the cases
            void hear();              | void hear(); void end();            | requires only [hear()]
            UP                        | UP, DOWN                            | has only the constants
            void hear();              | void hear(); default void end() {}  |
            // more                   | public void more() {}               |
            """)
    void java_changed_isReportedUnlessOnlyAdded(String from, String to, @Nullable String fact, @TempDir Path scratch)
            throws Exception {
        check(JAVA, from, to, fact, source -> java(scratch, source, "public void stay() {}"));
    }

    @Test
    void javaTypeThatIsOnlyExposed_changed_isReported(@TempDir Path scratch) throws Exception {
        check("public void stay() {}", "stay", "go", "Exposed: void stay()", members -> java(scratch, JAVA, members));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "key"                | "name"                                      | bytes key = 1
            number: 1 type       | number: 2 type                              | bytes key = 1
            TYPE_BYTES           | TYPE_STRING                                 | bytes key = 1
            LABEL_OPTIONAL       | LABEL_REPEATED                              | bytes key = 1
            "ONE" number: 1      | "ONE" number: 2                             | ONE = 1
            name: "Get"          | name: "Get" server_streaming: true          | rpc Get
            name: "E"            | name: "E" value { name: "NIL" number: 0 } options { allow_alias: true } |
            """)
    void proto_changed_isReportedUnlessOnlyAdded(String from, String to, @Nullable String fact) throws Exception {
        check(PROTO, from, to, fact, text -> {
            Facts facts = new Facts();
            FileDescriptorProto file = TextFormat.parse(text, FileDescriptorProto.class);
            Protos.add(facts, FileDescriptor.buildFrom(file, new FileDescriptor[0]));
            return facts;
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /value:         | /values:                      | GET /api/value:
            get:            | post:                         | GET /api/value:
            name: key       | name: id                      | query key
            required: false | required: true                | requires only []
            [a, b]          | [a]                           | query key may be b
            size:           | bytes:                        | 200.size: integer
            type: integer   | type: string                  | 200.size: integer
            size:           | more: {type: string}, size:   |
            """)
    void route_changed_isReportedUnlessOnlyAdded(String from, String to, @Nullable String fact) throws Exception {
        check(OPEN_API, from, to, fact, listing(OpenApi::add));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hits_total | found_total   | hits_total:
            counter    | gauge         | is a counter
            cache=     | kind=         | has the series
            "block"    | "blocks"      | has the series
            ,le="0.1"  | ,extra=""     | has the series
            "0.1"      | "0.2",more="" |
            """)
    void metric_changed_isReportedUnlessItIsTheSameSeries(String from, String to, @Nullable String fact)
            throws Exception {
        check(METRICS, from, to, fact, listing(Metrics::add));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "key"      | "name"           | $.key: string
            "revision" | "rev"            | $.items[].revision: number
            2}         | "2"}             | $.items[].revision: number
            {"key"     | key              | $.key: string
            $$ 0       | $$ 3             | exits with 0
            $$ 0       | $$ 2             | exits with 0
            "key"      | "more": 1, "key" |
            """)
    void answerOfLbclient_changed_isReportedUnlessOnlyAdded(String from, String to, @Nullable String fact)
            throws Exception {
        check(CLIENT, from, to, fact, listing(ClientScript::add));
    }

    /// The sample is a subcommand's name, an option's name, its arity, and whether it is required.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            get     | read      | p get:
            --limit | --max     | option --limit VALUE
            1       | 0         | option --limit VALUE
            false   | true      | requires only the options []
            --limit | --limit,-n |
            """)
    void option_changed_isReportedUnlessOnlyAdded(String from, String to, @Nullable String fact) throws Exception {
        check("get --limit 1 false", from, to, fact, listing((facts, text) -> {
            String[] words = text.split(" ", -1);
            OptionSpec option = OptionSpec.builder(words[1].split(",", -1))
                    .arity(words[2])
                    .required(Boolean.parseBoolean(words[3]))
                    .build();
            Commands.addGrammar(
                    facts,
                    "p",
                    CommandSpec.create()
                            .addSubcommand(words[0], CommandSpec.create().addOption(option)));
        }));
    }

    @Test
    void makeTarget_removed_isReported() throws Exception {
        check("a-lab b-lab: build\n", "b-lab", "c-lab", "target b-lab", listing(Commands::addTargets));
    }

    private enum CodesBefore {
        OK,
        NOT_FOUND;

        @SuppressWarnings({"unused", "EnumOrdinal"})
        int number() {
            return ordinal();
        }

        @SuppressWarnings("unused")
        String variable() {
            return "LB_PORT";
        }
    }

    private enum CodesAfter {
        OK,
        NEW,
        NOT_FOUND;

        @SuppressWarnings({"unused", "EnumOrdinal"})
        int number() {
            return ordinal();
        }

        @SuppressWarnings("unused")
        String variable() {
            return "LB_PORTS";
        }
    }

    @Test
    void exitCodeOrVariable_changed_isReported() throws Exception {
        assertThat(codes(CodesBefore.class).without(codes(CodesAfter.class)).lines())
                .containsExactly("p: exit code 1 is NOT_FOUND", "p: variable LB_PORT");
    }

    private static Facts codes(Class<?> codes) throws Exception {
        Facts facts = new Facts();
        Commands.addExitCodes(facts, "p", codes, "number");
        Commands.addVariables(facts, "p", codes);
        return facts;
    }

    private static Facts java(Path scratch, String api, String exposedMembers) throws Exception {
        Path directory = Files.createTempDirectory(scratch, "sample");
        String exposed = "package dev.longboat.sample; public final class Exposed { " + exposedMembers + " }";
        List<Path> sources = List.of(
                Files.writeString(directory.resolve("Api.java"), api),
                Files.writeString(directory.resolve("Exposed.java"), exposed));
        try (URLClassLoader loader = Programs.compile(new Build(List.of(directory)), sources, directory)
                .openLoader()) {
            return JavaApi.of(loader, List.of("dev.longboat.sample.Api"));
        }
    }

    private static Lister listing(BiConsumer<Facts, String> add) {
        return text -> {
            Facts facts = new Facts();
            add.accept(facts, text);
            return facts;
        };
    }

    private static void check(String sample, String from, String to, @Nullable String fact, Lister lister)
            throws Exception {
        assertThat(sample).contains(from);
        // As in the gate, the released facts have been through a file.
        Facts released = Facts.parse(lister.list(sample).toString());
        List<String> missing =
                released.without(lister.list(sample.replace(from, to))).lines();
        if (fact == null) {
            assertThat(missing).isEmpty();
        } else {
            assertThat(missing).anyMatch(line -> line.contains(fact));
        }
    }
}
