package dev.longboat.server;

import dev.longboat.disk.internal.Platform;
import dev.longboat.disk.internal.WindowsProcess;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigListing;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerCommand;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.text.TypedPath;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/// The program `lbserver`. Confined to the main thread.
public final class LbServer {
    private final Map<String, String> environment;
    private final PrintStream out;
    private final PrintStream err;

    LbServer(Map<String, String> environment, PrintStream out, PrintStream err) {
        this.environment = Map.copyOf(environment);
        this.out = out;
        this.err = err;
    }

    /// Runs the server until a signal stops it.
    public static void main(String[] decoded) {
        String[] arguments = decoded;
        Map<String, String> environment = System.getenv();
        if (Platform.here().isWindows()) {
            WindowsProcess process = new WindowsProcess();
            process.replaceSystemStreams();
            arguments = process.arguments(decoded).toArray(String[]::new);
            environment = WindowsProcess.environment();
        }
        Logging.begin();
        HeapTrim.start();
        int status;
        try {
            status = new LbServer(environment, System.out, System.err)
                    .execute(arguments)
                    .status();
        } catch (RuntimeException e) {
            e.printStackTrace();
            status = ExitCode.INTERNAL.status();
        }
        System.out.flush();
        Logging.end();
        System.exit(status);
    }

    /// Returns the grammar of the program, for its man page and completion.
    public static CommandSpec grammar() {
        return new CommandLine(ServerCommand.spec()).getCommandSpec();
    }

    /// Executes a command line.
    ExitCode execute(String... arguments) {
        ParseResult parsed = parse(arguments);
        List<String> misread = ServerCommand.faults(parsed);
        ParseResult last = ServerCommand.levels(parsed).getLast();
        CommandSpec chosen = last.commandSpec();
        if (misread.isEmpty() && last.isUsageHelpRequested()) {
            out.print(ServerHelp.of(chosen));
            return ExitCode.STOPPED;
        }
        if (misread.isEmpty() && parsed.isVersionHelpRequested()) {
            out.println("lbserver " + Version.current());
            return ExitCode.STOPPED;
        }
        try {
            Settings settings = ConfigReading.settings(options(parsed), environment, configFile(parsed), misread);
            settings.warnings().forEach(warning -> err.println("lbserver: warning: " + warning));
            boolean isInit = chosen.name().equals("init-backups");
            ServerConfig config = ConfigReading.config(isInit ? settings.ofDestination() : settings, Machine.here());
            return switch (chosen.name()) {
                case "print" -> {
                    ConfigListing.lines(config.given()).forEach(out::println);
                    yield ExitCode.STOPPED;
                }
                case "check" -> {
                    ConfigCheck.warning(config).ifPresent(warning -> err.println("lbserver: warning: " + warning));
                    ConfigCheck.run(config);
                    out.println("the configuration is fine");
                    yield ExitCode.STOPPED;
                }
                case "init-backups" -> new ServerRun(config, out, err).initBackups();
                case "dump" -> new ServerRun(config, out, err).dump();
                case "verify" -> new ServerRun(config, out, err).verify();
                case "doctor" ->
                    new ServerRun(config, out, err).doctor(last.matchedOptionValue(ServerCommand.REPAIR_OPTION, false));
                case "recover" ->
                    new RecoverCommand(config.data(), target(last), config.backups(), revisionBump(last), out, err)
                            .run();
                case "config" -> {
                    out.print(ServerHelp.of(chosen));
                    yield ExitCode.USAGE;
                }
                default -> new ServerRun(config, out, err).run();
            };
        } catch (ConfigException e) {
            e.faults().forEach(fault -> err.println("lbserver: " + fault));
            if (!misread.isEmpty()) {
                err.println("Try: lbserver --help");
            }
            return ExitCode.USAGE;
        } catch (java.io.IOException e) {
            err.println("lbserver: " + e.getMessage());
            return ExitCode.CANNOT_LISTEN;
        }
    }

    /// Parses a command line, first without subcommands and help, which the start of a server does
    /// not need. Creating them takes longer than the rest of the command line.
    private static ParseResult parse(String... arguments) {
        ParseResult start = new CommandLine(ServerCommand.start()).parseArgs(arguments);
        return start.errors().isEmpty() && !start.isUsageHelpRequested()
                ? start
                : new CommandLine(ServerCommand.spec()).parseArgs(arguments);
    }

    private Path target(ParseResult recover) throws ConfigException {
        String text = recover.matchedOptionValue(ServerCommand.TO_OPTION, "");
        if (text.isBlank()) {
            throw new ConfigException(
                    "recover needs " + ServerCommand.TO_OPTION + " with a new or empty directory for the store");
        }
        return new TypedPath(text, environment).path();
    }

    private static OptionalLong revisionBump(ParseResult recover) throws ConfigException {
        if (!recover.hasMatchedOption(ServerCommand.REVISION_BUMP_OPTION)) {
            return OptionalLong.empty();
        }
        String text = recover.matchedOptionValue(ServerCommand.REVISION_BUMP_OPTION, "");
        if (!text.matches("\\d{1,15}")) {
            throw new ConfigException(ServerCommand.REVISION_BUMP_OPTION + " is \"" + text
                    + "\", not a number of up to 15 digits, such as 1000000000");
        }
        return OptionalLong.of(Long.parseLong(text));
    }

    /// Returns the settings given as options, which may stand before a subcommand or after it.
    private static Map<Setting, Given> options(ParseResult parsed) {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        for (ParseResult level : ServerCommand.levels(parsed)) {
            for (OptionSpec option : level.matchedOptions()) {
                Setting.ofKey(option.longestName().substring(2))
                        .ifPresent(setting -> given.put(setting, new Given(text(option), setting.option())));
            }
        }
        return given;
    }

    private static String text(OptionSpec option) {
        Object value = option.getValue();
        return value instanceof List<?> several
                ? several.stream().map(String::valueOf).collect(Collectors.joining(","))
                : value.toString();
    }

    private static Optional<String> configFile(ParseResult parsed) {
        return ServerCommand.levels(parsed).reversed().stream()
                .filter(level -> level.hasMatchedOption(ServerCommand.CONFIG_OPTION))
                .findFirst()
                .map(level -> level.matchedOptionValue(ServerCommand.CONFIG_OPTION, ""));
    }
}
