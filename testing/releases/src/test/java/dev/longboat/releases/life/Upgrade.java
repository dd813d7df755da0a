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
        store.install(Build.lastRelease());
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        store.stop();
        uses.workElsewhere();
        store.install(TrainedBuild.BUILD);
        store.start();
    }
}
