package dev.longboat.cli.verbs.options;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.StatusLine;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.ScratchDisk;
import dev.longboat.cli.source.etcd.EtcdSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/// Opens a snapshot file of etcd for a verb, and tells the user. Immutable; holds nothing.
public final class SnapshotOpening {
    private static final long PROGRESS_BYTES_MIN = 64 << 20;

    private SnapshotOpening() {}

    public static EtcdSnapshot open(Call call, Path path) throws IOException {
        AtomicLong shown = new AtomicLong(Files.size(path) < PROGRESS_BYTES_MIN ? Long.MAX_VALUE : 0);
        EtcdSnapshot snapshot;
        try (StatusLine status = new StatusLine(call.here())) {
            snapshot = EtcdSnapshot.open(path, ScratchDisk.directory(call.here().env()), percent -> {
                if (shown.getAndAccumulate(percent, Math::max) < percent) {
                    status.show(Phrase.of("checking the snapshot, %d %%", percent));
                }
            });
        }
        call.say(
                "reading etcd's snapshot %s, with the revisions %d to %d",
                path, snapshot.oldestRevision(), snapshot.revision());
        if (!snapshot.hasChecksum()) {
            call.say(
                    "%s has no checksum, so damaged keys or values would go unnoticed; the files of etcdctl snapshot save have one",
                    path);
        }
        return snapshot;
    }
}
