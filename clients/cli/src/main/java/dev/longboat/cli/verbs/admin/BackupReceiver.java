package dev.longboat.cli.verbs.admin;

import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.backup.HeldFile;
import dev.longboat.backup.internal.BackupPart;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.run.Call;
import dev.longboat.client.Progress;
import dev.longboat.client.internal.BackupSink;
import dev.longboat.client.internal.ScrubReport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// Writes the files that a server sends into a backup directory or a repository. Confined to the
/// main thread.
final class BackupReceiver implements BackupSink {
    private final Destination destination;
    private final Progress progress;
    private final List<ScrubReport.Finding> damaged = new ArrayList<>();
    private long bytesTotal;
    private long bytesDone;
    private long sentBytes;

    /// Takes the parts of a backup.
    interface Destination {
        void accept(BackupPart part) throws IOException;
    }

    private BackupReceiver(Destination destination, Progress progress) {
        this.destination = destination;
        this.progress = progress;
    }

    /// Fetches a backup from the server.
    ///
    /// @param held the files, or parts of files, that the server need not send
    static BackupReceiver receive(Call call, List<HeldFile> held, Destination destination) throws IOException {
        List<Held> files = held.stream()
                .map(file -> new Held(file.name(), file.bytes(), file.crc32c(), file.listed()))
                .toList();
        return call.withProgress(progress -> {
            BackupReceiver receiver = new BackupReceiver(destination, progress);
            call.client().backup(files, receiver);
            return receiver;
        });
    }

    /// Describes what is damaged in a file of the backup.
    Phrase damageIn(String file) {
        return damaged.stream()
                .filter(found -> found.file().equals(file))
                .findFirst()
                .map(found -> Phrase.of(
                        "%s from byte %d: %s; keys: %s", found.file(), found.offset(), found.problem(), found.keys()))
                .orElseGet(() -> damageOfTheStoreIn(file));
    }

    /// Describes damage of which only the catalogue of a backup tells.
    static Phrase damageOfTheStoreIn(String file) {
        return Phrase.of("%s: it was damaged in the store when it was backed up", file);
    }

    /// Returns the number of bytes that the server sent.
    long sentBytes() {
        return sentBytes;
    }

    @Override
    public void begin(String storeId, long revision, List<File> files) throws IOException {
        UUID store = new UUID(Long.parseUnsignedLong(storeId, 0, 16, 16), Long.parseUnsignedLong(storeId, 16, 32, 16));
        bytesTotal = files.stream().mapToLong(File::bytes).sum();
        List<BackupPart.Listed> listed = files.stream()
                .map(file -> new BackupPart.Listed(file.name(), file.bytes()))
                .toList();
        destination.accept(new BackupPart.Begin(store, revision, listed));
    }

    @Override
    public void fileBegin(String name, long bytes, long from) throws IOException {
        destination.accept(new BackupPart.FileBegin(name, bytes, from));
        moved(from);
    }

    @Override
    public void chunk(long offset, ByteBuffer data, int crc32c) throws IOException {
        int length = data.remaining();
        destination.accept(new BackupPart.Chunk(offset, data, crc32c));
        moved(length);
    }

    private void moved(long bytes) {
        bytesDone += bytes;
        progress.moved(bytesDone, bytesTotal);
    }

    @Override
    public void fileEnd(int crc32c, Optional<ScrubReport.Finding> damage) throws IOException {
        damage.ifPresent(damaged::add);
        Optional<ScrubFinding> finding = damage.map(it -> new ScrubFinding(
                it.file(), it.offset(), it.problem(), it.keys(), it.found().toEpochMilli()));
        destination.accept(new BackupPart.FileEnd(crc32c, finding));
    }

    @Override
    public void end(long bytes) throws IOException {
        sentBytes = bytes;
        destination.accept(new BackupPart.End(bytes));
    }
}
