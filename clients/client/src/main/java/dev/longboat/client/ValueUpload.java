package dev.longboat.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Note;
import dev.longboat.api.OperationResult;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.proto.v1.SetStreamHead;
import dev.longboat.proto.v1.SetStreamRequest;
import io.grpc.Deadline;
import io.grpc.Status.Code;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Streams one value from a source to the server, chunk by chunk, as fast as the server takes it.
/// The server stores nothing before the half-close, so after any earlier failure it is certain that
/// nothing was stored. Confined to the caller's thread.
final class ValueUpload {
    private static final int CHUNK_BYTES = 256 * 1024;

    private final CallDriver calls;
    private final Progress progress;
    private final WriteAttempt attempt;
    private final SendTracer tracer = new SendTracer();
    private final BlockingClientCall<SetStreamRequest, SetResponse> call;
    private boolean hasRead;
    private boolean committing;

    ValueUpload(CallDriver calls, Progress progress) {
        Delivery.refuseToWait();
        this.calls = calls;
        this.progress = progress;
        this.attempt = new WriteAttempt(calls);
        this.call = ClientCalls.blockingClientStreamingCall(
                calls.channel(), LongboatGrpc.getSetStreamMethod(), CallDriver.streamOptions(tracer));
    }

    /// Stores a value, with further attempts for as long as the source has not been touched.
    static KeyVersion store(
            CallDriver calls, Key key, Lifetime lifetime, InputStream source, long bytesTotal, Progress progress)
            throws IOException {
        Deadline patience = calls.deadline();
        for (int attempt = 1; ; attempt++) {
            ValueUpload upload = new ValueUpload(calls, progress);
            try {
                return upload.send(key, lifetime, source, bytesTotal).written();
            } catch (LongboatException failure) {
                if (upload.hasRead || !calls.pauseBeforeRetry(failure, attempt, patience)) {
                    throw failure;
                }
            }
        }
    }

    /// Sends everything that `source` returns. If this fails, the call is cancelled, because an
    /// open call would occupy memory on the server.
    ///
    /// @param bytesTotal the length of the source, or -1 if it is not known
    OperationResult.Put send(Key key, Lifetime lifetime, InputStream source, long bytesTotal) throws IOException {
        boolean answered = false;
        try {
            Note note = calls.transactor().changes().chain().note();
            if (write(head(key, lifetime, bytesTotal, note))) {
                hasRead = true;
                sendChunks(source, bytesTotal);
                Optional<SetStreamRequest> id = attempt.lastPart(key);
                if (id.isPresent()) {
                    boolean unused = write(id.get()); // If the call has ended, its answer says why.
                }
            }
            committing = true;
            call.halfClose();
            SetResponse answer = answer();
            answered = true;
            return WireDecoder.set(answer);
        } catch (StatusException e) {
            LongboatException failure = calls.failure(e, Effect.WRITE, committing && tracer.sent());
            if (!attempt.failed(failure)) {
                throw failure;
            }
            return WireDecoder.set(
                    CallDriver.await(attempt.<SetResponse>resolve(failure, calls.deadline()), Effect.WRITE));
        } catch (TimeoutException e) {
            throw Failures.local(
                    Code.DEADLINE_EXCEEDED,
                    "the server took nothing for " + calls.idleMs() + " ms",
                    Effect.WRITE,
                    committing);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failures.local(Code.CANCELLED, "interrupted while sending a value", Effect.WRITE, committing);
        } finally {
            if (!answered) {
                new StreamDriver<>(call).abandon("given up", null);
            }
        }
    }

    private void sendChunks(InputStream source, long bytesTotal)
            throws IOException, StatusException, TimeoutException, InterruptedException {
        long done = 0;
        for (byte[] chunk = source.readNBytes(CHUNK_BYTES); chunk.length > 0; chunk = source.readNBytes(CHUNK_BYTES)) {
            ByteString bytes = UnsafeByteOperations.unsafeWrap(chunk);
            if (!write(SetStreamRequest.newBuilder().setChunk(bytes).build())) {
                return; // The server has ended the call. Its answer says why.
            }
            done += chunk.length;
            progress.moved(done, bytesTotal);
        }
        if (bytesTotal >= 0 && done != bytesTotal) {
            throw new IOException("the source gave " + done + " bytes of " + bytesTotal);
        }
    }

    private boolean write(SetStreamRequest part) throws StatusException, TimeoutException, InterruptedException {
        return call.write(part, calls.idleMs(), TimeUnit.MILLISECONDS);
    }

    private SetResponse answer() throws StatusException, TimeoutException, InterruptedException {
        SetResponse answer = call.read(calls.idleMs(), TimeUnit.MILLISECONDS);
        if (answer == null) {
            throw Failures.local(Code.INTERNAL, "the server ended the call without an answer", Effect.WRITE, true);
        }
        return answer;
    }

    static SetStreamRequest head(Key key, Lifetime lifetime, long bytesTotal, Note note) {
        SetStreamHead.Builder head = SetStreamHead.newBuilder()
                .setKey(WireEncoder.key(key))
                .setLease(lifetime.lease())
                .setTtlMs(lifetime.ttlMs());
        WireEncoder.note(note, head::setNote);
        if (bytesTotal >= 0) {
            head.setTotalBytes(bytesTotal);
        }
        return SetStreamRequest.newBuilder().setHead(head).build();
    }
}
