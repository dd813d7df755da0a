package dev.longboat.engine.internal.repair;

import dev.longboat.api.StoreClosedException;
import dev.longboat.backup.internal.Image;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The open images of a replica. Their files stay open after the replica is closed, and Windows
/// does not move a directory with an open file. So they are revoked when a snapshot replaces the
/// store. Safe for concurrent use.
public final class OpenImages {
    private final Set<Image> images = ConcurrentHashMap.newKeySet();
    private volatile boolean isRevoked;

    /// Adds an image, which must let any thread close it.
    public void add(Image image) {
        images.add(image);
    }

    public void remove(Image image) {
        images.remove(image);
    }

    /// Closes the images, and makes their later reads fail. This waits for reads that are under
    /// way.
    public void revoke() {
        isRevoked = true;
        images.forEach(Image::close);
    }

    public void checkNotRevoked() {
        if (isRevoked) {
            throw new StoreClosedException("the store is closed, because a snapshot has replaced it");
        }
    }
}
