package dev.longboat.s3.schedule;

import dev.longboat.api.BackupException;
import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.backup.internal.Image;
import dev.longboat.backup.internal.ImageFile;
import dev.longboat.engine.internal.core.StoreImages;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An image whose files another thread can give back to the store while its reader waits for a
/// bucket. It can be taken again and again. Guarded by a lock that is held while the store is read,
/// and never while a piece is sent. Lifetime: keeps the store's files from [#take] until it is
/// closed or revoked.
final class RevocableImage implements Image {
    private static final long STOP_WAIT_MILLIS = 500;

    private final StoreImages images;

    /// It is fair, so that a sender who never has to wait cannot keep out the other thread.
    private final ReentrantLock lock = new ReentrantLock(true);

    private @Nullable Image image;
    private String revocation = "";
    private volatile boolean isStopped;

    RevocableImage(StoreImages images) {
        this.images = images;
    }

    /// Makes this an image of the store as it is now, as [StoreImages#take] does.
    Image take(boolean isIncremental) {
        lock.lock();
        try {
            if (isStopped) {
                throw new BackupException("the server stops");
            }
            image = images.take(isIncremental);
            return this;
        } finally {
            lock.unlock();
        }
    }

    /// @throws BackupException when the image has been revoked
    private <T> T use(Function<Image, T> call) {
        lock.lock();
        try {
            if (image == null || isStopped) {
                throw new BackupException(isStopped ? "the server stops" : revocation);
            }
            return call.apply(image);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public UUID id() {
        return use(Image::id);
    }

    @Override
    public long revision() {
        return use(Image::revision);
    }

    @Override
    public List<ImageFile> files() {
        return use(Image::files);
    }

    @Override
    public Optional<ScrubFinding> read(ImageFile file, long offset, ByteBuffer target) {
        return use(it -> it.read(file, offset, target));
    }

    @Override
    public Optional<ScrubFinding> damageIn(ImageFile file, long from, long to) {
        return use(it -> it.damageIn(file, from, to));
    }

    @Override
    public boolean isKnownAsDamaged(ImageFile file) {
        return use(it -> it.isKnownAsDamaged(file));
    }

    /// Revokes the image if the store needs the space of its files.
    void revokeIfInTheWay() {
        lock.lock();
        try {
            if (image != null && StoreImages.isInTheWay(image)) {
                revoke("it was given up, because the store needs the space of the files that waited to be sent");
            }
        } finally {
            lock.unlock();
        }
    }

    /// Revokes the image for good. A reader that is busy with the store, perhaps waiting for a
    /// leader, is not waited for long: it fails at its next call, and closes the image itself.
    void stop() {
        isStopped = true;
        try {
            if (lock.tryLock(STOP_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                try {
                    revoke("the server stops");
                } finally {
                    lock.unlock();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        revoke("it has ended");
    }

    private void revoke(String reason) {
        lock.lock();
        try (Image _ = image) {
            revocation = reason;
            image = null;
        } finally {
            lock.unlock();
        }
    }
}
