package dev.longboat.bench.hostile.honest;

import dev.longboat.bench.hostile.actor.Actor;

/// An [Actor] that knows which answers are right, and complains about the others. Confined to one
/// thread at a time.
public interface HonestActor extends Actor {
    /// Compares what the server holds with everything that this actor was told. Called while no
    /// other actor acts.
    ///
    /// @throws dev.longboat.client.LongboatException when the server does not answer a read
    default void verify() {}
}
