package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.cli.contexts.Connections;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.run.GlobalOptions;
import dev.longboat.cli.run.RunState;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// What is read without the parser, or with one that is used again, is what a new parser reads.
final class PlainLineTest {
    private final CommandSpec grammar = LbClient.grammar(Words.ENGLISH);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get a",
                "get a get help",
                "--port 7 --host=db get -o json a",
                "put @a b=c --ttl 1h --endpoint a:1,b:2",
                "set --ttl=5s a b --url longboat://db",
                "--context=prod rm a b",
                "list",
                "keys a --output=csv",
                "getprefix a",
                "exists a b",
                "incr a"
            })
    void everydayLine_needsNoParser_andMeansTheSame(String text) {
        PlainLine plain = PlainLine.of(List.of(text.split(" "))).orElseThrow();
        CommandLine parser = grammar.commandLine().setExpandAtFiles(false);

        Object verb =
                parser.parseArgs(text.split(" ")).subcommand().commandSpec().userObject();

        assertThat(plain.verb()).usingRecursiveComparison().isEqualTo(verb);
        assertThat(plain.options())
                .usingRecursiveComparison()
                .ignoringFields("resolved")
                .isEqualTo(parser.getMixins().get("options"));
    }

    @Test
    void anyOtherLine_isLeftToTheParser() {
        assertThat(List.of(
                        "",
                        "get",
                        "set a",
                        "set a -",
                        "set a b c",
                        "get a --rev 3",
                        "get a --ttl 1h",
                        "--ttl 1h set a b",
                        "set a b --ttl 1h --ttl 2h",
                        "--port 1 --port 2 get a",
                        "--port x get a",
                        "get a --port",
                        "get a --host --null",
                        "get a -o JSON",
                        "get -- a",
                        "keys a b",
                        "stat"))
                .allMatch(text -> PlainLine.of(List.of(text.split(" "))).isEmpty());
    }

    @Test
    void namesAndOptions_areThoseOfTheAnnotations() {
        grammar.subcommands()
                .forEach((name, verb) -> assertThat(Verbs.named(name))
                        .contains(verb.getCommandSpec().userObject().getClass()));
        grammar.optionsMap()
                .forEach((name, option) -> assertThat(GlobalOptions.takesValue(name))
                        .as(name)
                        .isEqualTo(option.arity().min() > 0));
    }

    @Test
    void shell_buildsTheParserOfAVerbOnce() {
        OutputStream nowhere = OutputStream.nullOutputStream();
        ProcessEnvironment here = new ProcessEnvironment(
                InputStream.nullInputStream(),
                nowhere,
                new PrintStream(nowhere, true, StandardCharsets.UTF_8),
                Map.of(),
                false,
                false,
                false,
                ZoneOffset.UTC,
                Words.ENGLISH);
        try (Connections connections = new Connections()) {
            LbClient.InShell shell = new LbClient.InShell(connections);

            assertThat(shell.run(List.of("version"), here)).isZero();
            assertThat(shell.run(List.of("-o", "raw", "VERSION"), here)).isZero();

            assertThat(shell.parserCount()).isEqualTo(1);
        }
    }

    /// The known fields are constant, cleared after each use, or only set by a [PlainLine].
    @Test
    void whatTheParserDoesNotReset_isRunState() {
        Set<String> kept = new TreeSet<>();
        grammar.subcommands().values().forEach(verb -> addUnparsedFields(verb.getCommandSpec(), kept));

        assertThat(kept).isSubsetOf("BackupOptions.earlier", "BackupOptions.later", "GetVerb.batch", "SetVerb.link");
    }

    private static void addUnparsedFields(CommandSpec spec, Set<String> names) {
        Object command = spec.userObject();
        if (command != null && !(command instanceof RunState)) {
            for (Field field : command.getClass().getDeclaredFields()) {
                boolean isConstant = Modifier.isStatic(field.getModifiers())
                        || (Modifier.isFinal(field.getModifiers())
                                && field.getType().isPrimitive());
                if (!isConstant && field.getAnnotations().length == 0) {
                    names.add(command.getClass().getSimpleName() + "." + field.getName());
                }
            }
        }
        spec.mixins().values().forEach(mixin -> addUnparsedFields(mixin, names));
        spec.subcommands().values().forEach(verb -> addUnparsedFields(verb.getCommandSpec(), names));
    }
}
