package dev.longboat.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.calls.Reply;
import dev.longboat.calls.StreamControl;
import dev.longboat.grpc.method.CallMeter;
import dev.longboat.grpc.method.Received;
import dev.longboat.grpc.method.UnaryMethod;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that the answers to a connection with many open calls are sent in its turns.
final class CrowdedConnectionTest implements StreamControl {
    private final OpenService service;
    private final RecordedCall<Object> call;
    private final List<CallMeter> open = new ArrayList<>();
    private final List<Runnable> turns = new ArrayList<>();

    CrowdedConnectionTest(@TempDir Path directory) {
        service = OpenService.withBudget(directory.resolve("store"), 40 << 20);
        call = new RecordedCall<>(service.resources.budget().open(), this);
        for (int i = 0; i < 100; i++) {
            begin(Reply.of());
        }
    }

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void shortAnswer_waitsForATurn() {
        ask(Reply.of());
        assertThat(call.events).isEmpty();

        turns.forEach(Runnable::run);
        assertThat(call.events).containsExactly("sending", "sent", "OK");
    }

    @Test
    void answerThatReadsTheStore_isNotLeftToTheEventLoop() {
        ask(Reply.of(new Reply.Nested(1, Reply.of(new Reply.Generated(0, _ -> {})))));
        assertThat(call.events).containsExactly("sending", "sent", "OK");
    }

    @Test
    void answer_leavesAtOnce_whenTheOtherCallsHaveEnded() {
        open.forEach(meter -> meter.streamClosed(Status.CANCELLED));

        ask(Reply.of());
        assertThat(call.events).containsExactly("sending", "sent", "OK");
    }

    private void ask(Reply reply) {
        ServerCall.Listener<Received<Object>> listener = begin(reply);
        listener.onMessage(new Received.Message<>(new Object(), 0));
        listener.onHalfClose();
    }

    private ServerCall.Listener<Received<Object>> begin(Reply reply) {
        open.add(new CallMeter());
        open.getLast().begin(call.getAttributes());
        return new UnaryMethod<>(service.resources, (_, responder) -> responder.answer(reply))
                .startCall(call, new Metadata());
    }

    @Override
    public int beginning() {
        return 1;
    }

    @Override
    public void admit(int stream) {}

    @Override
    public void tellBytesLeft(int stream, LongConsumer told) {}

    @Override
    public void drop(int stream) {}

    @Override
    public void slowDown() {}

    @Override
    public void inTurn(Runnable work) {
        turns.add(work);
    }
}
