package dev.longboat.bench;

import dev.longboat.bench.calls.CallsExperiment;
import dev.longboat.bench.cluster.FailoverExperiment;
import dev.longboat.bench.compare.ClusterExperiment;
import dev.longboat.bench.compare.EngineExperiment;
import dev.longboat.bench.compare.LatencyExperiment;
import dev.longboat.bench.compare.PrefixExperiment;
import dev.longboat.bench.compare.RegressionExperiment;
import dev.longboat.bench.compare.RestartExperiment;
import dev.longboat.bench.compare.ScaleExperiment;
import dev.longboat.bench.demo.Check;
import dev.longboat.bench.demo.Demo;
import dev.longboat.bench.etcd.AgedExperiment;
import dev.longboat.bench.etcd.KubernetesExperiment;
import dev.longboat.bench.etcd.QuietExperiment;
import dev.longboat.bench.systems.EchoServer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/// The program `lbbench`, which shows and measures what Longboat claims. Confined to the main
/// thread.
@Command(
        name = "lbbench",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        scope = ScopeType.INHERIT,
        description = "Shows and measures what Longboat claims. Figures go to stdout, progress to stderr.",
        subcommands = {
            Demo.class,
            Check.class,
            LabCommand.class,
            AllExperiments.class,
            ReportCommand.class,
            CallsExperiment.class,
            LatencyExperiment.class,
            RestartExperiment.class,
            ScaleExperiment.class,
            PrefixExperiment.class,
            CorrectnessCommand.class,
            EngineExperiment.class,
            ClusterExperiment.class,
            FailoverExperiment.class,
            QuietExperiment.class,
            AgedExperiment.class,
            KubernetesExperiment.class,
            RegressionExperiment.class,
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

    /// Returns the program. Wrong usage that a command detects is reported in the same way as that
    /// detected by picocli.
    public static CommandLine program() {
        CommandLine program = new CommandLine(new LbBench());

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
