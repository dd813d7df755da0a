package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.longboat.proto.v1.AdminGrpc;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.testkit.HangTimeout;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// A server without a store, which gives each call the next answer of a script, however wrong that
/// is, and refuses the call if there is none. Messages are in the text format of protobuf. Safe for
/// concurrent use.
final class ScriptedServer implements AutoCloseable {
    /// What the server sends when the request is whole. Without an end, the call stays open.
    private record Answer(List<String> messages, Optional<Status> end) {}

    private static final Answer REFUSAL = new Answer(List.of(), Optional.of(Status.INVALID_ARGUMENT));
    private static final Metadata.Key<String> FRESHNESS =
            Metadata.Key.of("longboat-freshness", Metadata.ASCII_STRING_MARSHALLER);

    private final Queue<Answer> script = new ConcurrentLinkedQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<LongboatClient> clients = new CopyOnWriteArrayList<>();
    private final Semaphore hanging = new Semaphore(0);
    private final Semaphore givenUp = new Semaphore(0);
    private final Server server;
    private volatile String freshness = "";
    private volatile Duration timeGiven = Duration.ZERO;

    ScriptedServer() {
        try {
            server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .directExecutor()
                    .addService(service(LongboatGrpc.getServiceDescriptor()))
                    .addService(service(AdminGrpc.getServiceDescriptor()))
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String endpoint() {
        return "127.0.0.1:" + server.getPort();
    }

    /// Returns a client, which is closed with the server.
    LongboatClient connect(ClientOptions options) {
        LongboatClient client = LongboatClient.connect(endpoint(), options);
        clients.add(client);
        return client;
    }

    /// Adds a call to the script that gets these messages and succeeds.
    void answer(String... messages) {
        script.add(new Answer(List.of(messages), Optional.of(Status.OK)));
    }

    /// Adds a call to the script that gets these messages and loses its connection.
    void breakAfter(String... messages) {
        script.add(new Answer(List.of(messages), Optional.of(Faults.lost().getStatus())));
    }

    /// Adds a call to the script that gets these messages and stays open.
    void hangAfter(String... messages) {
        script.add(new Answer(List.of(messages), Optional.empty()));
    }

    /// Returns the messages that have come so far, with single quotes around texts.
    List<String> requests() {
        return List.copyOf(requests);
    }

    /// Returns how fresh the last call wanted its answer, or an empty text.
    String freshness() {
        return freshness;
    }

    /// Returns how long the last call was allowed to take, or zero if it had no deadline.
    Duration timeGiven() {
        return timeGiven;
    }

    /// Waits until a call that stays open has begun.
    void awaitHanging() throws InterruptedException {
        assertThat(hanging.tryAcquire(HangTimeout.SECONDS, TimeUnit.SECONDS))
                .as("the call has begun")
                .isTrue();
    }

    /// Waits until a client has ended a call that stayed open.
    void awaitGivenUp() throws InterruptedException {
        assertThat(givenUp.tryAcquire(HangTimeout.SECONDS, TimeUnit.SECONDS))
                .as("the call has ended")
                .isTrue();
    }

    /// Every method is served as a stream, so that gRPC lets it have any number of answers.
    private ServerServiceDefinition service(ServiceDescriptor descriptor) {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor.getName());
        for (MethodDescriptor<?, ?> method : descriptor.getMethods()) {
            service.addMethod(
                    method.toBuilder()
                            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                            .build(),
                    this::begin);
        }
        return service.build();
    }

    private <Q, R> ServerCall.Listener<Q> begin(ServerCall<Q, R> call, Metadata headers) {
        freshness = Objects.requireNonNullElse(headers.get(FRESHNESS), "");
        Deadline deadline = Context.current().getDeadline();
        timeGiven = Duration.ofSeconds(deadline == null ? 0 : deadline.timeRemaining(TimeUnit.SECONDS));
        Answer answer = Objects.requireNonNullElse(script.poll(), REFUSAL);
        if (answer.end().isEmpty()) {
            hanging.release();
        }
        call.request(Integer.MAX_VALUE);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(Q request) {
                String text = TextFormat.printer().emittingSingleLine(true).printToString((Message) request);
                requests.add(text.strip().replace('"', '\''));
            }

            @Override
            public void onHalfClose() {
                call.sendHeaders(new Metadata());
                answer.messages().forEach(text -> call.sendMessage(parse(call.getMethodDescriptor(), text)));
                answer.end().ifPresent(status -> call.close(status, new Metadata()));
            }

            @Override
            public void onCancel() {
                if (answer.end().isEmpty()) {
                    givenUp.release();
                }
            }
        };
    }

    private static <R> R parse(MethodDescriptor<?, R> method, String text) {
        Message.Builder message = ((Message) method.parseResponse(InputStream.nullInputStream())).toBuilder();
        try {
            TextFormat.merge(text, message);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(text, e);
        }
        return method.parseResponse(message.build().toByteString().newInput());
    }

    @Override
    public void close() {
        clients.forEach(LongboatClient::close);
        server.shutdownNow();
    }
}
