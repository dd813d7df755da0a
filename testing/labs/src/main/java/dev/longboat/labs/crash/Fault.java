package dev.longboat.labs.crash;

import dev.longboat.labs.run.Findings;
import dev.longboat.labs.run.Subject;
import dev.longboat.rig.ServerProcess;
import java.io.IOException;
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

    /// Harms and ends the server, and makes its volume usable again.
    ///
    /// @param findings records violations, and counts what happened
    /// @return what happened, for a reader
    String strike(ServerProcess server, Random random, Findings findings) throws IOException, InterruptedException;

    /// Returns the subject through whose server the store is checked after the fault.
    default Subject verifier(Subject harmed) {
        return harmed;
    }
}
