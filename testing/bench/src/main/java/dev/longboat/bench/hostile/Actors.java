package dev.longboat.bench.hostile;

import dev.longboat.api.Key;
import dev.longboat.api.Transaction;
import dev.longboat.bench.hostile.actor.Actor;
import dev.longboat.bench.hostile.actor.BegunCall;
import dev.longboat.bench.hostile.actor.Opening;
import dev.longboat.bench.hostile.actor.TargetServer;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Progress;
import dev.longboat.rig.RandomStream;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/// Makes the simple hostile clients, each of which is confined to one thread at a time. Holds no
/// state.
final class Actors {
    private static final int PAUSE_MILLIS = 50;

    private Actors() {}

    /// Makes one step of an actor, then so many of another, and so on.
    static Actor inTurn(Actor one, Actor other, int steps) {
        AtomicInteger turn = new AtomicInteger();
        return Actor.closing(
                () -> List.of(one, other).forEach(Actor::close),
                () -> (turn.getAndIncrement() % (1 + steps) == 0 ? one : other).act());
    }

    /// Writes up to `count` transactions, one after the other.
    static Actor writes(TargetServer server, int count, IntFunction<Transaction> transactions) {
        LongboatClient client = LongboatClient.connect(server.endpoint());
        AtomicInteger written = new AtomicInteger();
        return Actor.closing(client::close, () -> {
            if (written.get() < count) {
                client.commit(transactions.apply(written.getAndIncrement()));
            } else {
                Thread.sleep(PAUSE_MILLIS);
            }
        });
    }

    /// Trims the past up to an age, as fast as the store's own policy does, or a little faster.
    static Actor trims(TargetServer server, Duration age) {
        LongboatClient client = LongboatClient.connect(server.endpoint());
        return Actor.closing(client::close, () -> {
            try {
                long _ = client.trimTo(client.revisionAt(Instant.now().minus(age)));
            } catch (LongboatException.InvalidRequest _) {
                Thread.sleep(1); // The past is trimmed further already.
            }
        });
    }

    /// Begins calls, and cancels each as soon as it has the messages that it was going to take.
    static Actor droppedCalls(TargetServer server, IntFunction<Opening<?, ?>> openings) {
        ManagedChannel channel = server.openChannel();
        AtomicInteger begun = new AtomicInteger();
        return Actor.closing(channel::shutdownNow, () -> {
            BegunCall call = BegunCall.begin(channel, openings.apply(begun.getAndIncrement()));
            call.awaitAnswer();
            call.cancel();
        });
    }

    /// Uploads with the official client from a source that fails after some bytes with an unchecked
    /// exception, as many sources of the JDK do.
    static Actor brokenUploads(TargetServer server, int bytes) {
        LongboatClient client = LongboatClient.connect(server.endpoint());
        InputStream broken = new RandomStream(0) {
            @Override
            public int read(byte[] target, int offset, int length) {
                throw new UncheckedIOException(new IOException("the page is gone"));
            }
        };
        return Actor.closing(client::close, () -> {
            try (InputStream source = new SequenceInputStream(new RandomStream(bytes), broken)) {
                var _ = client.putStream(Key.of(HostileKeys.PREFIX + "broken"), source, -1, Progress.SILENT);
            } catch (UncheckedIOException _) {
                Thread.sleep(2 * PAUSE_MILLIS); // The upload failed as intended.
            }
        });
    }
}
