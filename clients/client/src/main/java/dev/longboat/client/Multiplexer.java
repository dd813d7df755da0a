package dev.longboat.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.proto.v1.LongboatGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Decides when the channel to one server has a [SharedSession], and hands it the unary calls that
/// it may carry. It lies below retries, routing and the [Bookmark], which all see ordinary calls
/// (K17). Safe for concurrent use.
final class Multiplexer implements ClientInterceptor {
    /// How long a session takes calls, busy or idle. Proxies let a stream live longer than that.
    static final Duration LIFETIME = Duration.ofSeconds(10);

    /// So many calls within one lifetime are worth a session.
    static final int CALLS_MIN = 16;

    /// How long a server that has no such sessions is not asked again. It may be upgraded.
    private static final int REFUSED_SECONDS = 60;

    private final boolean eager;
    private final Duration lifetime;
    private volatile @Nullable SharedSession session;

    /// Whether the last session was spent. Calls then wait until the next is granted.
    private volatile boolean isBusy;

    @GuardedBy("this")
    private Deadline countingUntil = Deadline.after(0, TimeUnit.SECONDS);

    @GuardedBy("this")
    private int calls;

    private volatile Deadline refusedUntil = Deadline.after(0, TimeUnit.SECONDS);

    /// @param eager whether the first call opens a session, and calls wait while it opens
    Multiplexer(boolean eager, Duration lifetime) {
        this.eager = eager;
        this.lifetime = lifetime;
    }

    /// Retires the session when the channel leaves its connection, as after a GOAWAY. The stream
    /// would stay on the old one.
    void follow(ManagedChannel channel) {
        ConnectivityState state = channel.getState(false);
        if (state != ConnectivityState.SHUTDOWN) {
            channel.notifyWhenStateChanged(state, () -> {
                SharedSession current = session;
                if (state == ConnectivityState.READY && current != null) {
                    current.retire();
                }
                follow(channel);
            });
        }
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        SharedSession shared = isCarried(method) && options.getExecutor() == null ? session(next) : null;
        return shared != null && (eager || isBusy || shared.isGranted())
                ? new MultiplexedCall<>(shared, next, method, options)
                : next.newCall(method, options);
    }

    private static boolean isCarried(MethodDescriptor<?, ?> method) {
        return switch (method.getFullMethodName()) {
            case LongboatGrpc.SERVICE_NAME + "/Get",
                    LongboatGrpc.SERVICE_NAME + "/Set",
                    LongboatGrpc.SERVICE_NAME + "/Delete",
                    LongboatGrpc.SERVICE_NAME + "/Transact" -> true;
            default -> false;
        };
    }

    /// Returns the session, after opening one if that is due.
    private @Nullable SharedSession session(Channel next) {
        SharedSession current = session;
        if (current != null && !current.isRetired()) {
            return current;
        }
        SharedSession opened;
        synchronized (this) {
            current = session;
            if (current != null && !current.isRetired()) {
                return current;
            }
            isBusy = current != null && current.isSpent();
            if (!refusedUntil.isExpired() || !(eager || isBusy || countCall())) {
                return null;
            }
            opened = new SharedSession(
                    next, lifetime, () -> refusedUntil = Deadline.after(REFUSED_SECONDS, TimeUnit.SECONDS));
            session = opened;
        }
        opened.open();
        return opened;
    }

    /// Counts a call that finds no session, and returns whether there have been enough of them.
    @GuardedBy("this")
    private boolean countCall() {
        if (calls == CALLS_MIN || countingUntil.isExpired()) {
            calls = 0;
            countingUntil = Deadline.after(lifetime.toNanos(), TimeUnit.NANOSECONDS);
        }
        return ++calls == CALLS_MIN;
    }
}
