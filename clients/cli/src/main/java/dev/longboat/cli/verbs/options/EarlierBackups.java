package dev.longboat.cli.verbs.options;

import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.View;
import dev.longboat.backup.internal.IndexHeader;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.StoreBackup;
import dev.longboat.disk.FileErrors;
import dev.longboat.s3.BackupReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Leads from a backup that lacks some keys to an earlier one that has them. It downloads no other
/// backup: the open one knows when keys were deleted, and from which revision on it has all their
/// versions. Confined to the main thread.
final class EarlierBackups {
    private final Call call;
    private final BackupReader reader;
    private final StoreBackup backup;
    private final List<KeyRange> keys;
    private final String listCommand;
    private boolean hasSuggested;

    /// @param listCommand lists the backups of this place
    EarlierBackups(Call call, BackupReader reader, StoreBackup backup, List<KeyRange> keys, String listCommand) {
        this.call = call;
        this.reader = reader;
        this.backup = backup;
        this.keys = keys;
        this.listCommand = listCommand;
    }

    /// Whether one of the ranges has no key in a view.
    boolean lacksKeys(View view) {
        try {
            return !keys.stream().allMatch(range -> backup.has(range, view));
        } catch (StoreException _) {
            return false; // The verb has not needed that part of the backup.
        }
    }

    /// Names an earlier backup, once. A failure to do so does not fail the verb.
    ///
    /// @param isMissed whether the user has come away without something. If not, only a removal of
    ///     versions is worth a word
    void suggest(boolean isMissed) {
        if (hasSuggested) {
            return;
        }
        hasSuggested = true;
        try {
            List<IndexHeader> earlier = reader.earlier().stream()
                    .filter(other -> isMissed || other.revision() >= backup.oldestRevision())
                    .toList();
            if (!earlier.isEmpty()) {
                suggestAmong(earlier, isMissed);
            }
        } catch (IOException | StoreException e) {
            call.say("cannot tell whether an earlier backup has more: %s", FileErrors.describe(e));
        }
    }

    private void suggestAmong(List<IndexHeader> earlier, boolean isMissed) {
        List<KeyRange> empty =
                keys.stream().filter(range -> !backup.has(range, View.NEWEST)).toList();
        int whole = firstWhole(earlier, empty.isEmpty() ? keys : empty);
        Optional<IndexHeader> having = empty.stream()
                .filter(_ -> isMissed)
                .flatMap(range -> lastHaving(earlier.subList(whole, earlier.size()), range).stream())
                .findFirst();
        if (having.isPresent()) {
            call.say("an earlier backup has what was deleted since: %s", reader.offer(having.get()));
        } else if (whole > 0) {
            // What lived only between two backups is in the history of the later one.
            long before = earlier.get(whole - 1).revision();
            if (isMissed && whole < earlier.size() && empty.stream().anyMatch(range -> isForgotten(range, before))) {
                call.say(
                        "an earlier backup may have the forgotten versions, which lbclient history lists: %s",
                        reader.offer(earlier.get(whole)));
            }
            call.say(
                    "an earlier backup may have what was purged or forgotten since: %s",
                    reader.offer(earlier.get(whole - 1)));
        } else if (isMissed) {
            call.say("earlier backups: %d; --backup takes each name that this lists: %s", earlier.size(), listCommand);
        }
    }

    private boolean isForgotten(KeyRange range, long revision) {
        return revision < backup.oldestRevision()
                || !backup.forgottenAt(range, revision).isEmpty();
    }

    /// Returns the index of the first backup at whose revision the open one knows all the keys.
    private int firstWhole(List<IndexHeader> earlier, List<KeyRange> ranges) {
        int low = 0;
        int high = earlier.size();
        // Each look scans the ranges, and one at the oldest backup usually settles it.
        for (int at = 0; low < high; at = (low + high) >>> 1) {
            if (isWhole(ranges, earlier.get(at).revision())) {
                high = at;
            } else {
                low = at + 1;
            }
        }
        return low;
    }

    private boolean isWhole(List<KeyRange> ranges, long revision) {
        try {
            return ranges.stream().allMatch(range -> backup.isWhole(range, revision));
        } catch (RevisionException _) {
            return false;
        }
    }

    /// Returns the last backup before a range became empty, if it has a key there.
    private Optional<IndexHeader> lastHaving(List<IndexHeader> earlier, KeyRange range) {
        try (Stream<KeyEvent> deletes = backup.lastEvents(range)) {
            long emptied = deletes.mapToLong(KeyEvent::revision).max().orElse(0);
            return earlier.reversed().stream()
                    .filter(other -> other.revision() < emptied)
                    .findFirst()
                    .filter(other -> backup.has(range, View.at(other.revision())));
        } catch (RevisionException _) {
            return Optional.empty(); // A restore has skipped the revision of that backup.
        }
    }
}
