package dev.longboat.bench;

import dev.longboat.labs.Labs;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The program `lbbench`, which shows and measures what Longboat claims. Confined to the main
/// thread.
@Command(
        name = "lbbench",
        mixinStandardHelpOptions = true,
        description = "Shows and measures what Longboat claims. Figures go to stdout, progress to stderr.",
        subcommands = {
            LatencyExperiment.class,
            RestartExperiment.class,
            ScaleExperiment.class,
            OverwriteExperiment.class,
            PrefixExperiment.class,
            EngineExperiment.class,
            ClusterExperiment.class,
            GrowthExperiment.class,
            SyncExperiment.class,
            MemoryExperiment.class,
            BurstExperiment.class,
            RejoinExperiment.class,
            FailoverExperiment.class,
            FrontsExperiment.class,
            CatchUpExperiment.class,
            SiteCostExperiment.class,
            BackupCostExperiment.class,
            BackupLossExperiment.class,
            EtcdApiExperiment.class,
            AgedExperiment.class,
            FirstCallsExperiment.class,
            QuietExperiment.class,
            AllExperiments.class,
            ReportCommand.class,
            Fill.class,
            EchoServer.class
        })
public final class LbBench implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    LbBench() {}

    /// Runs one command and ends the process. The exit code is 0 for success, 1 for a failure, 2
    /// for wrong usage, and 77 when this machine lacks what the command needs.
    public static void main(String[] arguments) {
        System.exit(program().execute(arguments));
    }

    /// Returns the program with all its commands, including those of the laboratories. Wrong usage
    /// that a command detects is reported in the same way as that detected by picocli.
    static CommandLine program() {
        CommandLine program = new CommandLine(new LbBench());
        Labs.commands().forEach(program::addSubcommand);
        return program.setCaseInsensitiveEnumValuesAllowed(true).setExecutionExceptionHandler((failure, command, _) -> {
            if (failure instanceof IllegalArgumentException) {
                return command.getParameterExceptionHandler()
                        .handleParseException(
                                new ParameterException(command, failure.getMessage(), failure), new String[0]);
            }
            throw failure;
        });
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Which command?");
    }
}
