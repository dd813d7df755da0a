package dev.longboat.peers;

import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.Question;
import io.netty.channel.Channel;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// The end of a [PeerConnection] that this node has dialled. Messages and questions leave here, and
/// answers come back. Safe for concurrent use.
final class OutboundConnection implements PeerConnection.End, AutoCloseable {
    private static final Set<Frame.Kind> WELCOME = EnumSet.of(Frame.Kind.HEARTBEAT, Frame.Kind.ANSWER);

    private final PeerConnection connection;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, CompletableFuture<Answer>> awaited = new ConcurrentHashMap<>();

    OutboundConnection(Channel channel) {
        this.connection = new PeerConnection(channel, this);
        var _ = connection.ended().thenRun(() -> awaited.values().forEach(this::giveUp));
    }

    PeerConnection connection() {
        return connection;
    }

    /// Sends a message, or drops it.
    void send(byte[] message) {
        connection.send(new Frame(Frame.Kind.MESSAGE, message));
    }

    /// Asks a question, and waits for its answer.
    ///
    /// @throws IOException when the connection ends before
    Answer ask(Question.Builder question) throws IOException {
        long number = numbers.incrementAndGet();
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        awaited.put(number, answer);
        connection.send(new Frame(
                Frame.Kind.QUESTION, question.setNumber(number).build().toByteArray()));
        if (connection.ended().isDone()) {
            giveUp(answer);
        }
        Answer given = answer.join();
        awaited.remove(number);
        if (given.getNumber() != number) {
            throw new IOException(connection.ended().join());
        }
        return given;
    }

    /// Like [#ask], but empty when the connection ends before the answer.
    Optional<Answer> tryAsk(Question.Builder question) {
        try {
            return Optional.of(ask(question));
        } catch (IOException _) {
            return Optional.empty(); // Its dialer connects again.
        }
    }

    private void giveUp(CompletableFuture<Answer> answer) {
        answer.complete(Answer.getDefaultInstance());
    }

    @Override
    public Set<Frame.Kind> acceptedKinds() {
        return WELCOME;
    }

    @Override
    public void take(Frame frame) throws IOException {
        Answer answer = Answer.parseFrom(frame.body());
        CompletableFuture<Answer> waiting = awaited.get(answer.getNumber());
        if (waiting != null) {
            waiting.complete(answer);
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
