package dev.longboat.kube;

import java.time.Duration;

/// Hears how long work is going, and does its waiting. Confined to one thread.
public interface Observer {
    /// Shows nothing, and waits in real time.
    Observer SILENT = PauseDriver::pause;

    /// Waits, so that Kubernetes can notice a write.
    void pause(Duration time);

    /// Is told how many writes of the history have been read.
    default void read(long writes) {}

    /// Is told how many objects have been compared with the target.
    default void planned(int objects, int objectsTotal) {}

    /// Is told after each transaction how many objects are back.
    default void written(int objects, int objectsTotal) {}
}
