package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.zip.CRC32C;

/// Carries an undo or a revert of a live copy out in its etcd. It is told what the store would do
/// to the copy, judges that against etcd, and writes what remains. Each write depends on the
/// revision that its key had in the plan. Confined to one thread.
///
/// A whole undo checks all keys before it writes the first, and stops at a later conflict. etcd
/// takes only small transactions, so what it has written until then stays.
///
/// A key with a lease belongs to its holder, and is neither deleted nor brought back. Only an undo
/// takes back its edit. The leases of the past are in the [LeaseRecords]. Where the copy has none,
/// etcd is asked, and may have compacted them.
public final class EtcdRevert {
    /// What etcd takes in a transaction by default.
    private static final int KEYS_MAX = 128;

    private static final int BYTES_MAX = 1 << 20;

    /// For how many keys the recorded leases are read at once.
    private static final int PAGE_KEYS = 256;

    /// A key that the store would change in the copy. Immutable.
    ///
    /// @param exists whether the copy has it now
    /// @param revision one of the history at which it had the value that comes back; 0 to delete it
    public record Candidate(ByteString key, boolean exists, long revision) {
        public boolean isDelete() {
            return revision == 0;
        }
    }

    /// What is carried out.
    public enum Kind {
        WHOLE_UNDO,
        UNDO_SKIPPING_CONFLICTS,
        REVERT
    }

    /// Why a key is left alone. All reasons but a lease are conflicts.
    public enum Obstacle {
        CHANGED,
        LEASE,
        STAND_IN,
        TOO_LARGE
    }

    private record Step(Candidate candidate, long etcdRevision, boolean keepsLease) {}

    private record Loaded(Candidate candidate, EtcdEditor.Edit edit) {
        long bytes() {
            return 2L * edit.key().size() + edit.value().map(ByteString::size).orElse(0);
        }
    }

    /// What the copy knew at a revision.
    private record Past(Optional<Checkpoint> checkpoint, boolean hasLeases) {}

    private final EtcdEditor etcd;
    private final CopyHistory history;
    private final Checkpoint seen;
    private final boolean isUndo;
    private final boolean isWhole;
    private final List<Step> steps = new ArrayList<>();
    private final List<Candidate> written = new ArrayList<>();
    private final Map<ByteString, Obstacle> left = new LinkedHashMap<>();
    private final List<ByteString> leasesUnknown = new ArrayList<>();
    private final Map<Long, Past> pasts = new HashMap<>();
    private long conflicts;
    private long unchanged;

    /// @param seen the copy's checkpoint before the candidates were found
    public EtcdRevert(EtcdEditor etcd, CopyHistory history, Checkpoint seen, Kind kind) {
        this.etcd = etcd;
        this.history = history;
        this.seen = seen;
        this.isUndo = kind != Kind.REVERT;
        this.isWhole = kind == Kind.WHOLE_UNDO;
    }

    /// Adds keys to the plan, or leaves them alone.
    ///
    /// @param moment the oldest revision to which any of them goes back
    public void plan(List<Candidate> candidates, long moment) {
        candidates.stream()
                .filter(it -> history.standIns().has(it.key(), Math.max(moment, it.revision()), !isUndo))
                .forEach(it -> conflict(it.key(), Obstacle.STAND_IN));
        candidates.stream()
                .filter(it -> !left.containsKey(it.key()))
                .gather(Gatherers.windowFixed(PAGE_KEYS))
                .forEach(this::judge);
    }

    private void judge(List<Candidate> page) {
        Map<ByteString, Long> leases = new HashMap<>();
        byRevision(page).forEach((revision, keys) -> leases.putAll(leasesAt(revision, keys)));
        page.stream().gather(Gatherers.windowFixed(EtcdKeys.VALUES_MAX)).forEach(some -> {
            Function<ByteString, KeyValue> now =
                    etcd.current(some.stream().map(Candidate::key).toList());
            some.forEach(it -> judge(it, now.apply(it.key()), Optional.ofNullable(leases.get(it.key()))));
        });
    }

    /// Returns the keys that get a value, by the revisions from which they take it.
    private static Map<Long, List<ByteString>> byRevision(List<Candidate> some) {
        return some.stream()
                .filter(it -> !it.isDelete())
                .collect(Collectors.groupingBy(
                        Candidate::revision, Collectors.mapping(Candidate::key, Collectors.toList())));
    }

    /// Returns the leases that are known. A backup that is no live copy knows its own, and offers
    /// no key that had one.
    private Map<ByteString, Long> leasesAt(long revision, List<ByteString> keys) {
        Past then = pasts.computeIfAbsent(revision, at -> new Past(history.checkpoint(at), history.hasLeases(at)));
        Optional<Checkpoint> live = then.checkpoint().filter(it -> !it.isFinished());
        if (live.isEmpty()) {
            return keys.stream().collect(Collectors.toMap(key -> key, _ -> 0L));
        }
        Map<ByteString, Long> leases = new HashMap<>(then.hasLeases() ? history.leases(keys, revision) : Map.of());
        List<ByteString> unknown =
                keys.stream().filter(key -> !leases.containsKey(key)).toList();
        if (!unknown.isEmpty() && live.get().cluster() == seen.cluster()) {
            try {
                unknown.stream()
                        .gather(Gatherers.windowFixed(EtcdKeys.VALUES_MAX))
                        .flatMap(some -> etcd.read(some, live.get().revision()))
                        .forEach(it -> leases.put(it.getKey(), it.getLease()));
            } catch (EtcdException e) {
                if (!EtcdEditor.lacksRevision(e)) {
                    throw e;
                }
            }
        }
        return leases;
    }

    /// @param now has only zeros if etcd lacks the key
    private void judge(Candidate candidate, KeyValue now, Optional<Long> leaseThen) {
        long lease = leaseThen.orElse(now.getLease());
        boolean isHeld = isUndo
                ? lease != 0 && (candidate.isDelete() || lease != now.getLease())
                : lease != 0 || now.getLease() != 0;
        if (now.getModRevision() > seen.revision() || candidate.exists() != (now.getModRevision() != 0)) {
            if (isAsWanted(candidate, now)) {
                unchanged++;
            } else {
                conflict(candidate.key(), Obstacle.CHANGED);
            }
        } else if (isHeld) {
            left.put(candidate.key(), Obstacle.LEASE);
        } else {
            steps.add(new Step(candidate, now.getModRevision(), lease != 0));
            if (leaseThen.isEmpty() && !candidate.exists()) {
                leasesUnknown.add(candidate.key());
            }
        }
    }

    private boolean isAsWanted(Candidate candidate, KeyValue now) {
        return candidate.isDelete()
                ? now.getModRevision() == 0
                : now.getModRevision() != 0
                        && history.versions()
                                .get(candidate.key(), candidate.revision())
                                .filter(it -> it.value().equals(now.getValue()))
                                .isPresent();
    }

    private void conflict(ByteString key, Obstacle why) {
        conflicts++;
        left.put(key, why);
    }

    /// Whether a whole undo has met a conflict, and so writes nothing more.
    public boolean isStopped() {
        return isWhole && conflicts > 0;
    }

    /// How many of the keys that are left alone are conflicts.
    public long conflicts() {
        return conflicts;
    }

    /// How many keys somebody else has brought back in etcd meanwhile.
    public long unchanged() {
        return unchanged;
    }

    public List<Candidate> planned() {
        return steps.stream().map(Step::candidate).toList();
    }

    /// Returns what is known to be written, also after a failure.
    public List<Candidate> written() {
        return List.copyOf(written);
    }

    /// Returns the keys that are left alone so far.
    public Map<ByteString, Obstacle> left() {
        return new LinkedHashMap<>(left);
    }

    /// Returns the keys that come back for good, although they may have had a lease.
    public List<ByteString> leasesUnknown() {
        return List.copyOf(leasesUnknown);
    }

    /// Whether the plan writes a key with a prefix.
    public boolean touches(String prefix) {
        ByteString start = ByteString.copyFromUtf8(prefix);
        return steps.stream().anyMatch(it -> it.candidate().key().startsWith(start));
    }

    /// Returns a text that differs for a plan with other keys or versions.
    public String fingerprint() {
        CRC32C sum = new CRC32C();
        for (Step step : steps) {
            sum.update(step.candidate().key().asReadOnlyByteBuffer());
            sum.update((" " + step.candidate().revision() + " " + step.etcdRevision() + " ")
                    .getBytes(StandardCharsets.UTF_8));
        }
        return steps.size() + "-" + Long.toHexString(sum.getValue());
    }

    /// Writes the plan, in as few transactions as etcd takes.
    public void write() {
        if (isWhole) {
            steps.stream().gather(Gatherers.windowFixed(PAGE_KEYS)).forEach(this::checkAgain);
        }
        List<Loaded> batch = new ArrayList<>();
        long batchBytes = 0;
        for (int first = 0; first < steps.size() && !isStopped(); first += EtcdKeys.VALUES_MAX) {
            for (Loaded it : load(steps.subList(first, Math.min(steps.size(), first + EtcdKeys.VALUES_MAX)))) {
                if (batch.size() == KEYS_MAX || batchBytes + it.bytes() > BYTES_MAX) {
                    commit(batch);
                    batch.clear();
                    batchBytes = 0;
                }
                batch.add(it);
                batchBytes += it.bytes();
            }
        }
        commit(batch);
    }

    /// A plan may be as old as the question whether to carry it out.
    private void checkAgain(List<Step> some) {
        Function<ByteString, KeyValue> current =
                etcd.current(some.stream().map(it -> it.candidate().key()).toList());
        for (Step step : some) {
            KeyValue now = current.apply(step.candidate().key());
            if (now.getModRevision() != step.etcdRevision() && !isAsWanted(step.candidate(), now)) {
                conflict(step.candidate().key(), Obstacle.CHANGED);
            }
        }
    }

    private List<Loaded> load(List<Step> some) {
        Map<ByteString, StoredKey> values = new HashMap<>();
        byRevision(some.stream().map(Step::candidate).toList())
                .forEach((revision, keys) -> values.putAll(history.versions().getAll(keys, revision)));
        return some.stream()
                .map(step -> {
                    Candidate it = step.candidate();
                    Optional<ByteString> value =
                            Optional.ofNullable(values.get(it.key())).map(StoredKey::value);
                    if (value.isEmpty() && !it.isDelete()) {
                        throw EtcdException.refused(
                                Sentence.of("the old value of '%s' was removed after the plan", it.key()));
                    }
                    return new Loaded(it, new EtcdEditor.Edit(it.key(), step.etcdRevision(), value, step.keepsLease()));
                })
                .toList();
    }

    /// Halves a batch that is too large, and sends one that has met a conflict again without the
    /// keys that have changed.
    private void commit(List<Loaded> batch) {
        if (batch.isEmpty() || isStopped()) {
            return;
        }
        Optional<Boolean> held = etcd.edit(batch.stream().map(Loaded::edit).toList());
        if (held.orElse(false)) {
            batch.forEach(it -> written.add(it.candidate()));
            return;
        }
        List<Loaded> rest = held.isPresent() ? untouched(batch) : batch;
        if (rest.size() < batch.size()) {
            commit(rest);
        } else if (batch.size() == 1) {
            conflict(batch.getFirst().candidate().key(), held.isEmpty() ? Obstacle.TOO_LARGE : Obstacle.CHANGED);
        } else {
            commit(batch.subList(0, batch.size() / 2));
            commit(batch.subList(batch.size() / 2, batch.size()));
        }
    }

    /// Returns the edits whose keys are still as the plan found them. A key that is as intended
    /// counts as written: etcd may have applied an attempt whose answer was lost.
    private List<Loaded> untouched(List<Loaded> batch) {
        Function<ByteString, KeyValue> current =
                etcd.current(batch.stream().map(it -> it.edit().key()).toList());
        List<Loaded> rest = new ArrayList<>();
        for (Loaded it : batch) {
            KeyValue now = current.apply(it.edit().key());
            if (now.getModRevision() == it.edit().expectedRevision()) {
                rest.add(it);
            } else if (it.edit().isDone(now)) {
                written.add(it.candidate());
            } else {
                conflict(it.edit().key(), Obstacle.CHANGED);
            }
        }
        return rest;
    }
}
