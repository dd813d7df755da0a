package dev.longboat.cli;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import dev.longboat.cli.help.HelpTexts;
import dev.longboat.cli.language.Words;
import dev.longboat.formats.Problem;
import dev.longboat.formats.Warning;
import dev.longboat.kube.Notice;
import dev.longboat.proto.v1.ErrorReason;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// Collects every sentence that the program can show: those in its source code, the texts of its
/// help, the names of its facts, and the reasons of servers. In the source code, they are the first
/// argument of `Phrase.of`, `say`, `told` and `new UsageException`, and the second of `fail` and
/// `refuseIf`. The classic clients are left out, because they have sentences of their own. Confined
/// to its test's thread.
final class Sentences extends TreeScanner<Void, Void> {
    private static final Path SOURCES = Path.of("src/main/java/dev/longboat/cli");
    private static final Path COPY_SOURCES = Path.of("../../service/etcdproto/src/main/java");
    private static final Set<String> SAYING = Set.of("say", "told");
    private static final Set<String> SAYING_SECOND = Set.of("fail", "refuseIf");
    private static final Set<String> NAMING =
            Set.of("text", "number", "bytes", "said", "flag", "milliseconds", "instant");
    private static final String FACT = "[a-z][a-z0-9]*(_[a-z][a-z0-9]*)*";

    /// The name of a parameter whose sentence comes from the method's caller.
    private static final String PASSED_ON = "english";

    private final Set<String> all = new TreeSet<>();
    private final List<String> unknown = new ArrayList<>();

    /// Returns the sentences of the whole program.
    static Sentences ofProgram() throws IOException {
        Sentences sentences = new Sentences();
        try (Stream<Path> files = Files.walk(SOURCES);
                Stream<Path> shared = Files.walk(COPY_SOURCES)) {
            for (Path file : Stream.concat(files, shared)
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList()) {
                if (!file.getFileName().toString().startsWith("Classic")) {
                    sentences.read(Files.readString(file));
                }
            }
        }
        HelpTexts.translate(LbClient.grammar(Words.ENGLISH).commandLine(), text -> {
            sentences.all.add(text);
            return text;
        });
        Arrays.stream(ErrorReason.values())
                .filter(reason -> reason != ErrorReason.UNRECOGNIZED && reason.getNumber() != 0)
                .forEach(reason -> sentences.all.add(reason.name()));
        Arrays.stream(Warning.Kind.values()).map(Warning.Kind::sentence).forEach(sentences.all::add);
        Arrays.stream(Problem.values()).map(Problem::sentence).forEach(sentences.all::add);
        Arrays.stream(Notice.Reason.values()).map(Notice.Reason::sentence).forEach(sentences.all::add);
        return sentences;
    }

    /// Returns the sentences of a piece of source code.
    static Sentences of(String source) throws IOException {
        Sentences sentences = new Sentences();
        sentences.read(source);
        return sentences;
    }

    /// Returns the English sentences in alphabetical order.
    Set<String> all() {
        return all;
    }

    /// Returns the places where a sentence is not written as one constant text, so that it cannot
    /// be translated.
    List<String> unknown() {
        return unknown;
    }

    private void read(String source) throws IOException {
        JavaFileObject file =
                new SimpleJavaFileObject(URI.create("string:///Source.java"), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return source;
                    }
                };
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, null, List.of("-proc:none"), null, List.of(file));
        task.parse().forEach(unit -> scan(unit, null));
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, Void nothing) {
        String name = call.getMethodSelect() instanceof MemberSelectTree member
                ? member.getIdentifier().toString()
                : call.getMethodSelect().toString();
        if (call.getMethodSelect().toString().matches("(Phrase|Sentence)\\.of")) {
            sentence(call.getArguments().getFirst(), true);
        } else if (SAYING_SECOND.contains(name)) {
            sentence(call.getArguments().get(1), true);
        } else if (SAYING.contains(name) && !call.getArguments().isEmpty()) {
            sentence(call.getArguments().getFirst(), false);
        } else if (NAMING.contains(name) && !call.getArguments().isEmpty()) {
            fact(call.getArguments().getFirst());
        }
        return super.visitMethodInvocation(call, null);
    }

    @Override
    public Void visitNewClass(NewClassTree made, Void nothing) {
        String name = made.getIdentifier().toString();
        if (name.equals("UsageException")) {
            sentence(made.getArguments().getFirst(), true);
        } else if (name.equals("Field")) {
            fact(made.getArguments().getFirst());
        } else if (name.equals("Records")) { // its own name comes first, then its columns
            made.getArguments().stream().skip(1).forEach(this::fact);
        }
        return super.visitNewClass(made, null);
    }

    private void sentence(ExpressionTree argument, boolean always) {
        List<String> texts = texts(argument);
        all.addAll(texts);
        boolean passedOn =
                argument instanceof IdentifierTree name && (name.getName().contentEquals(PASSED_ON) || !always);
        if (texts.isEmpty() && always && !passedOn) {
            unknown.add(argument.toString());
        }
    }

    /// Adds the name of a fact as tables show it: as words.
    private void fact(ExpressionTree argument) {
        texts(argument).stream()
                .filter(text -> text.matches(FACT))
                .map(text -> text.replace("_ms", "").replace('_', ' '))
                .forEach(all::add);
    }

    /// Returns the constant texts that an expression can have as its value.
    private static List<String> texts(ExpressionTree expression) {
        return switch (expression) {
            case LiteralTree literal when literal.getValue() instanceof String text -> List.of(text);
            case ParenthesizedTree inner -> texts(inner.getExpression());
            case ConditionalExpressionTree choice ->
                Stream.concat(texts(choice.getTrueExpression()).stream(), texts(choice.getFalseExpression()).stream())
                        .toList();
            case BinaryTree sum -> {
                List<String> left = texts(sum.getLeftOperand());
                List<String> right = texts(sum.getRightOperand());
                yield left.isEmpty() || right.isEmpty() ? List.of() : List.of(left.getFirst() + right.getFirst());
            }
            default -> List.of();
        };
    }
}
