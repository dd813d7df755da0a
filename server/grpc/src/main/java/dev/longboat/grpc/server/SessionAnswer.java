package dev.longboat.grpc.server;

import dev.longboat.calls.Reply;
import dev.longboat.calls.SlowCalls;
import dev.longboat.proto.v1.SessionResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/// An answer that waits in a session to be sent. Immutable, except for the course of its request.
///
/// @param resultField the field of the response that belongs to the operation
/// @param bytesCounted the bytes in flight that the request and its answer count as
/// @param afterwards gives back the memory of the answer
record SessionAnswer(
        long id, int resultField, Reply reply, int bytesCounted, Runnable afterwards, SlowCalls.Course course) {
    /// No further answer joins a message that would then be longer.
    private static final int BUNDLE_BYTES_MAX = 32 << 10;

    /// Takes the answers for the next message. Only one thread at a time may take from the queue.
    static List<SessionAnswer> take(Queue<SessionAnswer> waiting, int answersMax) {
        List<SessionAnswer> taken = new ArrayList<>();
        long bytes = 0;
        for (SessionAnswer next = waiting.peek(); next != null && taken.size() < answersMax; next = waiting.peek()) {
            bytes += next.reply.bytes();
            if (bytes > BUNDLE_BYTES_MAX && !taken.isEmpty()) {
                break;
            }
            taken.add(waiting.remove());
        }
        return taken;
    }

    /// Returns the message that has some answers.
    static Reply bundle(List<SessionAnswer> answers) {
        List<Reply.Part> parts = new ArrayList<>(answers.getFirst().reply.parts());
        for (int i = 1; i < answers.size(); i++) {
            parts.add(new Reply.Nested(SessionResponse.MORE_FIELD_NUMBER, answers.get(i).reply));
        }
        return Reply.of(parts);
    }

    /// Ends the course of its request, and lists that if it was slow.
    void end(String user) {
        if (course.end()) {
            course.list(
                    SessionResponse.getDescriptor()
                            .findFieldByNumber(resultField)
                            .getName(),
                    user);
        }
    }
}
