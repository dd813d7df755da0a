package dev.longboat.server.config;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/// The command line of `lbserver`, made from the settings. Immutable.
public final class ServerCommand {
    public static final String CONFIG_OPTION = "--config";
    public static final String REPAIR_OPTION = "--repair";
    public static final String TO_OPTION = "--to";
    public static final String REVISION_BUMP_OPTION = "--revision-bump";

    private static final String SUMMARY = "A durable key-value store that remembers.";

    private ServerCommand() {}

    /// Returns the command that starts a server, without subcommands.
    public static CommandSpec start() {
        CommandSpec server = command("lbserver", SUMMARY);
        server.addOption(OptionSpec.builder("--version")
                .versionHelp(true)
                .description("print the version")
                .build());
        return server;
    }

    /// Returns the command that starts a server, with all subcommands.
    public static CommandSpec spec() {
        CommandSpec server = start();
        CommandSpec config = add(server, "config", "Looks at the configuration without starting anything.");
        add(config, "check", "Says whether the configuration is fine, or every fault.");
        add(config, "print", "Prints what every setting is, and where it comes from.");
        add(server, "init-backups", "Makes a new place of --backup-to ready for backups. Run it once.");
        add(server, "dump", "Describes the files of a data directory; start no server on it meanwhile.");
        add(server, "verify", "Reads everything in a data directory against its checksums.");
        add(server, "doctor", "Explains what is wrong with a data directory, and what can be done.")
                .addOption(flag(
                        REPAIR_OPTION, "remove what belongs to nothing, cut off a torn tail; never what was durable"));
        add(server, "recover", "Makes a single store from a damaged store or a stopped node, which stays as it is.")
                .addOption(valued(TO_OPTION, "NEW_DIR", "where the store is made: a new or empty directory")
                        .build())
                .addOption(valued(
                                REVISION_BUMP_OPTION,
                                "N",
                                "move the revision on by N, which must exceed the number of lost changes (without it: to the microseconds since 1970)")
                        .build())
                .usageMessage()
                .footer("", "With --backup-to, it takes good bytes from those backups. More in docs/damage.md.");
        server.usageMessage()
                .customSynopsis(
                        "lbserver [OPTION]...",
                        "lbserver config check|print [OPTION]...",
                        "lbserver init-backups --backup-to PLACE",
                        "lbserver dump|verify [--data DIR]",
                        "lbserver doctor [--data DIR] [--repair]",
                        "lbserver recover --data DIR --to NEW_DIR [--backup-to PLACE]")
                .description(
                        SUMMARY,
                        "",
                        "Examples:",
                        "  lbserver                            (data in ./data, console at http://localhost:8080/)",
                        "  lbserver --etcd-port 2379           (also serves the clients of etcd)",
                        "  lbserver --secure --listen 0.0.0.0 --data secure-data  (with TLS and a first user)",
                        "  lbserver --backup-to /mnt/backups   (a backup every hour; run init-backups first)")
                .footer(
                        "",
                        "Each setting may also be a variable (LB_PORT, LB_LOG_FORMAT, …) or a line of the",
                        "configuration file (port: 50051). The command line counts before the environment,",
                        "the environment before the file. More in docs/server.md.");
        return server;
    }

    /// Adds a subcommand, and returns it.
    private static CommandSpec add(CommandSpec parent, String name, String description) {
        CommandSpec command = command(name, description);
        parent.addSubcommand(name, command);
        return command;
    }

    private static CommandSpec command(String name, String description) {
        CommandSpec command = CommandSpec.create().name(name);
        command.parser().collectErrors(true); // So that they are told with the other faults.
        command.usageMessage()
                .description(description)
                .abbreviateSynopsis(true)
                .commandListHeading("%nCommands that start no server:%n")
                .width(100)
                .sortOptions(false);
        command.addOption(
                valued(CONFIG_OPTION, "FILE", "configuration file, YAML; variable " + Environment.CONFIG_VARIABLE)
                        .build());
        for (Setting setting : Setting.values()) {
            command.addOption(option(setting));
        }
        command.addOption(OptionSpec.builder("--help", "-h")
                .usageHelp(true)
                .description("print this help")
                .build());
        return command;
    }

    private static OptionSpec option(Setting setting) {
        if (setting.parameter().isEmpty()) {
            return flag(setting.option(), setting.description());
        }
        OptionSpec.Builder option =
                valued(setting.option(), setting.parameter(), setting.description() + " (" + setting.fallback() + ")");
        return (setting.isList() ? option.type(List.class).auxiliaryTypes(String.class) : option).build();
    }

    private static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name)
                .arity("0")
                .type(boolean.class)
                .description(description)
                .build();
    }

    private static OptionSpec.Builder valued(String name, String label, String description) {
        return OptionSpec.builder(name)
                .paramLabel(label)
                .arity("1")
                .type(String.class)
                .description(description);
    }

    /// Describes everything that is wrong with a command line.
    public static List<String> faults(ParseResult parsed) {
        return levels(parsed).stream()
                .flatMap(level -> level.errors().stream())
                .flatMap(error -> faults(error).stream())
                .toList();
    }

    /// Returns what a command line gives to the program, and then to each subcommand.
    public static List<ParseResult> levels(ParseResult parsed) {
        return Stream.iterate(parsed, Objects::nonNull, ParseResult::subcommand).toList();
    }

    private static List<String> faults(Exception e) {
        if (!(e instanceof UnmatchedArgumentException unmatched)) {
            return List.of(String.valueOf(e.getMessage()));
        }
        CommandSpec command = unmatched.getCommandLine().getCommandSpec();
        List<String> known = Stream.concat(
                        command.optionsMap().keySet().stream(), command.subcommands().keySet().stream())
                .toList();
        return unmatched.getUnmatched().stream()
                .filter(word -> word.startsWith("-")
                        || word.equals(unmatched.getUnmatched().getFirst()))
                .map(word -> word.split("=", 2)[0])
                .map(word -> "there is no " + (word.startsWith("-") ? "option " : "command ") + word
                        + EtcdFlags.hint(word).orElseGet(() -> Nearest.hint(word, known)))
                .toList();
    }
}
