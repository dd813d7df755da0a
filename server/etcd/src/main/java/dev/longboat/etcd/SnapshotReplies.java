package dev.longboat.etcd;

import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.access.GuardedStore;
import dev.longboat.backup.internal.ArchiveSource;
import dev.longboat.calls.Reply;
import dev.longboat.disk.Clock;
import dev.longboat.etcdproto.SnapshotResponse;
import dev.longboat.grpc.method.ReplySource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Makes the answer to `Snapshot`: a backup in one file, which `lbclient restore` reads. Confined
/// to one thread at a time.
final class SnapshotReplies implements ReplySource {
    private final GuardedStore store;
    private @Nullable ArchiveSource source;

    SnapshotReplies(GuardedStore store) {
        this.store = store;
    }

    @Override
    public Optional<Reply> next() {
        if (source == null) {
            source = new ArchiveSource(store.image(), Clock.system());
        }
        ArchiveSource archive = source;
        return archive.next()
                .map(blob -> Reply.of(SnapshotResponse.newBuilder()
                        .setRemainingBytes(archive.bytesLeft())
                        .setBlob(UnsafeByteOperations.unsafeWrap(blob))));
    }

    @Override
    public void close() {
        if (source != null) {
            source.close();
        }
    }
}
