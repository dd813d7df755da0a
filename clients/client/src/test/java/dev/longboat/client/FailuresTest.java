package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.StoreException;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The message of a failure is the server's own, or else names the server and the deepest cause.
final class FailuresTest {
    private final ManagedChannel channel =
            ManagedChannelBuilder.forTarget("host:1").usePlaintext().build();

    @AfterEach
    void close() {
        channel.shutdownNow();
    }

    private LongboatException told(Status status) {
        return told(status.asRuntimeException());
    }

    private LongboatException told(Throwable thrown) {
        return Failures.of(thrown, Effect.READ, true, channel);
    }

    @Test
    void wordsOfTheServer_areToldUnchanged_evenToAClosedClient() {
        channel.shutdownNow();
        assertThat(told(Faults.diskFull())).hasMessage("the disk has 4096 bytes left");
    }

    @Test
    void lackOfMemoryInTheClient_isNotBlamedOnTheServer() {
        Status lack = Status.UNKNOWN.withCause(new OutOfMemoryError("no direct memory"));

        assertThat(told(lack))
                .isInstanceOf(LongboatException.ResourceExhausted.class)
                .hasMessage("the client is out of memory; are ranges or watches left open? (no direct memory)");
        assertThat(Failures.of(lack.asException(), Effect.WRITE, true, channel))
                .isInstanceOf(LongboatException.OutcomeUnknown.class);
    }

    @Test
    void failureOfTheTransport_namesItsDeepestCause() {
        Status reset = Status.UNAVAILABLE.withCause(new IOException("outer", new IOException("reset")));
        assertThat(told(reset)).hasMessage("host:1: reset");
        assertThat(told(reset.withDescription("io exception"))).hasMessage("host:1: reset");
        assertThat(told(reset.withDescription("closed"))).hasMessage("host:1: closed: reset");
    }

    @Test
    void failureWithoutATellingCause_namesItsDescriptionOrItsCode() {
        Status closed = Status.UNAVAILABLE.withDescription("closed");
        assertThat(told(closed.withCause(new IOException()))).hasMessage("host:1: closed");
        assertThat(told(closed.withCause(new IOException("")))).hasMessage("host:1: closed");
        assertThat(told(Status.UNAVAILABLE)).hasMessage("host:1: UNAVAILABLE");
    }

    @Test
    void failureInACluster_namesItsNode() {
        Metadata trailers = new Metadata();
        trailers.put(Failures.NODE, "node:2");
        assertThat(told(Status.UNAVAILABLE.asRuntimeException(trailers))).hasMessage("node:2: UNAVAILABLE");
    }

    @Test
    void deadline_isToldWithoutTheTimingsOfTheTransport() {
        assertThat(told(Status.DEADLINE_EXCEEDED.withDescription("CallOptions deadline exceeded after 0.19s")))
                .hasMessage("host:1: no answer within the deadline");
    }

    @Test
    void answerOfAWebServer_isNotBlamedOnTheUser() {
        assertThat(told(Status.UNAUTHENTICATED.withDescription("HTTP status code 401")))
                .isInstanceOf(LongboatException.InvalidRequest.class);
        assertThat(told(Status.UNAVAILABLE.withDescription("HTTP status code 503")))
                .isInstanceOf(LongboatException.Unavailable.class);
    }

    @Test
    void kind_isThatOfAnEmbeddedStore() {
        assertThat(Stream.of(
                        told(Status.INVALID_ARGUMENT),
                        told(Status.ABORTED),
                        told(Refusal.of(Code.OUT_OF_RANGE, ErrorReason.REVISION_TRIMMED, "trimmed", Map.of())),
                        told(Status.DEADLINE_EXCEEDED),
                        told(Faults.diskFull()),
                        told(Faults.denied()),
                        told(Status.CANCELLED),
                        told(Faults.storeFailed())))
                .map(LongboatException::kind)
                .containsExactly(StoreException.Kind.values());
    }

    @Test
    void kindOfAnUnknownOutcome_saysWhoHasEndedTheCall() {
        assertThat(Stream.of(Code.UNAVAILABLE, Code.CANCELLED))
                .map(code -> Failures.local(code, "ended", Effect.WRITE, true).kind())
                .containsExactly(StoreException.Kind.UNAVAILABLE, StoreException.Kind.CLOSED);
    }
}
