package dev.longboat.bench.crash;

import dev.longboat.bench.checking.ClientMix;
import dev.longboat.bench.checking.Findings;
import dev.longboat.rig.Peer;
import dev.longboat.rig.ServerProcess;
import java.io.IOException;
import java.util.Optional;
import java.util.Random;

/// Something that a laboratory does to a server at a random moment. Confined to the laboratory's
/// thread.
public interface Fault {
    /// Kills the server with SIGKILL. This proves that nothing acknowledged was still waiting in
    /// the process. It proves nothing about the cache of the operating system; the simulated disk
    /// and the power cuts test that.
    Fault KILL = (server, _, _) -> {
        server.kill();
        return "killed";
    };

    /// Does to a server of another project what [#KILL] does to ours.
    record KillPeer(Optional<Peer> peer) implements Fault {
        @Override
        public String strike(ServerProcess server, Random random, Findings findings)
                throws IOException, InterruptedException {
            return KILL.strike(server, random, findings);
        }
    }

    /// Harms and ends the server, and makes its volume usable again.
    ///
    /// @param findings records violations, and counts what happened
    /// @return what happened, for a reader
    String strike(ServerProcess server, Random random, Findings findings) throws IOException, InterruptedException;

    /// Returns the server that is harmed.
    default Subject subject() {
        return Subject.USUAL;
    }

    /// Returns the server of another project that is harmed instead.
    default Optional<Peer> peer() {
        return Optional.empty();
    }

    /// Returns what the client with a number does meanwhile.
    default ClientMix mix(int client) {
        return ClientMix.usual(client);
    }
}
