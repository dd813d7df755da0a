package dev.longboat.client;

import com.google.protobuf.ByteString;
import dev.longboat.api.Freshness;
import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.View;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.GetStreamResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import io.grpc.Deadline;
import io.grpc.Status.Code;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ref.Reference;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Streams one value from the server, chunk by chunk, as fast as it is read. If the connection
/// breaks, it asks for the same version again and skips the bytes that it has passed on. If the
/// version was removed meanwhile, the download fails. Confined to one thread at a time.
final class ValueDownload extends InputStream {
    private final CallDriver calls;
    private final Key key;

    /// From the first answer on, the view is fixed to the revision of that answer.
    private View view;

    /// The only version that will do; null while it is whichever the view sees.
    private @Nullable KeyVersion version;

    private @Nullable StreamDriver<GetStreamResponse> answers;

    /// The bytes of the value that the present stream has brought.
    private long received;

    /// The bytes of the value up to the end of `unread`.
    private long taken;

    private ByteString unread = ByteString.EMPTY;
    private boolean hasEnded;
    private boolean isClosed;
    private boolean isLent;

    /// Reads whichever version a view sees.
    ValueDownload(CallDriver calls, Key key, View view) {
        this.calls = calls;
        this.key = key;
        this.view = view;
    }

    /// Reads this version, or fails.
    ValueDownload(CallDriver calls, KeyVersion version) {
        this(calls.reading(Freshness.NEWEST), version.key(), View.at(version.revision()));
        this.version = version;
    }

    /// Returns this download for a caller who may forget to close it.
    ValueDownload lent() {
        isLent = true;
        return this;
    }

    /// Returns this download without the bytes before an offset.
    ValueDownload from(long offset) {
        taken = offset;
        return this;
    }

    /// Writes the value to a sink. Returns empty if there is none.
    Optional<KeyVersion> writeTo(OutputStream sink, Progress progress) throws IOException {
        while (hasUnread()) {
            unread.writeTo(sink);
            unread = ByteString.EMPTY;
            progress.moved(taken, Objects.requireNonNull(version).valueBytes());
        }
        return Optional.ofNullable(version);
    }

    /// Fills an array with the next bytes, of which there must be enough, and returns it.
    byte[] fill(byte[] target) {
        int filled = 0;
        while (filled < target.length && hasUnread()) {
            filled += read(target, filled, target.length - filled);
        }
        return target;
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, target.length);
        if (length > 0 && !hasUnread()) {
            return -1;
        }
        int count = Math.min(length, unread.size());
        unread.substring(0, count).copyTo(target, offset);
        unread = unread.substring(count);
        return count;
    }

    /// Waits until there are unread bytes, and returns false at the end of the value.
    private boolean hasUnread() {
        if (isClosed) {
            throw Failures.local(Code.CANCELLED, "the stream of the value is closed");
        }
        if (!unread.isEmpty()) {
            return true;
        }
        Delivery.refuseToWait();
        Deadline patience = calls.deadline();
        int attempt = 1;
        long before = taken;
        // The last bytes wait for the end of the stream, so that a reader of all leaves none open.
        while (!hasEnded
                && (unread.isEmpty() || taken == Objects.requireNonNull(version).valueBytes())) {
            try {
                advance();
            } catch (LongboatException failure) {
                abandon();
                if (taken > before || (attempt == 1 && taken > 0)) {
                    attempt = 1;
                    before = taken;
                    patience = calls.deadline();
                }
                if (!movesToHorizon(failure) && !calls.pauseBeforeRetry(failure, attempt++, patience)) {
                    throw failure;
                }
            }
        }
        return !unread.isEmpty();
    }

    /// A version that is older than the oldest readable revision may still be seen at that one.
    private boolean movesToHorizon(LongboatException failure) {
        String oldest = failure.details().getOrDefault("oldest", "");
        boolean moves = version != null
                && failure.reason().equals(ErrorReason.REVISION_TRIMMED.name())
                && oldest.matches("\\d{1,18}")
                && Long.parseLong(oldest) > view.revision();
        if (moves) {
            view = view.withRevision(Long.parseLong(oldest));
        }
        return moves;
    }

    private void advance() {
        StreamDriver<GetStreamResponse> stream = answers;
        if (stream == null) {
            begin();
            return;
        }
        long total = Objects.requireNonNull(version).valueBytes();
        GetStreamResponse part = next(stream);
        ByteString chunk = part == null ? ByteString.EMPTY : part.getChunk();
        if (received + chunk.size() > total) {
            throw WireDecoder.notUnderstood("more of a value than there is");
        } else if (part == null && received < total) {
            throw Failures.local(Code.UNAVAILABLE, "the value ended after " + received + " of " + total + " bytes");
        }
        ByteString news = chunk.substring(Math.clamp(taken - received, 0, chunk.size()));
        unread = unread.concat(news);
        received += chunk.size();
        taken += news.size();
        hasEnded = part == null;
    }

    private void begin() {
        StreamDriver<GetStreamResponse> stream =
                calls.stream(LongboatGrpc.getGetStreamMethod(), WireEncoder.get(key, view, false));
        answers = isLent ? ForgottenCursors.tie(this, stream) : stream;
        received = 0;
        GetStreamResponse first = next(stream);
        if (first == null || !first.hasHead()) {
            throw WireDecoder.notUnderstood("a value without a head");
        }
        KeyVersion found = first.getHead().hasVersion()
                ? WireDecoder.version(first.getHead().getVersion())
                : null;
        if (version != null && (found == null || found.revision() != version.revision())) {
            throw Failures.invalid(
                    ErrorReason.VERSION_FORGOTTEN,
                    "the version of " + key + " at revision " + version.revision() + " was removed, after " + taken
                            + " bytes of its value were read");
        }
        if (version == null) {
            version = found;
            view = view.withRevision(first.getHead().getRevision());
        }
        if (found == null) {
            hasEnded = true;
            stream.finish();
        }
    }

    private @Nullable GetStreamResponse next(StreamDriver<GetStreamResponse> stream) {
        try {
            return stream.read(calls, calls.idleMs(), "the value", "reading a value");
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    private void abandon() {
        if (answers != null) {
            ForgottenCursors.untie(answers);
            answers.abandon("given up", null);
            answers = null;
        }
    }

    @Override
    public void close() {
        isClosed = true;
        abandon();
    }
}
