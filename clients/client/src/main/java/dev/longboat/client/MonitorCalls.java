package dev.longboat.client;

import dev.longboat.api.FileUse;
import dev.longboat.proto.v1.AdminGrpc;
import dev.longboat.proto.v1.FilesRequest;
import dev.longboat.proto.v1.FilesResponse;
import dev.longboat.proto.v1.PulseRequest;
import dev.longboat.proto.v1.SlowCallsRequest;
import dev.longboat.proto.v1.SlowCallsResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The calls that tell what the server does and what its files hold. They need the right to read
/// every key. Safe for concurrent use.
public final class MonitorCalls {
    private static final double NANOS_PER_MILLI = 1_000_000;

    private final CallDriver calls;

    MonitorCalls(CallDriver calls) {
        this.calls = calls;
    }

    /// Returns the newest calls that took long, newest first. The server remembers 500 that took
    /// 10 ms or longer.
    ///
    /// @param over  only calls that took at least this long; [Duration#ZERO] selects all
    /// @param limit the most calls to return, up to 1,000; 0 means 100
    public List<SlowCall> slowCalls(Duration over, int limit) {
        var request = SlowCallsRequest.newBuilder().setLimit(limit).setOverMs(over.toNanos() / NANOS_PER_MILLI);
        SlowCallsResponse wire = calls.read(AdminGrpc.getSlowCallsMethod(), request.build());
        return WireDecoder.each(wire.getCallsList(), MonitorCalls::slow);
    }

    private static SlowCall slow(dev.longboat.proto.v1.SlowCall wire) {
        Map<String, Duration> stages = new LinkedHashMap<>();
        wire.getStagesList().forEach(stage -> stages.put(stage.getName(), time(stage.getMs())));
        return new SlowCall(
                wire.getOperation(),
                wire.getKey(),
                wire.getUser(),
                Instant.ofEpochMilli(wire.getStartedMs()),
                time(wire.getTotalMs()),
                stages);
    }

    /// Returns how much the server did in each of the last seconds, oldest first. It remembers 900.
    ///
    /// @param after only seconds that ended after this time; [Instant#EPOCH] selects all
    public List<PulseSample> pulse(Instant after) {
        var request = PulseRequest.newBuilder().setAfterMs(after.toEpochMilli()).build();
        return WireDecoder.each(calls.read(AdminGrpc.getPulseMethod(), request).getSamplesList(), MonitorCalls::sample);
    }

    private static PulseSample sample(dev.longboat.proto.v1.PulseSample wire) {
        return new PulseSample(
                Instant.ofEpochMilli(wire.getTimeMs()),
                new PulseSample.Rate(wire.getReads(), time(wire.getReadP50Ms()), time(wire.getReadP99Ms())),
                new PulseSample.Rate(wire.getWrites(), time(wire.getWriteP50Ms()), time(wire.getWriteP99Ms())));
    }

    private static Duration time(double millis) {
        return Duration.ofNanos(Math.round(millis * NANOS_PER_MILLI));
    }

    /// Returns what each file of the store holds. The server looks at every row for this, so the
    /// call may take ten times as long as [ClientOptions#deadline] says.
    public List<FileUse> files() {
        FilesResponse wire = calls.runLong(AdminGrpc.getFilesMethod(), Effect.READ, FilesRequest.getDefaultInstance());
        return WireDecoder.each(
                wire.getFilesList(),
                file -> new FileUse(
                        file.getName(),
                        file.getBytes(),
                        file.getLiveBytes(),
                        file.getHistoryBytes(),
                        file.getGarbageBytes(),
                        file.getMerging()));
    }

    /// What the server did in one second. Immutable.
    ///
    /// @param time   when the second ended
    /// @param reads  the reads of that second
    /// @param writes the writes of that second
    public record PulseSample(Instant time, Rate reads, Rate writes) {
        /// How many calls there were, and how long they took. The times are 0 if there were none.
        ///
        /// @param count the number of calls
        /// @param p50   half of them took no longer than this
        /// @param p99   99 % of them took no longer than this
        public record Rate(long count, Duration p50, Duration p99) {}
    }

    /// A call that took the server long. Immutable.
    ///
    /// @param operation what was asked for, such as `set` or `find revision`
    /// @param key       the key, as text for people; empty when the call has none
    /// @param user      who called; empty when it is not known
    /// @param started   when the call began
    /// @param total     how long it took
    /// @param stages    where the time went: `queue`, until it was its turn; `commit`, until its
    ///     change was durable; `read`, reading values and rows; `send`, until the caller had taken
    ///     the answer. A newer server may know others
    public record SlowCall(
            String operation, String key, String user, Instant started, Duration total, Map<String, Duration> stages) {
        /// Copies the map and keeps its order.
        public SlowCall {
            stages = Collections.unmodifiableMap(new LinkedHashMap<>(stages));
        }
    }
}
