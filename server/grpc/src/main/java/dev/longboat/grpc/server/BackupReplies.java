package dev.longboat.grpc.server;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.BackupException;
import dev.longboat.api.RevisionException;
import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.backup.HeldFile;
import dev.longboat.backup.internal.BackupPart;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.Image;
import dev.longboat.backup.internal.MarkedImage;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.proto.v1.BackupBegin;
import dev.longboat.proto.v1.BackupChunk;
import dev.longboat.proto.v1.BackupEnd;
import dev.longboat.proto.v1.BackupFileBegin;
import dev.longboat.proto.v1.BackupFileEnd;
import dev.longboat.proto.v1.BackupRequest;
import dev.longboat.proto.v1.BackupResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Makes the answer to a backup: the parts of a [BackupSource] as messages. Confined to one thread
/// at a time.
final class BackupReplies implements ReplySource {
    private final GuardedStore store;
    private final List<HeldFile> held;
    private @Nullable BackupSource source;

    BackupReplies(GuardedStore store, BackupRequest request) {
        this.store = store;
        this.held = request.getHeldList().stream()
                .map(file -> new HeldFile(file.getName(), file.getBytes(), file.getCrc32C(), file.getListed()))
                .toList();
    }

    @Override
    public Optional<Reply> next() {
        if (source == null) {
            source = new BackupSource(image(), held);
        }
        return source.next().map(BackupReplies::reply);
    }

    private Image image() {
        try {
            return MarkedImage.superseding(store.image(), held);
        } catch (BackupException e) {
            throw e.getCause() instanceof RevisionException lost ? lost : e;
        }
    }

    private static Reply reply(BackupPart part) {
        BackupResponse.Builder message = BackupResponse.newBuilder();
        return switch (part) {
            case BackupPart.Begin begin -> Reply.of(message.setBegin(begin(begin)));
            case BackupPart.FileBegin(String name, long bytes, long from) ->
                Reply.of(message.setFileBegin(BackupFileBegin.newBuilder()
                        .setName(name)
                        .setBytes(bytes)
                        .setFrom(from)));
            case BackupPart.Chunk(long offset, ByteBuffer data, int crc32c) -> {
                Reply.Part head = new Reply.Fields(
                        BackupChunk.newBuilder().setOffset(offset).setCrc32C(crc32c));
                Reply chunk = Reply.of(head, new Reply.Bytes(BackupChunk.DATA_FIELD_NUMBER, data));
                yield Reply.of(new Reply.Nested(BackupResponse.CHUNK_FIELD_NUMBER, chunk));
            }
            case BackupPart.FileEnd(int crc32c, Optional<ScrubFinding> damage) -> {
                BackupFileEnd.Builder end = BackupFileEnd.newBuilder().setCrc32C(crc32c);
                damage.map(AdminService::finding).ifPresent(end::setDamage);
                yield Reply.of(message.setFileEnd(end));
            }
            case BackupPart.End(long sentBytes) ->
                Reply.of(message.setEnd(BackupEnd.newBuilder().setSentBytes(sentBytes)));
        };
    }

    private static BackupBegin begin(BackupPart.Begin begin) {
        BackupBegin.Builder message = BackupBegin.newBuilder()
                .setStoreId(begin.store().toString().replace("-", ""))
                .setRevision(begin.revision());
        begin.files()
                .forEach(file -> message.addFilesBuilder().setName(file.name()).setBytes(file.bytes()));
        return message.build();
    }

    @Override
    public void close() {
        if (source != null) {
            source.close();
        }
    }
}
