package dev.longboat.releases.life;

import dev.longboat.releases.Build;
import java.io.IOException;

/// A store that the last release has written and served is served by this build. Immutable.
record Upgrade() implements Event {
    @Override
    public String name() {
        return "upgrade";
    }

    @Override
    public void prepare(Deployment store) throws IOException {
        store.install(lastRelease());
    }

    static Build lastRelease() throws IOException {
        return Build.ofRelease("SEVENTH_RELEASE", "7b33b3b1");
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        store.stop();
        uses.workElsewhere();
        store.install(TrainedBuild.BUILD);
        store.start();
    }
}
