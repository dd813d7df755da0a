package dev.longboat.interop;

import dev.longboat.etcdproto.Event;
import dev.longboat.etcdproto.WatchCancelRequest;
import dev.longboat.etcdproto.WatchCreateRequest;
import dev.longboat.etcdproto.WatchGrpc;
import dev.longboat.etcdproto.WatchProgressRequest;
import dev.longboat.etcdproto.WatchRequest;
import dev.longboat.etcdproto.WatchResponse;
import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// One watcher on a stream of its own, and all that it is told. Confined to one thread.
final class RecordedWatcher {
    private static final int DEADLINE_MINUTES = 2;

    /// How soon a request for progress is repeated, because it may be met with silence.
    private static final int PROGRESS_MILLIS = 20;

    private final BlockingClientCall<WatchRequest, WatchResponse> stream;
    private final WatchResponse created;

    /// Creates the watcher, and waits for the answer.
    RecordedWatcher(Channel channel, WatchCreateRequest request) throws InterruptedException, StatusException {
        stream = WatchGrpc.newBlockingV2Stub(channel)
                .withDeadlineAfter(DEADLINE_MINUTES, TimeUnit.MINUTES)
                .watch();
        stream.write(WatchRequest.newBuilder().setCreateRequest(request).build());
        created = Objects.requireNonNull(stream.read());
    }

    /// Waits until the watcher has reported up to a revision or has ended, and cancels it.
    ///
    /// @return the answer to the creation, and then one with all events and how the watcher ended.
    ///     How the events were spread over responses depends on timing
    List<WatchResponse> finish(long revision) throws InterruptedException, StatusException {
        List<Event> events = new ArrayList<>();
        WatchResponse last = created;
        boolean isCanceling = false;
        while (!last.getCanceled()) {
            if (!isCanceling && last.getWatchId() == -1 && last.getHeader().getRevision() >= revision) {
                isCanceling = true;
                stream.write(WatchRequest.newBuilder()
                        .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(created.getWatchId()))
                        .build());
            }
            last = next(!isCanceling);
            events.addAll(last.getEventsList());
        }
        BlockingCalls.cancel(stream, "the watcher has ended");
        return List.of(
                created, last.toBuilder().clearHeader().addAllEvents(events).build());
    }

    private WatchResponse next(boolean asksForProgress) throws InterruptedException, StatusException {
        while (true) {
            if (asksForProgress) {
                stream.write(WatchRequest.newBuilder()
                        .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                        .build());
            }
            try {
                return Objects.requireNonNull(stream.read(PROGRESS_MILLIS, TimeUnit.MILLISECONDS));
            } catch (TimeoutException _) {
                // The deadline of the call ends this loop.
            }
        }
    }
}
