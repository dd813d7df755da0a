package dev.longboat.engine.internal.salvage;

import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import dev.longboat.engine.SalvageLoss;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes the losses of a salvage to a text file in the new store, a line each. The file is made at
/// the first loss. Confined to one thread. Lifetime: owns the file until closed.
public final class LossFile implements Consumer<SalvageLoss>, Closeable {
    private static final int BUFFER_CHARS = 64 << 10;

    private final Disk disk;
    private final StringBuilder lines = new StringBuilder();
    private @Nullable DiskFile file;

    public LossFile(Disk disk) {
        this.disk = disk;
    }

    /// @throws UncheckedIOException when the file cannot be written
    @Override
    public void accept(SalvageLoss loss) {
        try {
            if (lines.length() >= BUFFER_CHARS) {
                var _ = flush();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        lines.append(loss).append('\n');
    }

    /// Makes the file durable, if there were losses.
    public void finish() throws IOException {
        if (!lines.isEmpty()) {
            flush().sync(SyncKind.FULL);
        }
    }

    private DiskFile flush() throws IOException {
        if (file == null) {
            file = disk.create(DataDirectory.LOSSES, WriteMode.BUFFERED);
        }
        file.writeFully(StandardCharsets.UTF_8.encode(lines.toString()), file.size());
        lines.setLength(0);
        return file;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
