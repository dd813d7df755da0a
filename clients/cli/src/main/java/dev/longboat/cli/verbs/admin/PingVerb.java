package dev.longboat.cli.verbs.admin;

import dev.longboat.cli.output.Facts;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.ClusterCalls.NodeState;
import dev.longboat.client.LongboatException;
import java.io.IOException;
import picocli.CommandLine.Command;

/// Implements `lbclient ping`. Confined to the main thread.
@Command(
        name = "ping",
        description = "Say whether the server is ready, and how long an answer takes.",
        footer = {"", "Examples:", "  lbclient ping", "  until lbclient ping; do sleep 1; done"})
public final class PingVerb implements Verb {
    @Override
    public ExitCode run(Call call) throws IOException {
        NodeState node = call.client().cluster().describe(); // The first call connects, so it is not timed.
        Facts facts = new Facts().flag("ready", node.ready());
        if (!node.ready()) {
            call.report().facts(facts.text("trouble", node.trouble()));
            return ExitCode.UNAVAILABLE;
        }
        Runnable question = call.client()::stat;
        try {
            facts.flag("takes_writes", takesWrites(call, node));
        } catch (LongboatException.NotPermitted _) {
            question = call.client().access()::whoAmI; // This needs no rights.
        }
        long begun = System.nanoTime();
        question.run();
        return call.succeed(facts.number("answer_microseconds", (System.nanoTime() - begun) / 1000));
    }

    /// In a cluster this depends on the leader and the voters, and not on the node that is asked.
    private static boolean takesWrites(Call call, NodeState node) throws IOException {
        return node.role() == NodeState.Role.ALONE
                ? call.client().stat().space().alarm().equals("none")
                : call.client().cluster().status().takesWrites();
    }
}
