package dev.longboat.cli;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.api.Note;
import dev.longboat.api.StoreException;
import dev.longboat.cli.classic.ClassicClient;
import dev.longboat.cli.contexts.Connections;
import dev.longboat.cli.contexts.ContextException;
import dev.longboat.cli.contexts.Libraries;
import dev.longboat.cli.contexts.Target;
import dev.longboat.cli.help.HelpPage;
import dev.longboat.cli.help.HelpTexts;
import dev.longboat.cli.help.HelpVerb;
import dev.longboat.cli.help.SyntaxErrors;
import dev.longboat.cli.language.Phrase;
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
import dev.longboat.cli.run.RunState;
import dev.longboat.cli.run.SweepStoppedException;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.shell.Lookahead;
import dev.longboat.cli.shell.Shell;
import dev.longboat.cli.shell.ShellVerb;
import dev.longboat.cli.verbs.imports.ExportVerb;
import dev.longboat.cli.verbs.keys.GetPrefixVerb;
import dev.longboat.cli.verbs.keys.KeysVerb;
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
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
        versionProvider = VersionVerb.class,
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
    private static final List<Class<?>> VERBS = Verbs.all();
    private static final Set<String> HELP_OPTIONS = Set.of("-h", "--help", "-V", "--version");

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    private final Runs runs;
    private ProcessEnvironment here;

    /// The server of the present run. It is only needed to explain a failure.
    private Target target = Target.NONE;

    /// What the present run writes. It is closed after a failure has been explained.
    private @Nullable CommandChange change;

    /// What the runs of one process share. Only a shell has more than one.
    ///
    /// @param parsers the parser of each verb that has run
    private record Runs(
            Connections connections,
            boolean inShell,
            GlobalOptions.Resolved resolved,
            Map<List<Class<?>>, CommandLine> parsers) {
        Runs(Connections connections, boolean inShell) {
            this(connections, inShell, new GlobalOptions.Resolved(), new HashMap<>());
        }
    }

    /// This program as a [Shell] runs it. Confined to the main thread.
    public static final class InShell implements Shell.Interpreter {
        private final Runs runs;

        public InShell(Connections connections) {
            this.runs = new Runs(connections, true);
        }

        @Override
        public int run(List<String> arguments, ProcessEnvironment here) {
            return LbClient.run(arguments, here, runs);
        }

        @Override
        public CommandSpec grammar(Words words) {
            return LbClient.grammar(words);
        }

        @Override
        public Lookahead lookahead() {
            return new PlainLookahead((line, here) -> new LbClient(here, runs).execute(line));
        }

        int parserCount() {
            return runs.parsers().size();
        }
    }

    private LbClient(ProcessEnvironment here, Runs runs) {
        this.here = here;
        this.runs = runs;
    }

    /// Runs the program and ends the process.
    public static void main(String[] args) {
        // What the engine logs during a backup or a restore looks like the program's own messages.
        System.setProperty("java.util.logging.SimpleFormatter.format", "lbclient: %4$s: %5$s%n");
        // SLF4J is there for the S3 library, and nothing takes its events. Netty must not start it.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        // The parser would look for Groovy in every jar, and load converters that no option needs.
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java\\.(sql|time)\\..*");
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        Host.here().prepareLogging();
        Libraries libraries = Libraries.inBackground();
        ProcessEnvironment here = ProcessEnvironment.ofProcess().speaking(List.of(args));
        int code;
        try {
            List<String> typed = Host.here().arguments(args);
            Host.here().warnOfQuotes(typed, here);
            code = run(typed, here, libraries);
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
        return run(args, here, Libraries.onDemand());
    }

    private static int run(List<String> args, ProcessEnvironment here, Libraries libraries) {
        if (!args.isEmpty() && args.getFirst().equals(ClassicClient.NAME)) {
            libraries.await();
            return ClassicClient.run(args.subList(1, args.size()), here).number();
        }
        try (Connections connections = new Connections(libraries)) {
            return run(args, here, new Runs(connections, false));
        }
    }

    /// Runs one command line. Building the parser for all verbs takes longer than running most of
    /// them, so only help and errors have that.
    private static int run(List<String> typed, ProcessEnvironment someone, Runs runs) {
        ProcessEnvironment here = someone.speaking(typed);
        Optional<PlainLine> plain = PlainLine.of(typed);
        if (plain.isPresent()) {
            return new LbClient(here, runs).execute(plain.get());
        }
        List<String> args = new ArrayList<>(typed);
        int at = 0;
        while (at < args.size() && args.get(at).startsWith("-")) {
            at += GlobalOptions.takesValue(args.get(at)) ? 2 : 1;
        }
        Class<?> verb = at < args.size() ? Verbs.named(args.get(at)).orElse(null) : null;
        if (verb != null) { // The parser's own setting for the case would refuse `--context Stat`.
            args.set(at, args.get(at).toLowerCase(Locale.ROOT));
        }
        boolean needsAll = verb == null
                ? !args.equals(List.of("--version")) && !args.equals(List.of("-V"))
                : verb == HelpVerb.class || args.contains("--help") || args.contains("-h");
        if (needsAll) {
            return parseAndRun(parser(VERBS, here, runs), args, here);
        }
        List<Class<?>> verbs = verb == null ? List.of() : List.of(verb);
        return parseAndRun(runs.parsers().computeIfAbsent(verbs, _ -> parser(verbs, here, runs)), args, here);
    }

    private static CommandLine parser(List<Class<?>> verbs, ProcessEnvironment here, Runs runs) {
        LbClient program = new LbClient(here, runs);
        return program.line(verbs)
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .registerConverter(Path.class, new PathConverter(here.env()))
                .setUsageHelpWidth(100)
                .setOut(new PrintWriter(here.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(here.err(), true, StandardCharsets.UTF_8))
                .setParameterExceptionHandler((wrong, given) -> verbs.size() < VERBS.size()
                        // Only the full parser can make suggestions.
                        ? parseAndRun(parser(VERBS, program.here, runs), List.of(given), program.here)
                        : program.usage(wrong, List.of(given)))
                .setExecutionExceptionHandler(
                        (failure, _, _) -> program.failed(failure).number())
                .setExecutionStrategy(program::execute);
    }

    private static int parseAndRun(CommandLine parser, List<String> args, ProcessEnvironment here) {
        LbClient program = parser.getCommand();
        program.here = here;
        program.target = Target.NONE;
        program.change = null;
        program.options.env(here.env(), program.runs.resolved());
        return parser.execute(args.toArray(String[]::new));
    }

    /// Returns the grammar of the program for completion, with its texts translated.
    public static CommandSpec grammar(Words words) {
        CommandLine line = new LbClient(ProcessEnvironment.ofProcess(), new Runs(new Connections(), false)).line(VERBS);
        HelpTexts.translate(line, words::translated);
        return line.getCommandSpec();
    }

    private CommandLine line(List<Class<?>> verbs) {
        CommandLine line = new CommandLine(this);
        verbs.forEach(line::addSubcommand);
        return line;
    }

    private int execute(PlainLine line) {
        options = line.options();
        options.env(here.env(), runs.resolved());
        Verb verb = line.verb();
        try {
            return run(verb).number();
        } catch (UsageException e) {
            return usage(e.phrase(), "lbclient " + Verbs.nameOf(verb.getClass()));
        } catch (IOException | RuntimeException e) {
            return failed(e, verb instanceof KeysVerb || verb instanceof GetPrefixVerb);
        } finally {
            closeChange();
        }
    }

    private static void reset(CommandSpec spec) {
        if (spec.userObject() instanceof RunState state) {
            state.reset();
        }
        spec.mixins().values().forEach(LbClient::reset);
    }

    @SuppressWarnings("IfChainToSwitch") // Java would generate code for the switch at each start.
    private int execute(ParseResult parsed) {
        ParseResult last = parsed;
        while (last.hasSubcommand()) {
            last = last.subcommand();
            reset(last.commandSpec());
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
            Object chosen = last.commandSpec().userObject();
            refuseIf(options.all() && !(chosen instanceof Verb verb && verb.takesAll()), "--all belongs to --help");
            if (chosen instanceof Verb verb) {
                return run(verb).number();
            } else if (chosen instanceof ShellVerb shell) {
                return shell(parsed, last, shell.keepsGoing());
            } else if (chosen instanceof HelpVerb help) {
                return help(named(parsed.commandSpec(), help.verb()));
            }
            throw new UsageException(
                    "a verb is missing: %s",
                    parsed.commandSpec().subcommands().values().stream()
                            .map(CommandLine::getCommandName)
                            .distinct()
                            .collect(Collectors.joining(", ")));
        } catch (UsageException e) {
            return usage(e.phrase(), last.commandSpec().qualifiedName());
        } catch (IOException | SweepStoppedException | StoreException | ContextException e) {
            return failed(
                    e,
                    last.commandSpec().findOption(SkipOption.NAME) != null && !last.hasMatchedOption(SkipOption.NAME));
        } finally {
            closeChange();
        }
    }

    private void closeChange() {
        if (change != null) {
            change.close();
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
        HelpPage.print(line, Verbs.GROUPS, here.words(), options.all());
        return ExitCode.OK.number();
    }

    private ExitStatus run(Verb verb) throws IOException {
        ClassicWords words = options.words(here.words().language());
        OutputFormat format = words == null ? format(verb) : null;
        refuseIf(options.endsRowsWithNul() && format != OutputFormat.raw, "%s needs %s", "--null", "-o raw");
        Note note = verb.note();
        StandardOutput stdout = runs.inShell() ? StandardOutput.ofLine(here.out()) : new StandardOutput(here.out());
        target = verb.target(options);
        LongboatClient client = runs.connections().to(target.servers(), options.clientOptions(target));
        Report report = report(stdout, format, words);
        change = new CommandChange(client, note);
        ExitStatus code = verb.run(new Call(
                client,
                target,
                stdout,
                report,
                format,
                runs.inShell(),
                options,
                here,
                Optional.empty(),
                List.of(),
                change));
        stdout.flush();
        return code;
    }

    private int shell(ParseResult parsed, ParseResult verb, boolean keepsGoing) throws IOException {
        List<String> given = new ArrayList<>();
        for (ParseResult part : List.of(parsed, verb)) {
            for (OptionSpec option : part.matchedOptions()) {
                String value = option.arity().max() == 0
                        ? ""
                        : "=" + option.originalStringValues().getLast();
                given.add(option.longestName() + value);
            }
        }
        given.removeIf(ShellVerb.KEEP_GOING::equals);
        runs.connections().awaitLibraries();
        return new Shell(here, new InShell(runs.connections()), given).run(options.target(), keepsGoing);
    }

    private OutputFormat format(Verb verb) {
        OutputFormat chosen = options.output();
        if (chosen != null) {
            refuseIf(
                    chosen.isForExportOnly() && !(verb instanceof ExportVerb),
                    "only export writes the format %s",
                    chosen);
            return chosen;
        }
        return verb.isRawForPipes() && !here.outIsTerminal() ? OutputFormat.raw : OutputFormat.table;
    }

    private Report report(StandardOutput stdout, @Nullable OutputFormat format, @Nullable ClassicWords words) {
        if (words != null) {
            return new ClassicReport(stdout, words);
        }
        return switch (format == null ? OutputFormat.table : format) {
            case json -> new JsonReport(stdout, JsonReport.Listing.ARRAY);
            case ndjson -> new JsonReport(stdout, JsonReport.Listing.LINES);
            case csv -> new CsvReport(stdout, here);
            case raw -> new RawReport(stdout, options.endsRowsWithNul());
            case table, env, properties, yaml, json_tree ->
                new TableReport(stdout, here.zones(), here.words(), ValueView.of(here.outIsTerminal(), here.env()));
        };
    }

    private int usage(ParameterException wrong, List<String> given) {
        return usage(
                SyntaxErrors.of(wrong, given),
                wrong.getCommandLine().getCommandSpec().qualifiedName());
    }

    private int usage(Phrase wrong, String command) {
        here.say(wrong);
        here.err().println(here.words().told("Try '%s --help'.", command));
        return ExitCode.USAGE.number();
    }

    /// @param couldSkip whether the verb has `--skip-forgotten`, and was not given it
    private int failed(Exception thrown, boolean couldSkip) {
        ExitCode code = failed(thrown);
        if (couldSkip && SkipOption.avoids(thrown)) {
            here.say("--skip-forgotten leaves out the prefixes whose history does not reach back that far");
        }
        return code.number();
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
            target.servers()
                    .withNeighbours()
                    .ifPresent(all -> here.say(
                            "other servers listen on this machine; if they are nodes of the same cluster, name all: %s",
                            target.commandToUse(all.toString())));
        }
        return failure.code();
    }
}
