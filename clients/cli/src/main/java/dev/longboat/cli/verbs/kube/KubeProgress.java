package dev.longboat.cli.verbs.kube;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.StatusLine;
import dev.longboat.cli.run.Call;
import dev.longboat.kube.Observer;
import dev.longboat.kube.PauseDriver;
import java.time.Duration;

/// Shows how far the reading, planning and writing have come. Confined to the main thread.
final class KubeProgress implements Observer, AutoCloseable {
    /// Work on fewer writes or objects is over before a line about it could be read.
    private static final int STEP = 500;

    private final Call call;
    private final StatusLine status;

    KubeProgress(Call call) {
        this.call = call;
        this.status = new StatusLine(call.here());
    }

    @Override
    public void pause(Duration time) {
        clear();
        call.say("waiting %d s for Kubernetes to notice", time.toSeconds());
        PauseDriver.pause(time);
    }

    @Override
    public void read(long writes) {
        if (writes % STEP == 0) {
            status.show(Phrase.of("reading the history: %d writes", writes));
        }
    }

    @Override
    public void planned(int objects, int objectsTotal) {
        if (objectsTotal >= STEP) {
            status.show(Phrase.of("planning: %d of %d objects", objects, objectsTotal));
        }
    }

    @Override
    public void written(int objects, int objectsTotal) {
        clear();
        call.say("objects restored: %d of %d", objects, objectsTotal);
    }

    /// Makes way for other output.
    void clear() {
        status.close();
    }

    @Override
    public void close() {
        clear();
    }
}
