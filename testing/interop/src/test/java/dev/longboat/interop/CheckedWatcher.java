package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.Event;
import dev.longboat.etcdproto.WatchCreateRequest;
import dev.longboat.etcdproto.WatchGrpc;
import dev.longboat.etcdproto.WatchProgressRequest;
import dev.longboat.etcdproto.WatchRequest;
import dev.longboat.etcdproto.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/// Watches the keys of a [ChangeLog], and compares every response with it, field by field. So the
/// events are in order, unique and complete, and no response has a part of a revision. When its
/// stream breaks, or it has had enough of one, it resumes at the next server as a client would:
/// after the last revision that an event or a report of progress has named.
///
/// Confined to one thread, except [#next()].
final class CheckedWatcher {
    private static final Duration SILENCE_MAX = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int RESPONSES_A_REPORT = 10;
    private static final WatchRequest PROGRESS = WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build();

    private final ChangeLog log;
    private final List<Channel> servers;
    private final LongSupplier compacted;
    private int server;

    /// The first revision that has not been reported.
    private volatile long next = 1;

    private int transactions;
    private long events;
    private int streams;
    private int reports;

    /// @param compacted tells the highest revision that may have been compacted
    CheckedWatcher(ChangeLog log, List<Channel> servers, int server, LongSupplier compacted) {
        this.log = log;
        this.servers = servers;
        this.server = server;
        this.compacted = compacted;
    }

    /// The revision at which it would resume.
    long next() {
        return next;
    }

    /// Watches until it has seen this many transactions since the first.
    void follow(int count) throws InterruptedException, TimeoutException {
        while (transactions < count) {
            BlockingClientCall<WatchRequest, WatchResponse> call = ClientCalls.blockingBidiStreamingCall(
                    servers.get(server++ % servers.size()), WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
            try {
                follow(call, count);
            } catch (StatusException e) {
                assertThat(e.getStatus().getCode()).as("%s", e).isEqualTo(Status.Code.UNAVAILABLE);
                Thread.sleep(PAUSE); // A client backs off before it tries the next server.
            } finally {
                BlockingCalls.cancel(call, "the watcher goes on elsewhere");
            }
        }
    }

    private void follow(BlockingClientCall<WatchRequest, WatchResponse> call, int count)
            throws InterruptedException, TimeoutException, StatusException {
        call.write(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(ChangeLog.PREFIX))
                        .setRangeEnd(ByteString.copyFromUtf8(ChangeLog.PREFIX + "~"))
                        .setStartRevision(next)
                        .setPrevKv(true))
                .build());
        assertThat(read(call).getCreated()).as("created comes first").isTrue();
        streams++;
        for (int responses = 1; transactions < count; responses++) {
            WatchResponse response = read(call);
            if (response.getEventsCount() == 0) {
                checkProgress(response.getHeader().getRevision());
            } else {
                checkEvents(response.getEventsList());
            }
            if (responses % RESPONSES_A_REPORT == 0) {
                call.write(PROGRESS);
            }
        }
    }

    private WatchResponse read(BlockingClientCall<WatchRequest, WatchResponse> call)
            throws InterruptedException, TimeoutException, StatusException {
        WatchResponse response = call.read(SILENCE_MAX.toSeconds(), TimeUnit.SECONDS);
        assertThat(response.getCanceled())
                .as("canceled at %d: %s", next, response.getCancelReason())
                .isFalse();
        return response;
    }

    /// Checks that a report is not behind the events. If it is ahead, the next event shows that.
    private void checkProgress(long revision) {
        assertThat(revision).as("progress").isGreaterThanOrEqualTo(next - 1);
        next = revision + 1;
        reports++;
    }

    private void checkEvents(List<Event> got) {
        for (int first = 0; first < got.size(); transactions++) {
            long revision = log.revision(transactions);
            assertThat(revision).as("the revision of an event").isGreaterThanOrEqualTo(next);
            List<Event> expected = log.events(transactions, true);
            List<Event> actual = got.subList(first, Math.min(got.size(), first + expected.size()));
            if (!actual.equals(expected)) {
                // Once a revision is compacted, its events may lack the versions before them.
                assertThat(revision <= compacted.getAsLong() ? withoutPrevious(actual) : actual)
                        .isEqualTo(log.events(transactions, revision > compacted.getAsLong()));
            }
            first += expected.size();
            events += expected.size();
            next = revision + 1;
        }
    }

    private static List<Event> withoutPrevious(List<Event> events) {
        return events.stream()
                .map(each -> each.toBuilder().clearPrevKv().build())
                .toList();
    }

    @Override
    public String toString() {
        return String.format("%,d events on %d streams, and %,d reports of progress", events, streams, reports);
    }
}
