package dev.longboat.labs.hostile.abusive;

import dev.longboat.api.Key;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Progress;
import dev.longboat.labs.hostile.target.Actor;
import dev.longboat.labs.hostile.target.TargetServer;
import dev.longboat.rig.RandomStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/// Uploads with the official client from a source that fails with an unchecked exception, as many
/// sources of the JDK do. Confined to one thread at a time.
public final class BrokenUploads implements Actor {
    private static final int PAUSE_MILLIS = 100;

    private final LongboatClient client;
    private final int bytes;

    /// @param bytes how many bytes the source returns before it fails
    public BrokenUploads(TargetServer server, int bytes) {
        this.client = LongboatClient.connect(server.endpoint());
        this.bytes = bytes;
    }

    @Override
    public void act() throws IOException, InterruptedException {
        try {
            var _ = client.putStream(Key.of(HostileKeys.PREFIX + "broken"), new Breaking(bytes), -1, Progress.SILENT);
        } catch (UncheckedIOException _) {
            Thread.sleep(PAUSE_MILLIS); // The upload failed as intended.
        }
    }

    @Override
    public void close() {
        client.close();
    }

    /// A source that fails at its end. Confined to one thread.
    private static final class Breaking extends InputStream {
        private final InputStream whole;

        Breaking(int bytes) {
            this.whole = new RandomStream(bytes);
        }

        @Override
        public int read() throws IOException {
            return unbroken(whole.read());
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return unbroken(whole.read(target, offset, length));
        }

        private static int unbroken(int read) {
            if (read < 0) {
                throw new UncheckedIOException(new IOException("the page is gone"));
            }
            return read;
        }
    }
}
