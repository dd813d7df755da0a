package dev.longboat.client;

import dev.longboat.client.internal.BackupSink;
import dev.longboat.proto.v1.AdminGrpc;
import dev.longboat.proto.v1.BackupRequest;
import dev.longboat.proto.v1.BackupResponse;
import dev.longboat.proto.v1.HeldFile;
import io.grpc.Deadline;
import io.grpc.Status.Code;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Streams a backup from the server to a sink, as fast as the sink takes it. The client never
/// resumes a backup that has begun: if it breaks off, the caller asks for a new one and names the
/// files that it already has. Confined to the caller's thread.
final class BackupDownload {
    /// The shortest time without data after which a backup is given up. The server checks a whole
    /// file against its checksums before it sends any of it, so long silences are normal.
    private static final long STANDSTILL_MS_MIN = TimeUnit.MINUTES.toMillis(10);

    private final CallDriver calls;
    private final BackupSink sink;
    private boolean begun;
    private boolean ended;

    BackupDownload(CallDriver calls, BackupSink sink) {
        this.calls = calls;
        this.sink = sink;
    }

    void receive(List<BackupSink.Held> held) throws IOException {
        BackupRequest.Builder request = BackupRequest.newBuilder();
        held.forEach(file -> request.addHeld(HeldFile.newBuilder()
                .setName(file.name())
                .setBytes(file.bytes())
                .setCrc32C(file.crc32c())
                .setListed(file.listed())));
        Deadline patience = calls.deadline();
        for (int attempt = 1; ; attempt++) {
            try {
                once(request.build());
                return;
            } catch (LongboatException failure) {
                if (begun || !calls.pauseBeforeRetry(failure, attempt, patience)) {
                    throw failure;
                }
            }
        }
    }

    private void once(BackupRequest request) throws IOException {
        StreamDriver<BackupResponse> answers = calls.stream(AdminGrpc.getBackupMethod(), request);
        try {
            for (BackupResponse part = read(answers); part != null; part = read(answers)) {
                begun = true;
                take(part);
            }
        } catch (IOException | RuntimeException e) {
            answers.abandon("given up", e);
            throw e;
        }
        if (!ended) {
            throw Failures.local(Code.UNAVAILABLE, "the backup ended before it was whole");
        }
    }

    private void take(BackupResponse part) throws IOException {
        switch (part.getPartCase()) {
            case BEGIN ->
                sink.begin(
                        part.getBegin().getStoreId(),
                        part.getBegin().getRevision(),
                        part.getBegin().getFilesList().stream()
                                .map(file -> new BackupSink.File(file.getName(), file.getBytes()))
                                .toList());
            case FILE_BEGIN ->
                sink.fileBegin(
                        part.getFileBegin().getName(),
                        part.getFileBegin().getBytes(),
                        part.getFileBegin().getFrom());
            case CHUNK ->
                sink.chunk(
                        part.getChunk().getOffset(),
                        part.getChunk().getData().asReadOnlyByteBuffer(),
                        part.getChunk().getCrc32C());
            case FILE_END ->
                sink.fileEnd(
                        part.getFileEnd().getCrc32C(),
                        part.getFileEnd().hasDamage()
                                ? Optional.of(
                                        WireDecoder.finding(part.getFileEnd().getDamage()))
                                : Optional.empty());
            case END -> {
                ended = true;
                sink.end(part.getEnd().getSentBytes());
            }
            case PART_NOT_SET -> throw WireDecoder.notUnderstood("a part of a backup");
        }
    }

    private @Nullable BackupResponse read(StreamDriver<BackupResponse> answers) {
        long standstillMs = Math.max(calls.idleMs(), STANDSTILL_MS_MIN);
        return answers.read(calls, standstillMs, "the backup", "taking a backup");
    }
}
