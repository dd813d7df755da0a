package dev.longboat.client;

import com.google.protobuf.ByteString;
import dev.longboat.proto.v1.GetStreamResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import io.grpc.Deadline;
import io.grpc.Status.Code;
import io.grpc.StatusException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Streams one value from the server to a sink, chunk by chunk, as fast as the sink takes it. If
/// the connection breaks, it asks for the same revision again and skips the bytes that the sink
/// already has. If the version was removed meanwhile, the download fails. Confined to the caller's
/// thread.
final class ValueDownload {
    private final CallDriver calls;
    private final Key key;
    private final OutputStream sink;
    private final Progress progress;

    /// The view that the caller asked for. From the first answer on, it is fixed to the revision of
    /// that answer.
    private View view;

    /// The version of which the sink has a part. Null before the first answer.
    private @Nullable KeyVersion version;

    /// The bytes of the value that the sink has.
    private long written;

    ValueDownload(CallDriver calls, Key key, View view, OutputStream sink, Progress progress) {
        this.calls = calls;
        this.key = key;
        this.view = view;
        this.sink = sink;
        this.progress = progress;
    }

    /// Writes the value to the sink. Returns empty if there is none.
    Optional<KeyVersion> receive() throws IOException {
        Deadline patience = calls.deadline();
        for (int attempt = 1; ; attempt++) {
            long before = written;
            try {
                return once();
            } catch (LongboatException failure) {
                if (written > before) {
                    attempt = 1;
                    patience = calls.deadline();
                }
                if (!calls.pauseBeforeRetry(failure, attempt, patience)) {
                    throw failure;
                }
            }
        }
    }

    private Optional<KeyVersion> once() throws IOException {
        StreamDriver<GetStreamResponse> answers =
                calls.stream(LongboatGrpc.getGetStreamMethod(), WireEncoder.get(key, view, false));
        try {
            GetStreamResponse head = read(answers);
            if (head == null || !head.hasHead()) {
                throw WireDecoder.notUnderstood("a value without a head");
            }
            Optional<KeyVersion> told = head.getHead().hasVersion()
                    ? Optional.of(WireDecoder.version(head.getHead().getVersion()))
                    : Optional.empty();
            requireSameAsBefore(told);
            if (told.isEmpty()) {
                answers.finish();
                return told;
            }
            KeyVersion found = told.get();
            version = found;
            view = view.atRevision(head.getHead().getRevision());
            copyChunks(answers, found);
            return Optional.of(found);
        } catch (IOException | RuntimeException e) {
            answers.abandon("given up", e);
            throw e;
        }
    }

    /// Fails if the sink already has the beginning of another version, because the rest of this one
    /// would not fit.
    private void requireSameAsBefore(Optional<KeyVersion> found) {
        if (written > 0 && !found.equals(Optional.ofNullable(version))) {
            throw Failures.local(
                    Code.ABORTED,
                    "the version was removed while it was read, after " + written + " bytes of its value",
                    Effect.READ,
                    true);
        }
    }

    private void copyChunks(StreamDriver<GetStreamResponse> answers, KeyVersion found) throws IOException {
        long received = 0;
        for (GetStreamResponse part = read(answers); part != null; part = read(answers)) {
            ByteString chunk = part.getChunk();
            long known = Math.clamp(written - received, 0, chunk.size());
            received += chunk.size();
            if (received > found.valueBytes()) {
                throw WireDecoder.notUnderstood("more of a value than there is");
            }
            chunk.substring((int) known).writeTo(sink);
            written += chunk.size() - known;
            progress.moved(written, found.valueBytes());
        }
        if (received != found.valueBytes()) {
            throw Failures.local(
                    Code.UNAVAILABLE,
                    "the value ended after " + received + " of " + found.valueBytes() + " bytes",
                    Effect.READ,
                    true);
        }
    }

    private @Nullable GetStreamResponse read(StreamDriver<GetStreamResponse> answers) {
        try {
            return answers.read(calls.idleMs());
        } catch (StatusException e) {
            throw calls.failure(e, Effect.READ, true);
        } catch (TimeoutException e) {
            throw Failures.local(
                    Code.DEADLINE_EXCEEDED, "the value stood still for " + calls.idleMs() + " ms", Effect.READ, true);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failures.local(Code.CANCELLED, "interrupted while reading a value", Effect.READ, true);
        }
    }
}
