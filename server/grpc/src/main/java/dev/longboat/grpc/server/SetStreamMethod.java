package dev.longboat.grpc.server;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.calls.ActiveCall;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.calls.Keys;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.engine.Upload;
import dev.longboat.grpc.method.Admission;
import dev.longboat.grpc.method.CallMeter;
import dev.longboat.grpc.method.Received;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.SetStreamHead;
import dev.longboat.proto.v1.WriteId;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Stores a value of any size from a stream, and keeps only a bounded part of it in memory. Safe
/// for concurrent use.
final class SetStreamMethod implements ServerCallHandler<Received<UploadPart>, Reply> {
    private final CallResources resources;

    SetStreamMethod(CallResources resources) {
        this.resources = resources;
    }

    @Override
    public ServerCall.Listener<Received<UploadPart>> startCall(
            ServerCall<Received<UploadPart>, Reply> call, Metadata headers) {
        return Admission.begin(resources, call, headers, admission -> {
            SetStreamCall listener = new SetStreamCall(call, admission);
            CallMeter.begun(call, listener);
            call.request(1);
            return listener;
        });
    }

    /// One upload. A value of at most [UploadBuffer#BYTES_MAX] is committed in one piece. A
    /// longer value is written to the journal while it arrives, and only the commit makes it
    /// visible. Parts are read one at a time, and only while few bytes are on their way to the
    /// disk; the less room the connection has, the fewer. Guarded by itself: the listener's methods
    /// run on the call's event loop, and completions on the store's threads.
    private final class SetStreamCall extends ServerCall.Listener<Received<UploadPart>> implements ActiveCall {
        private final ServerCall<Received<UploadPart>, Reply> call;
        private final Admission admission;
        private final ConnectionBudget budget;
        private final UploadBuffer uploadBuffer = new UploadBuffer();
        private @Nullable SetStreamHead head;

        /// The put that the head asks for, without its value.
        private Operation.@Nullable Put asked;

        private @Nullable Upload upload;
        private WriteId writeId = WriteId.getDefaultInstance();
        private Note note = Note.NONE;
        private long bytesTotal;
        private int bytesInFlight;

        /// The length of the last chunk.
        private int chunkBytes;

        /// Whether reading waits until some bytes have reached the disk.
        private boolean pausing;
        private boolean halfClosed;
        private boolean committing;
        private boolean finishing;
        private boolean ended;

        /// The bytes taken from the connection's budget: those of the head and of the upload
        /// itself, and those that have arrived and are not on disk.
        private long bytesHeld;

        SetStreamCall(ServerCall<Received<UploadPart>, Reply> call, Admission admission) {
            this.call = call;
            this.admission = admission;
            this.budget = CallMeter.connectionBudget(call);
        }

        @Override
        public synchronized void onMessage(Received<UploadPart> received) {
            if (ended) {
                return;
            }
            try {
                switch (received) {
                    case Received.Message<UploadPart>(UploadPart part, int _) -> take(part);
                    case Received.Unreadable<UploadPart>(Failure failure) -> fail(failure.notApplied());
                }
            } catch (RuntimeException e) {
                fail(Failures.ofWrite(e).notApplied());
            }
        }

        private void take(UploadPart part) {
            switch (part) {
                case UploadPart.Head(SetStreamHead first) -> start(first);
                case UploadPart.Chunk(byte[] bytes) -> append(bytes);
                case UploadPart.Id(WriteId id) -> writeId = id;
                case UploadPart.Nothing _ -> throw outOfOrder("a part is neither a head nor a chunk");
            }
            if (!ended) {
                askForMore();
            }
        }

        private void start(SetStreamHead first) {
            if (head != null) {
                throw outOfOrder("a second head in one stream");
            }
            Numbers.notNegative("total_bytes", first.getTotalBytes());
            note = LogOperations.note(first.getNote());
            Key key = Keys.of(first.getKey());
            asked = LeaseOperations.put(
                    admission.store(), key, NewValue.of(new byte[0]), first.getLease(), first.getTtlMs());
            LeaseOperations.requireLease(admission.store(), asked);
            hold((long) first.getSerializedSize() + key.size());
            head = first;
        }

        private void hold(long bytes) {
            if (!budget.tryTake(bytes)) {
                throw new RefusedException(budget.refusal());
            }
            bytesHeld += bytes;
        }

        private void letGo(long bytes) {
            budget.give(bytes);
            bytesHeld -= bytes;
        }

        private void append(byte[] bytes) {
            if (head == null) {
                throw outOfOrder("a chunk before the head");
            }
            if (bytes.length > Limits.UPLOAD_CHUNK_BYTES_MAX) {
                String found = "the chunk has " + bytes.length + " bytes";
                throw new RefusedException(Failure.tooLong(
                        ErrorReason.CHUNK_TOO_LARGE, found, bytes.length, Limits.UPLOAD_CHUNK_BYTES_MAX, ""));
            }
            bytesTotal += bytes.length;
            if (head.hasTotalBytes() && bytesTotal > head.getTotalBytes()) {
                throw lengthMismatch(head.getTotalBytes());
            }
            hold(bytes.length);
            if (!uploadBuffer.fits(bytes)) {
                write(uploadBuffer.take());
            }
            if (ended) {
                return;
            }
            uploadBuffer.add(bytes);
            chunkBytes = bytes.length;
            boolean mayWrite = upload != null || budget.room() >= Upload.GATHERED_BYTES_MAX;
            if (mayWrite && isShortOfRoom() && uploadBuffer.bytes() >= Upload.GATHERED_BYTES_MAX) {
                write(uploadBuffer.take());
            }
        }

        /// Whether the upload should hold no more than it does. It stays well within the room of
        /// its connection, because that shrinks when others take theirs.
        private boolean isShortOfRoom() {
            return budget.room() < bytesHeld + 2L * chunkBytes;
        }

        private void write(byte[] bytes) {
            Upload to = upload;
            if (to == null) {
                hold(Upload.GATHERED_BYTES_MAX);
                to = admission.store().upload(budget.caller());
                upload = to;
            }
            bytesInFlight += bytes.length;
            var _ = to.append(ByteBuffer.wrap(bytes)).whenComplete((_, thrown) -> written(bytes.length, thrown));
        }

        private synchronized void written(int bytes, @Nullable Throwable thrown) {
            bytesInFlight -= bytes;
            letGo(bytes);
            if (ended) {
                return;
            }
            if (thrown != null) {
                fail(Failures.ofWrite(thrown).notApplied());
            } else if (halfClosed && bytesInFlight == 0) {
                finish();
            } else if (pausing) {
                askForMore();
            }
        }

        private void askForMore() {
            pausing = bytesInFlight >= Limits.UPLOAD_IN_FLIGHT_BYTES_MAX || (bytesInFlight > 0 && isShortOfRoom());
            if (!pausing && !halfClosed) {
                CallMeter.askForMore(call, 1);
            }
        }

        @Override
        public synchronized void onHalfClose() {
            if (ended) {
                return;
            }
            try {
                if (head == null) {
                    throw outOfOrder("the stream ended without a head");
                }
                if (head.hasTotalBytes() && bytesTotal != head.getTotalBytes()) {
                    throw lengthMismatch(head.getTotalBytes());
                }
                halfClosed = true;
                if (upload == null) {
                    commit(NewValue.of(uploadBuffer.take()));
                } else {
                    if (!uploadBuffer.isEmpty()) {
                        write(uploadBuffer.take());
                    }
                    if (bytesInFlight == 0) {
                        finish();
                    }
                }
            } catch (RuntimeException e) {
                fail(Failures.ofWrite(e));
            }
        }

        private void finish() {
            Upload whole = upload;
            if (whole != null && !finishing) {
                finishing = true;
                var _ = whole.finish().whenComplete(this::finished);
            }
        }

        private synchronized void finished(@Nullable NewValue value, @Nullable Throwable thrown) {
            if (ended) {
                return;
            }
            if (value == null || thrown != null) {
                fail(Failures.ofWrite(thrown == null ? new IllegalStateException("no value") : thrown)
                        .notApplied());
                return;
            }
            commit(value);
        }

        private void commit(NewValue value) {
            Operation.Put put = asked;
            if (put == null) {
                return;
            }
            committing = true;
            Operation whole = new Operation.Put(put.key(), value, put.lease(), put.ttlMillis());
            var _ = WriteMode.COMMIT
                    .begin(admission.store(), Transaction.of(whole).noting(note), budget.caller(), writeId)
                    .whenComplete(this::committed);
        }

        private synchronized void committed(Commit commit, @Nullable Throwable thrown) {
            committing = false;
            if (ended) {
                letGo(bytesHeld - bytesInFlight);
            }
            if (thrown != null) {
                fail(Failures.ofWrite(thrown));
                return;
            }
            resources.statistics().sets().increment();
            if (ended) {
                return;
            }
            end();
            call.sendHeaders(new Metadata());
            call.sendMessage(
                    Replies.written((OperationResult.Put) commit.results().getFirst(), List.of()));
            call.close(Status.OK, new Metadata());
        }

        @Override
        public synchronized void onCancel() {
            end();
        }

        private void fail(Failure failure) {
            if (ended) {
                return;
            }
            end();
            resources.statistics().errors().increment();
            call.close(failure.status(), failure.trailers());
        }

        /// Ends the call and gives back everything that it holds (G5). Closing an upload that was
        /// not finished aborts it.
        private void end() {
            if (ended) {
                return;
            }
            ended = true;
            if (!committing) {
                letGo(bytesHeld - bytesInFlight);
            }
            Upload opened = upload;
            if (opened != null) {
                resources.readers().execute(budget, opened::close);
            }
            // The call stays in memory for as long as its status cannot leave.
            uploadBuffer.clear();
            head = null;
            asked = null;
            upload = null;
        }

        @Override
        public synchronized long position() {
            return ended ? LEAVING : halfClosed || pausing ? AT_REST : bytesTotal;
        }

        @Override
        public Optional<Failure> reasonToEnd() {
            return admission
                    .renew()
                    .or(() -> unfinished().flatMap(Upload::refusal).map(Failures::ofWrite));
        }

        private synchronized Optional<Upload> unfinished() {
            return Optional.ofNullable(halfClosed ? null : upload);
        }

        @Override
        public synchronized void cutOff(Failure why) {
            fail(committing ? why.perhapsApplied() : why.notApplied());
        }

        private RefusedException lengthMismatch(long totalBytes) {
            String message = "the stream has " + bytesTotal + " bytes, its head said " + totalBytes;
            return new RefusedException(
                    ErrorReason.LENGTH_MISMATCH, message, "bytes", bytesTotal, "total_bytes", totalBytes);
        }

        private static RefusedException outOfOrder(String what) {
            return new RefusedException(ErrorReason.STREAM_OUT_OF_ORDER, what);
        }
    }
}
