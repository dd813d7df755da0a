package dev.longboat.s3.schedule;

import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.FileErrors;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.StoreImages;
import dev.longboat.engine.internal.repair.FileRepair;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Repairs the damaged files of a single server from its backups, and logs the outcome. Nodes have
/// different files, and repair each other. Confined to one thread, but for [#close] and
/// [#outlook].
public final class BackupRepair implements AutoCloseable {
    /// The pause after an attempt. It doubles with each further one for the same file.
    private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    private final FileRepair files;
    private final BackupConnection place;
    private final Clock clock;
    private final String data;
    private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    /// What the backups can do about the known damage.
    public enum Outlook {
        /// A repair is due or under way.
        PENDING,

        /// The backups or the disk have failed, and the repair is tried again.
        HINDERED,

        /// No backup has good bytes of any damaged file.
        NO_COPY
    }

    /// How an attempt has ended, and the longest pause after it.
    private enum Outcome {
        REPAIRED(1),
        SOUND(60),
        FAILED(30),
        NO_COPY(600);

        private final long pauseSecondsMax;

        Outcome(long pauseSecondsMax) {
            this.pauseSecondsMax = pauseSecondsMax;
        }
    }

    private record Attempt(Outcome outcome, long endedNanos, long pauseNanos) {}

    private BackupRepair(FileRepair files, BackupConnection.Opener opener, Clock clock, String data) {
        this.files = files;
        this.place = new BackupConnection(opener, clock);
        this.clock = clock;
        this.data = data;
    }

    /// Returns the repair of a store that serves. It must be closed before the store.
    ///
    /// @param data what messages call the store's directory
    public static BackupRepair of(Store store, String data, BackupConnection.Opener opener, Clock clock) {
        return new BackupRepair(new StoreImages(store.core()).unwrap(FileRepair.class), opener, clock, data);
    }

    /// Locks a stopped store for a repair.
    ///
    /// @param met the files in which a start has met damage
    public static BackupRepair open(Disk data, List<String> met, BackupConnection.Opener opener, Clock clock)
            throws IOException {
        return new BackupRepair(FileRepair.open(data, met), opener, clock, data.toString());
    }

    /// Returns the damaged files that a store has met since it was opened.
    public static List<String> metBy(Store store) {
        return store.core().scrub().status().findings().stream()
                .filter(finding -> !FileRepair.isRemembered(finding))
                .map(ScrubFinding::file)
                .toList();
    }

    /// Says whether to wait for a repair.
    public Outlook outlook() {
        try {
            List<Outcome> outcomes = files.suspects().stream()
                    .map(file -> Optional.ofNullable(attempts.get(file))
                            .map(Attempt::outcome)
                            .orElse(Outcome.SOUND))
                    .toList();
            if (outcomes.contains(Outcome.FAILED)) {
                return Outlook.HINDERED;
            }
            return outcomes.stream().allMatch(Outcome.NO_COPY::equals) ? Outlook.NO_COPY : Outlook.PENDING;
        } catch (IOException _) {
            return Outlook.HINDERED;
        }
    }

    /// Tries the repairs that are due. This may wait for the bucket.
    ///
    /// @return the files that it has replaced
    public List<String> step() {
        List<String> repaired = new ArrayList<>();
        try (BackupConnection _ = place) {
            List<String> suspects = files.suspects();
            attempts.entrySet().removeIf(it -> !suspects.contains(it.getKey()) && isOver(it.getValue()));
            for (String file : suspects) {
                Optional<Attempt> last = Optional.ofNullable(attempts.get(file));
                if (!isClosed && last.map(this::isOver).orElse(true)) {
                    Outcome outcome = attempt(file, last.map(Attempt::outcome).orElse(Outcome.SOUND));
                    long pauseNanos = Math.clamp(
                            2 * last.map(Attempt::pauseNanos).orElse(0L),
                            PAUSE_NANOS_MIN,
                            TimeUnit.SECONDS.toNanos(outcome.pauseSecondsMax));
                    attempts.put(file, new Attempt(outcome, clock.monotonicNanos(), pauseNanos));
                    if (outcome == Outcome.REPAIRED) {
                        repaired.add(file);
                    }
                }
            }
        } catch (IOException e) {
            BackupLog.LOGGER.log(Level.DEBUG, "nothing is repaired without the manifest", e);
        }
        return repaired;
    }

    private boolean isOver(Attempt attempt) {
        return clock.monotonicNanos() - attempt.endedNanos() >= attempt.pauseNanos();
    }

    private Outcome attempt(String file, Outcome before) {
        try {
            var _ = place.renew();
            OptionalLong backup = files.repair(file, place);
            if (backup.isPresent()) {
                BackupLog.LOGGER.log(
                        Level.WARNING, file + " has been repaired from backup " + backup.getAsLong() + " in " + place);
                return Outcome.REPAIRED;
            }
            if (files.clearIfSound(file)) {
                return Outcome.SOUND;
            }
            logFailure(
                    before != Outcome.NO_COPY,
                    file + " cannot be repaired: no backup in " + place
                            + " has a good and complete copy of it. Once the server is stopped, lbserver recover saves all that is left of "
                            + data
                            + ". If lbclient backups shows an intact backup that is new enough, restore that instead");
            return Outcome.NO_COPY;
        } catch (IOException | RuntimeException e) {
            logFailure(
                    before != Outcome.FAILED,
                    file + " cannot be repaired from the backups for now: " + FileErrors.describe(e));
            return Outcome.FAILED;
        }
    }

    private void logFailure(boolean isNew, String message) {
        BackupLog.LOGGER.log(isNew && !isClosed ? Level.ERROR : Level.DEBUG, message);
    }

    /// Lets go of the store, without waiting for the bucket.
    @Override
    public void close() {
        isClosed = true;
        place.stop();
        try {
            files.close();
        } catch (IOException e) {
            BackupLog.LOGGER.log(Level.DEBUG, "an unfinished copy may stay until the next repair", e);
        }
    }
}
