package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.Event;
import dev.longboat.etcdproto.MaintenanceGrpc;
import dev.longboat.etcdproto.ResponseHeader;
import dev.longboat.etcdproto.StatusRequest;
import dev.longboat.etcdproto.WatchCreateRequest;
import dev.longboat.etcdproto.WatchGrpc;
import dev.longboat.etcdproto.WatchProgressRequest;
import dev.longboat.etcdproto.WatchRequest;
import dev.longboat.etcdproto.WatchResponse;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A watch at one member of an etcd. It takes responses only as fast as they are polled. Confined
/// to one thread.
final class EtcdWatch implements AutoCloseable {
    private static final Pattern VERSION = Pattern.compile("3\\.(\\d{1,4})\\.(\\d{1,4}).*");

    private final EtcdConnection connection;
    private final Consumer<ResponseHeader> check;
    private final boolean hasExactProgress;
    private final int failovers;
    private final BlockingClientCall<WatchRequest, WatchResponse> stream;

    /// @param check sees the header with which the member confirms the watch
    EtcdWatch(EtcdConnection connection, WatchCreateRequest request, Consumer<ResponseHeader> check) {
        this.connection = connection;
        this.check = check;
        this.hasExactProgress = hasExactProgress(version(connection));
        this.failovers = connection.failovers();
        this.stream = connection.stream(WatchGrpc.getWatchMethod());
        send(WatchRequest.newBuilder().setCreateRequest(request));
    }

    private static String version(EtcdConnection connection) {
        try {
            return connection
                    .call(
                            MaintenanceGrpc.getStatusMethod(),
                            StatusRequest.getDefaultInstance(),
                            EtcdConnection.PROBE_DEADLINE)
                    .getVersion();
        } catch (EtcdException e) {
            if (e.kind() == EtcdException.Kind.UNAVAILABLE) {
                throw e;
            }
            return ""; // A user who may read keys need not be allowed to ask this.
        }
    }

    /// Whether a report of progress comes after all events that it covers. In older releases of
    /// etcd it can overtake them.
    boolean hasExactProgress() {
        return hasExactProgress;
    }

    static boolean hasExactProgress(String version) {
        Matcher parts = VERSION.matcher(version);
        if (!parts.matches()) {
            return false;
        }
        int minor = Integer.parseInt(parts.group(1));
        int patch = Integer.parseInt(parts.group(2));
        return minor > 5 || (minor == 5 && patch >= 13) || (minor == 4 && patch >= 31);
    }

    /// Asks for a response without events that says how far the watch has come. etcd may ignore it.
    void requestProgress() {
        send(WatchRequest.newBuilder().setProgressRequest(WatchProgressRequest.getDefaultInstance()));
    }

    private void send(WatchRequest.Builder request) {
        try {
            stream.write(request.build(), EtcdConnection.PROBE_DEADLINE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (StatusException e) {
            throw broken(e.getStatus());
        } catch (TimeoutException e) {
            throw broken(Status.DEADLINE_EXCEEDED);
        } catch (InterruptedException e) {
            throw EtcdException.interrupted();
        }
    }

    /// Returns the next events or report of progress, if there is any within a time.
    Optional<WatchResponse> poll(Duration timeout) {
        try {
            WatchResponse response = stream.read(timeout.toNanos(), TimeUnit.NANOSECONDS);
            if (response == null) {
                throw broken(Status.UNAVAILABLE);
            } else if (response.getCompactRevision() != 0) {
                throw new EtcdException.Compacted(connection.address());
            } else if (response.getCanceled()) {
                throw broken(Status.CANCELLED.withDescription(response.getCancelReason()));
            } else if (response.getCreated()) {
                check.accept(response.getHeader());
                return Optional.empty();
            }
            return Optional.of(response);
        } catch (TimeoutException e) {
            if (connection.failovers() != failovers) {
                throw broken(Status.DEADLINE_EXCEEDED);
            }
            return Optional.empty();
        } catch (StatusException e) {
            throw broken(e.getStatus());
        } catch (InterruptedException e) {
            throw EtcdException.interrupted();
        }
    }

    /// Like [#poll], but the confirmation of the watch does not end the wait.
    Optional<WatchResponse> await(Duration timeout) {
        long begunNanos = System.nanoTime();
        return poll(timeout)
                .or(() -> Follower.since(begunNanos).compareTo(timeout) < 0 ? poll(timeout) : Optional.empty());
    }

    /// Returns what an event has put; empty for a delete.
    static Optional<ByteString> valueOf(Event event) {
        return event.getType() == Event.EventType.PUT
                ? Optional.of(event.getKv().getValue())
                : Optional.empty();
    }

    private EtcdException broken(Status status) {
        close();
        return new EtcdException(
                EtcdException.Kind.UNAVAILABLE,
                Sentence.of("the watch of etcd has ended: %s", EtcdConnection.said(status)));
    }

    /// Cancels the stream and drains it, because gRPC frees a response only when it is read.
    @Override
    public void close() {
        stream.cancel("closed by its reader", null);
        try {
            while (stream.read(EtcdConnection.PROBE_DEADLINE.toMillis(), TimeUnit.MILLISECONDS) != null) {
                // The next watch gets these events again.
            }
        } catch (StatusException | TimeoutException _) {
            // Nothing is left to free.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
