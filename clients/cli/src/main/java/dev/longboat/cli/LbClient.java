package dev.longboat.cli;

import dev.longboat.api.Note;
import dev.longboat.api.StoreException;
import dev.longboat.cli.classic.ClassicClient;
import dev.longboat.cli.contexts.Connections;
import dev.longboat.cli.contexts.ContextException;
import dev.longboat.cli.contexts.Servers;
import dev.longboat.cli.contexts.Target;
import dev.longboat.cli.help.HelpPage;
import dev.longboat.cli.help.HelpTexts;
import dev.longboat.cli.help.HelpVerb;
import dev.longboat.cli.help.SyntaxErrors;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.output.ClassicReport;
import dev.longboat.cli.output.ClassicWords;
import dev.longboat.cli.output.CsvReport;
import dev.longboat.cli.output.JsonReport;
import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.output.RawReport;
import dev.longboat.cli.output.Report;
import dev.longboat.cli.output.StandardOutput;
import dev.longboat.cli.output.TableReport;
import dev.longboat.cli.output.ValueView;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ExitStatus;
import dev.longboat.cli.process.Host;
import dev.longboat.cli.process.PathConverter;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.CommandChange;
import dev.longboat.cli.run.Failure;
import dev.longboat.cli.run.GlobalOptions;
import dev.longboat.cli.run.SweepStoppedException;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.shell.Shell;
import dev.longboat.cli.shell.ShellVerb;
import dev.longboat.cli.verbs.imports.ExportVerb;
import dev.longboat.cli.verbs.options.SkipOption;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/// The program `lbclient`. It reads its arguments, makes one request to the server, writes the
/// answer, and exits with a code that says what happened. Confined to the main thread.
@Command(
        name = "lbclient",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        scope = ScopeType.INHERIT,
        synopsisSubcommandLabel = "VERB",
        description = "Talks to a Longboat server.",
        commandListHeading = "%nVerbs (lbclient VERB --help says more):%n",
        optionListHeading = "%nOptions:%n",
        parameterListHeading = "%nParameters:%n",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done",
            "1:the server or lbclient failed",
            "2:the command line is wrong",
            "3:the key was not found",
            "4:the server refused the request as invalid",
            "5:a conflict, or no capacity: too much in flight, or the disk is full",
            "6:the server was not reached, or the cluster has no leader; nothing was changed",
            "7:the time was up; nothing was changed",
            "8:a write was sent, and may have been applied",
            "9:not permitted",
            "10:a file or pipe of this machine failed, or its memory was too small",
            "11:a data directory, a backup or the server's store is damaged",
            "12:cluster status: the cluster works, but a node does not; site status: a site is out of reach;"
                    + " export --to: etcd is not ready; health: something needs a person",
            "13:cluster status: the cluster has no leader; site status: the site is cut off"
        })
public final class LbClient {
    /// The name of a verb comes from its class: `get` is `GetVerb`.
    private static final List<Class<?>> VERBS = Verbs.all();

    private static final String CLASS_OF_VERB = "Verb";
    private static final Set<String> HELP_OPTIONS = Set.of("-h", "--help", "-V", "--version");

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    private final ProcessEnvironment here;
    private final Connections connections;
    private final boolean inShell;

    /// The server of the present run. It is only needed to explain a failure.
    private Target target = Target.NONE;

    /// What the present run writes. It is closed after a failure has been explained.
    private @Nullable CommandChange change;

    /// This program as a [Shell] runs it: all commands share the connections.
    public record InShell(Connections connections) implements Shell.Interpreter {
        @Override
        public int run(List<String> arguments, ProcessEnvironment here) {
            return LbClient.run(arguments, here, connections, true);
        }

        @Override
        public CommandSpec grammar(Words words) {
            return LbClient.grammar(words);
        }
    }

    private LbClient(ProcessEnvironment here, Connections connections, boolean inShell) {
        this.here = here;
        this.connections = connections;
        this.inShell = inShell;
    }

    /// Runs the program and ends the process.
    public static void main(String[] args) {
        // What the engine logs during a backup or a restore looks like the program's own messages.
        System.setProperty("java.util.logging.SimpleFormatter.format", "lbclient: %4$s: %5$s%n");
        // SLF4J is there for the S3 library, and nothing takes its events. Netty must not start it.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        Host.here().prepareLogging();
        ProcessEnvironment here = ProcessEnvironment.ofProcess().speaking(List.of(args));
        int code;
        try {
            List<String> typed = Host.here().arguments(args);
            Host.here().warnOfQuotes(typed, here);
            code = run(typed, here);
        } catch (UsageException e) {
            here.say(e.phrase());
            code = ExitCode.USAGE.number();
        } catch (OutOfMemoryError _) {
            here.say("the value does not fit into memory; --out FILE or -o raw streams it");
            code = ExitCode.LOCAL_FILE.number();
        }
        System.exit(code);
    }

    /// Runs the program and returns its exit code.
    public static int run(List<String> args, ProcessEnvironment here) {
        try (Connections connections = new Connections()) {
            if (!args.isEmpty() && args.getFirst().equals(ClassicClient.NAME)) {
                return ClassicClient.run(args.subList(1, args.size()), here).number();
            }
            return run(args, here, connections, false);
        }
    }

    /// Runs one command line over existing connections and returns its exit code.
    ///
    /// @param inShell whether it is one of the lines of a shell
    static int run(List<String> typed, ProcessEnvironment here, Connections connections, boolean inShell) {
        List<String> args = withVerbInLowerCase(typed);
        List<Class<?>> named =
                VERBS.stream().filter(verb -> args.contains(nameOf(verb))).toList();
        boolean needsAll =
                named.isEmpty() || named.contains(HelpVerb.class) || args.contains("--help") || args.contains("-h");
        return run(args, here, connections, inShell, needsAll ? VERBS : named);
    }

    /// Returns a command line with its verb, the first word that belongs to no option, in lower
    /// case. The parser's own setting for this would refuse `--context Stat`, for naming a verb.
    private static List<String> withVerbInLowerCase(List<String> args) {
        if (args.stream().noneMatch(LbClient::isVerbWithCapitals)) {
            return args;
        }
        CommandSpec global = CommandSpec.forAnnotatedObject(new GlobalOptions());
        int at = 0;
        while (at < args.size() && args.get(at).startsWith("-")) {
            OptionSpec option = global.optionsMap().get(args.get(at));
            at += 1 + (option == null ? 0 : option.arity().min());
        }
        List<String> lowered = new ArrayList<>(args);
        if (at < args.size() && isVerbWithCapitals(args.get(at))) {
            lowered.set(at, args.get(at).toLowerCase(Locale.ROOT));
        }
        return lowered;
    }

    private static boolean isVerbWithCapitals(String word) {
        return VERBS.stream().map(LbClient::nameOf).anyMatch(name -> name.equalsIgnoreCase(word) && !name.equals(word));
    }

    /// Runs a command line with a parser that knows only these verbs. Building the parser for all
    /// verbs takes longer than running most of them.
    private static int run(
            List<String> args,
            ProcessEnvironment someone,
            Connections connections,
            boolean inShell,
            List<Class<?>> verbs) {
        ProcessEnvironment here = someone.speaking(args);
        LbClient program = new LbClient(here, connections, inShell);
        program.options.env(here.env());
        CommandLine line = program.line(verbs)
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Path.class, new PathConverter(here.env()))
                .setUsageHelpWidth(100)
                .setOut(new PrintWriter(here.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(here.err(), true, StandardCharsets.UTF_8))
                .setParameterExceptionHandler((wrong, given) -> verbs.size() < VERBS.size()
                        ? run(args, here, connections, inShell, VERBS) // only the full parser can make suggestions
                        : program.usage(wrong, List.of(given)))
                .setExecutionExceptionHandler(
                        (failure, _, _) -> program.failed(failure).number())
                .setExecutionStrategy(program::execute);
        return line.execute(args.toArray(String[]::new));
    }

    /// Returns the grammar of the program for completion, with its texts translated.
    public static CommandSpec grammar(Words words) {
        CommandLine line = new LbClient(ProcessEnvironment.ofProcess(), new Connections(), false).line(VERBS);
        HelpTexts.translate(line, words::translated);
        return line.getCommandSpec();
    }

    private CommandLine line(List<Class<?>> verbs) {
        CommandLine line = new CommandLine(this);
        verbs.forEach(line::addSubcommand);
        return line;
    }

    private static String nameOf(Class<?> verb) {
        String name = verb.getSimpleName();
        return name.substring(0, name.length() - CLASS_OF_VERB.length()).toLowerCase(Locale.ROOT);
    }

    private int execute(ParseResult parsed) {
        ParseResult last = parsed;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        CommandLine line = last.commandSpec().commandLine();
        requireWholeWord(parsed, last);
        requireDashes(parsed.originalArgs(), last.commandSpec());
        if (last.isUsageHelpRequested()) {
            return help(line);
        }
        Integer version = CommandLine.executeHelpRequest(parsed);
        if (version != null) {
            return version;
        }
        try {
            if (options.all() && !(last.commandSpec().userObject() instanceof Verb chosen && chosen.takesAll())) {
                throw new UsageException("--all belongs to --help");
            }
            return switch (last.commandSpec().userObject()) {
                case Verb verb -> run(verb).number();
                case ShellVerb shell -> shell(parsed, last, shell.keepsGoing());
                case HelpVerb help -> help(named(parsed.commandSpec(), help.verb()));
                default ->
                    throw new UsageException(
                            "a verb is missing: %s",
                            parsed.commandSpec().subcommands().values().stream()
                                    .map(CommandLine::getCommandName)
                                    .distinct()
                                    .collect(Collectors.joining(", ")));
            };
        } catch (UsageException e) {
            return usage(new ParameterException(line, String.valueOf(e.getMessage()), e), List.of());
        } catch (IOException | SweepStoppedException | StoreException | ContextException e) {
            ExitCode code = failed(e);
            if (SkipOption.avoids(e)
                    && last.commandSpec().findOption(SkipOption.NAME) != null
                    && !last.hasMatchedOption(SkipOption.NAME)) {
                here.say("--skip-forgotten leaves out the prefixes whose history does not reach back that far");
            }
            return code.number();
        } finally {
            if (change != null) {
                change.close();
            }
        }
    }

    /// Refuses a word such as `-hello`. The parser finds `-h` in it and then forgives the rest, so
    /// a run that has done nothing would end as a success.
    private static void requireWholeWord(ParseResult parsed, ParseResult last) {
        boolean isAsked =
                Stream.of(parsed, last).anyMatch(part -> part.isUsageHelpRequested() || part.isVersionHelpRequested());
        List<String> words = parsed.originalArgs().stream()
                .takeWhile(word -> !word.equals("--"))
                .toList();
        if (isAsked && words.stream().noneMatch(HELP_OPTIONS::contains)) {
            List<String> wrong =
                    words.stream().filter(word -> word.matches("(?s)-e*[hV].*")).toList();
            if (!wrong.isEmpty()) {
                throw new UnmatchedArgumentException(last.commandSpec().commandLine(), wrong);
            }
        }
    }

    /// Refuses a user's command unless all of it follows `--`. Otherwise the options of this
    /// program would be taken out of it, or a second key would be run as a command.
    private static void requireDashes(List<String> words, CommandSpec spec) {
        List<String> command = spec.userObject() instanceof Verb verb ? verb.command() : List.of();
        int following = words.contains("--") ? words.size() - words.indexOf("--") - 1 : 0;
        if (command.size() > following) {
            UsageException wrong = new UsageException("a command must follow --: '%s'", command.getFirst());
            throw new ParameterException(spec.commandLine(), String.valueOf(wrong.getMessage()), wrong);
        }
    }

    private static CommandLine named(CommandSpec program, String verb) {
        if (verb.isEmpty()) {
            return program.commandLine();
        }
        CommandLine found = program.subcommands().get(verb.toLowerCase(Locale.ROOT));
        if (found == null) {
            throw new UnmatchedArgumentException(program.commandLine(), List.of(verb));
        }
        return found;
    }

    private int help(CommandLine line) {
        HelpPage.of(line, Verbs.GROUPS, here.words(), options.all()).print();
        return ExitCode.OK.number();
    }

    private ExitStatus run(Verb verb) throws IOException {
        ClassicWords words = options.words(here.words().language());
        OutputFormat format = words == null ? format(verb) : null;
        if (options.endsRowsWithNul() && format != OutputFormat.raw) {
            throw new UsageException("%s needs %s", "--null", "-o raw");
        }
        Note note = verb.note();
        StandardOutput stdout = new StandardOutput(here.out());
        target = verb.target(options);
        LongboatClient client = connections.to(target.servers(), options.clientOptions(target));
        Report report = report(stdout, format, words);
        change = new CommandChange(client, note);
        ExitStatus code = verb.run(new Call(
                client, target, stdout, report, format, inShell, options, here, Optional.empty(), List.of(), change));
        stdout.flush();
        return code;
    }

    private int shell(ParseResult parsed, ParseResult verb, boolean keepsGoing) throws IOException {
        List<String> given = new ArrayList<>();
        for (ParseResult part : List.of(parsed, verb)) {
            for (OptionSpec option : part.matchedOptions()) {
                List<String> values = option.originalStringValues();
                given.add(
                        option.arity().max() == 0
                                ? option.longestName()
                                : option.longestName() + "=" + values.getLast());
            }
        }
        given.removeIf(ShellVerb.KEEP_GOING::equals);
        return new Shell(here, new InShell(connections), given).run(options.target(), keepsGoing);
    }

    private OutputFormat format(Verb verb) {
        OutputFormat chosen = options.output();
        if (chosen != null) {
            if (chosen.isForExportOnly() && !(verb instanceof ExportVerb)) {
                throw new UsageException("only export writes the format %s", chosen);
            }
            return chosen;
        }
        return verb.isRawForPipes() && !here.outIsTerminal() ? OutputFormat.raw : OutputFormat.table;
    }

    private Report report(StandardOutput stdout, @Nullable OutputFormat format, @Nullable ClassicWords words) {
        if (words != null) {
            return new ClassicReport(stdout, words, here.zone());
        }
        return switch (format == null ? OutputFormat.table : format) {
            case json -> new JsonReport(stdout, here.zone(), JsonReport.Listing.ARRAY);
            case ndjson -> new JsonReport(stdout, here.zone(), JsonReport.Listing.LINES);
            case csv -> new CsvReport(stdout, here);
            case raw -> new RawReport(stdout, here.zone(), options.endsRowsWithNul());
            case table, env, properties, yaml, json_tree ->
                new TableReport(stdout, here.zone(), here.words(), ValueView.of(here.outIsTerminal(), here.env()));
        };
    }

    private int usage(ParameterException wrong, List<String> given) {
        CommandSpec spec = wrong.getCommandLine().getCommandSpec();
        here.say(SyntaxErrors.of(wrong, given));
        here.err().println(here.words().told("Try '%s --help'.", spec.qualifiedName()));
        return ExitCode.USAGE.number();
    }

    private ExitCode failed(Exception thrown) {
        if (thrown instanceof LongboatException.Cancelled
                && Thread.currentThread().isInterrupted()
                && (change == null || change.number() == 0)) {
            here.say("interrupted; nothing was changed");
            return ExitCode.UNAVAILABLE;
        }
        Failure failure = Failure.of(thrown, target, here.words());
        if (!failure.isQuiet()) {
            here.say(failure.phrase());
        }
        if (change != null) {
            change.sayHowToUndoPart(here, failure.code());
        }
        if (thrown instanceof LongboatException.Unavailable unavailable
                && unavailable.reason().isEmpty()) {
            target.servers().withNeighbours().ifPresent(this::adviseNeighbours);
        }
        return failure.code();
    }

    private void adviseNeighbours(Servers all) {
        here.say(
                "other servers listen on this machine; if they are nodes of the same cluster, name all: %s",
                target.commandToUse(all.toString()));
    }
}
