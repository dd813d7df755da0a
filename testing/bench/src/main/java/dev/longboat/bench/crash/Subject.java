package dev.longboat.bench.crash;

import dev.longboat.rig.Connection;
import dev.longboat.rig.LongboatConnection;
import dev.longboat.rig.ServerProcess;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Volume;
import java.io.IOException;
import java.util.Random;

/// The `lbserver` of a crash test. Each start draws new options, because a store must work the same
/// whatever options its server has. Immutable.
///
/// @param isStarved whether it has too little memory for its load
/// @param retention the value of `--retention`
public record Subject(boolean isStarved, String retention) {
    /// A server as operators run it, which keeps every version.
    public static final Subject USUAL = new Subject(false, "all");

    /// The name under which the time of a start is entered in the findings.
    static final String FIRST_READ = "start to first served read";

    private static final String QUICK = "-XX:TieredStopAtLevel=1";

    /// Starts the server on the store in `volume`, and does not wait for it.
    ServerProcess launch(Volume volume, Random random) throws IOException {
        String machine = draw(random, QUICK, QUICK, QUICK + " -XX:-UseG1GC -XX:+UseSerialGC", "-XX:+TieredCompilation");
        ServerSettings usual = volume.settings();
        // A virtual machine without memory writes these files.
        String lastWords = " -XX:ErrorFile=" + usual.log() + "-hs_err -XX:ReplayDataFile=" + usual.log() + "-replay";
        return ServerProcess.launch((isStarved ? usual.with("LB_DIRECT", "24m") : usual)
                .with("LB_HEAP", isStarved ? draw(random, "32m", "48m", "64m") : draw(random, "128m", "256m", "1g"))
                .with("LB_JAVA_OPTS", machine + lastWords)
                .limits(new ServerSettings.Limits(isStarved ? Integer.parseInt(draw(random, "0", "320", "400")) : 0, 0))
                .arguments(
                        "--retention=" + retention,
                        "--memory=" + (isStarved ? "8MiB" : draw(random, "8MiB", "16MiB", "64MiB", "512MiB")),
                        "--readers=" + draw(random, "1", "2", "8"),
                        "--call-budget=" + draw(random, "64MiB", "auto", isStarved ? "auto" : "128MiB")));
    }

    private static String draw(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /// Connects a client that sends nothing twice, and has up to `window` operations under way.
    static Connection connect(ServerProcess server, int window) {
        return window == 1
                ? LongboatConnection.calls(server.endpoint(), LongboatConnection.ONCE)
                : LongboatConnection.session(server.endpoint(), LongboatConnection.ONCE, window);
    }
}
