package dev.longboat.engine.internal.commit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.disk.FileErrors;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.ReadFailures;
import dev.longboat.engine.internal.read.Salvage;
import dev.longboat.journal.JournalFiles;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.Table;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/// Lists the damaged files that are known, whether a read, the scrub, a merge or a backup has
/// found them. A file that the store no longer needs is not listed.
///
/// A start must read the end of the journal, and refuses to go on if that is damaged. While the
/// store runs, it has the same rows in memory. So when this part is found damaged, these rows are
/// flushed to a table at once, and the next start no longer needs the damaged bytes.
///
/// Safe for concurrent use.
public final class DamagedFiles implements Salvage.Listener, ReadFailures {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    private static final String REMEMBERED = "or further on, as was found before this start";

    private final Manifest manifest;
    private final Writer writer;
    private final Clock clock;

    @GuardedBy("this")
    private final Map<String, ScrubFinding> findings = new LinkedHashMap<>();

    @GuardedBy("this")
    private long healed;

    /// The names of the tables and segments in a state of the manifest.
    private volatile LiveFiles liveFiles = new LiveFiles(ManifestState.EMPTY, Set.of());

    private record LiveFiles(ManifestState state, Set<String> names) {}

    /// How often a site has passed damage by.
    private final AtomicLong passedBy = new AtomicLong();

    /// See [#replacementStamp].
    private final Map<String, Integer> stamps = new ConcurrentHashMap<>();

    private volatile Runnable onChange = () -> {};

    public DamagedFiles(Manifest manifest, Writer writer, Clock clock) {
        this.manifest = manifest;
        this.writer = writer;
        this.clock = clock;
    }

    /// Sets what runs after a file has been found damaged or sound, on the thread that found it.
    public void onChange(Runnable listener) {
        onChange = listener;
    }

    /// Runs the listener a last time, before the store gives up its directory.
    public void close() {
        Runnable last = onChange;
        onChange = () -> {};
        last.run();
    }

    /// Lists a table or a segment that an earlier run has found damaged, if it is still needed.
    public void remember(String file) {
        if (liveFiles().contains(file) && of(file).isEmpty()) {
            var _ = enter(file, 0, REMEMBERED, "a scrub names them");
        }
    }

    /// Whether nothing has met this damage since the store was opened.
    public static boolean isRemembered(ScrubFinding finding) {
        return finding.problem().equals(REMEMBERED);
    }

    private Optional<ScrubFinding> met(String file) {
        return of(file).filter(finding -> !isRemembered(finding));
    }

    @Override
    public void passedBy(LiveTable table, DamagedFileException damage) {
        var _ = addIfNew(damage.file(), damage, table.keys());
        passedBy.incrementAndGet();
    }

    public long passedByCount() {
        return passedBy.get();
    }

    /// Adds a damaged file, and logs it if it was not listed.
    ///
    /// @param file the name of the file; empty when the damage cannot be attributed to a single
    ///     file
    /// @param offset the place of the first damaged byte
    /// @param keys which keys are concerned, as a text for people
    public ScrubFinding add(String file, long offset, String problem, String keys) {
        ScrubFinding finding = enter(file, offset, problem, keys);
        if (isReplayed(file)) {
            writer.proposeOwn(Proposal.Seal.endingDraft(new CompletableFuture<>()));
        }
        return finding;
    }

    @Override
    public void note(String file, IOException failure, String keys) {
        boolean isOfTheProcess = failure instanceof ExhaustedException
                || failure instanceof ClosedChannelException
                || failure instanceof InterruptedIOException;
        if (isOfTheProcess || !isNeeded(file) || met(file).isPresent()) {
            return;
        }
        var _ = failure instanceof DamagedFileException damaged
                ? enter(file, damaged.offset(), damaged.problem(), keys)
                : enter(file, 0, FileErrors.describe(failure), keys);
    }

    private ScrubFinding enter(String file, long offset, String problem, String keys) {
        ScrubFinding finding = new ScrubFinding(file, offset, problem, keys, clock.wallMillis());
        boolean known;
        synchronized (this) {
            known = findings.put(file, finding) != null;
        }
        onChange.run();
        if (!known) {
            LOGGER.log(
                    System.Logger.Level.ERROR,
                    file + " is damaged at byte " + offset + ": " + problem + "; keys concerned: " + keys
                            + "; everything else goes on");
        }
        return finding;
    }

    /// Returns whether the next start would read the file, as things stand.
    private boolean isReplayed(String file) {
        ManifestState live = manifest.state();
        return live.segments().stream()
                .filter(each -> each.id() >= live.applied().position().segment())
                .anyMatch(each -> JournalFiles.nameOf(each.id()).equals(file));
    }

    /// Adds the damage that an exception reports.
    ///
    /// @param file the file that was read; if the exception names another file of the store, that
    ///     one is added instead
    public ScrubFinding add(String file, Exception met, String keys) {
        if (met instanceof DamagedFileException damaged) {
            String place = isNeeded(damaged.file()) ? damaged.file() : file;
            return add(place, damaged.offset(), damaged.problem(), keys);
        } else if (met.getCause() instanceof Exception cause) {
            return add(file, cause, keys);
        }
        return add(file, 0, String.valueOf(met.getMessage()), keys);
    }

    /// Adds the damage that an exception reports, unless the file is already listed. This is for
    /// callers that know less about the damage than an earlier report may say.
    ///
    /// @return what is known of the file now
    public ScrubFinding addIfNew(String file, Exception met, String keys) {
        Optional<ScrubFinding> known = met(file);
        return known.isPresent() ? known.get() : add(file, met, keys);
    }

    /// To be called before a file is replaced by a good copy, and again afterwards.
    public void noteReplacement(String file) {
        stamps.merge(file, 1, Integer::sum);
    }

    /// Returns a number that grows with each replacement of a file, and is odd during one.
    public int replacementStamp(String file) {
        return stamps.getOrDefault(file, 0);
    }

    /// How often a file has been replaced by a good copy.
    public long replacementCount() {
        return stamps.values().stream().mapToLong(stamp -> stamp / 2).sum();
    }

    /// Whether no damage is listed. This is cheap.
    public synchronized boolean isEmpty() {
        return findings.isEmpty();
    }

    /// Returns what is known of a file; empty when no damage is.
    public synchronized Optional<ScrubFinding> of(String file) {
        return Optional.ofNullable(findings.get(file));
    }

    /// Removes a file, because it is whole or gone.
    public void remove(String file) {
        synchronized (this) {
            remove(file::equals);
        }
        onChange.run();
    }

    /// Ends a pass that has read every file, and has found these damaged. Other tables and segments
    /// stay listed too, because reads have found their damage after the pass had seen them.
    public synchronized void retain(Set<String> damaged) {
        findings.remove(""); // It tells of a pass that broke off, and not of a file.
        remove(file -> !damaged.contains(file) && !liveFiles().contains(file));
    }

    @GuardedBy("this")
    private void remove(Predicate<String> isHealed) {
        int before = findings.size();
        findings.keySet().removeIf(isHealed);
        healed += before - findings.size();
    }

    /// How many files were listed, and are whole again or no longer needed.
    public synchronized long healed() {
        return healed;
    }

    /// Returns the known damaged files that the store still needs.
    public synchronized List<ScrubFinding> list() {
        remove(file -> !file.isEmpty() && !isNeeded(file));
        return new ArrayList<>(findings.values());
    }

    /// Returns whether the store needs a file: its identity, a manifest, or what that lists.
    public boolean isNeeded(String file) {
        return file.equals(DataDirectory.IDENTITY)
                || file.startsWith("manifest/")
                || liveFiles().contains(file);
    }

    /// Returns the names of all tables and segments that the store needs.
    @SuppressWarnings("ReferenceEquality") // Comparing the contents would cost what this saves.
    public Set<String> liveFiles() {
        ManifestState state = manifest.state();
        LiveFiles known = liveFiles;
        if (known.state() != state) {
            Set<String> names = new LinkedHashSet<>();
            state.segments().forEach(each -> names.add(JournalFiles.nameOf(each.id())));
            state.tables().forEach(each -> names.add(Table.nameOf(each.id())));
            known = new LiveFiles(state, names);
            liveFiles = known;
        }
        return known.names();
    }

    /// Returns the ids of the damaged segments that are still in the chain.
    public synchronized Set<Integer> segments() {
        if (findings.isEmpty()) {
            return Set.of();
        }
        Set<Integer> ids = new TreeSet<>();
        for (ScrubFinding finding : list()) {
            JournalFiles.idOf(finding.file().substring(finding.file().indexOf('/') + 1))
                    .ifPresent(ids::add);
        }
        return ids;
    }
}
