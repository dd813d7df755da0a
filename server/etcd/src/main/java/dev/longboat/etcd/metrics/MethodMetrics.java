package dev.longboat.etcd.metrics;

import dev.longboat.calls.LatencyHistogram;
import io.grpc.MethodDescriptor;
import io.grpc.Status.Code;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/// Counts and times the calls of one method, under the names of Go's gRPC. Safe for concurrent use.
public final class MethodMetrics {
    /// These are shown from the start, because a rate misses the first value of a series.
    private static final Set<Code> ALWAYS_SHOWN = EnumSet.of(
            Code.OK,
            Code.UNKNOWN,
            Code.FAILED_PRECONDITION,
            Code.RESOURCE_EXHAUSTED,
            Code.INTERNAL,
            Code.UNAVAILABLE,
            Code.DATA_LOSS,
            Code.DEADLINE_EXCEEDED);

    /// These wait for other clients by design. Their times would set off etcd's alert for slow
    /// requests, which looks at every unary method.
    private static final Set<String> WAITING = Set.of("v3lockpb.Lock/Lock", "v3electionpb.Election/Campaign");

    private final boolean isTimed;
    private final String labels;
    private final LongAdder started = new LongAdder();
    private final AtomicLongArray handled = new AtomicLongArray(Code.values().length);
    private final LatencyHistogram times = new LatencyHistogram();

    MethodMetrics(MethodDescriptor<?, ?> method) {
        this.isTimed = !WAITING.contains(method.getFullMethodName());
        this.labels = "grpc_method=\"%s\",grpc_service=\"%s\",grpc_type=\"%s\""
                .formatted(method.getBareMethodName(), method.getServiceName(), typeOf(method));
    }

    /// Only the schema has the true type, because gRPC is told that every caller streams.
    private static String typeOf(MethodDescriptor<?, ?> method) {
        var schema = ((ProtoMethodDescriptorSupplier) Objects.requireNonNull(method.getSchemaDescriptor()))
                .getMethodDescriptor();
        if (schema.isClientStreaming()) {
            return schema.isServerStreaming() ? "bidi_stream" : "client_stream";
        }
        return schema.isServerStreaming() ? "server_stream" : "unary";
    }

    void start() {
        started.increment();
    }

    void end(Code code, long nanos) {
        handled.incrementAndGet(code.value());
        times.record(nanos);
    }

    long handled(Code code) {
        return handled.get(code.value());
    }

    long pending() {
        long ended = Arrays.stream(Code.values()).mapToLong(this::handled).sum();
        return started.sum() - ended;
    }

    void writeTo(Exposition out) {
        for (Code code : Code.values()) {
            if (ALWAYS_SHOWN.contains(code) || handled(code) > 0) {
                out.counter(
                        "grpc_server_handled_total{grpc_code=\"" + nameInGo(code) + "\"," + labels + "}",
                        handled(code));
            }
        }
        out.counter("grpc_server_started_total{" + labels + "}", started.sum());
        if (isTimed && started.sum() > 0) {
            out.histogram("grpc_server_handling_seconds", labels, times);
        }
    }

    public static String nameInGo(Code code) {
        return switch (code) {
            case OK -> "OK";
            case CANCELLED -> "Canceled";
            default ->
                Arrays.stream(code.name().split("_", -1))
                        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining());
        };
    }
}
