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
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.zip.CRC32C;

/// Carries an undo or a revert of a live copy out in its etcd. It is told what the store would do
/// to the copy, judges that against etcd, and writes what remains. Each write depends on the
/// revision that its key had in the plan. Confined to one thread.
///
/// A copy records no leases, so etcd is asked for those of then and now. A key with a lease belongs
/// to its holder, and is neither deleted nor brought back. Only an undo takes back its edit.
public final class EtcdRevert {
    /// What etcd takes in a transaction by default.
    private static final int KEYS_MAX = 128;

    private static final int BYTES_MAX = 1 << 20;

    /// A key that the store would change in the copy. Immutable.
    ///
    /// @param exists whether the copy has it now
    /// @param revision one of the history at which it had the value that comes back; 0 to delete it
    public record Candidate(ByteString key, boolean exists, long revision) {
        public boolean isDelete() {
            return revision == 0;
        }
    }

    /// Why a key is left alone.
    public enum Obstacle {
        CHANGED,
        LEASE,
        STAND_IN,
        TOO_LARGE
    }

    private record Step(Candidate candidate, long etcdRevision, boolean keepsLease) {}

    private record Loaded(Candidate candidate, EtcdEditor.Edit edit) {}

    private final EtcdEditor etcd;
    private final CopyHistory history;
    private final Checkpoint seen;
    private final boolean isUndo;
    private final List<Step> steps = new ArrayList<>();
    private final List<Candidate> written = new ArrayList<>();
    private final Map<ByteString, Obstacle> left = new LinkedHashMap<>();
    private long leasesUnknown;

    /// @param seen the copy's checkpoint before the candidates were found
    public EtcdRevert(EtcdEditor etcd, CopyHistory history, Checkpoint seen, boolean isUndo) {
        this.etcd = etcd;
        this.history = history;
        this.seen = seen;
        this.isUndo = isUndo;
    }

    /// Adds keys to the plan, or leaves them alone.
    ///
    /// @param moment the oldest revision to which any of them goes back
    public void plan(List<Candidate> candidates, long moment) {
        candidates.stream()
                .filter(it -> history.standIns().has(it.key(), Math.max(moment, it.revision()), !isUndo))
                .forEach(it -> left.put(it.key(), Obstacle.STAND_IN));
        candidates.stream()
                .filter(it -> !left.containsKey(it.key()))
                .gather(Gatherers.windowFixed(EtcdKeys.VALUES_MAX))
                .forEach(some -> {
                    Map<ByteString, KeyValue> now = read(some, 0);
                    Map<ByteString, Long> leases = new HashMap<>();
                    some.stream()
                            .filter(it -> !it.isDelete())
                            .collect(Collectors.groupingBy(Candidate::revision))
                            .forEach((revision, group) -> leases.putAll(leasesAt(revision, group)));
                    some.forEach(it -> judge(
                            it,
                            now.getOrDefault(it.key(), KeyValue.getDefaultInstance()),
                            Optional.ofNullable(leases.get(it.key()))));
                });
    }

    private Map<ByteString, KeyValue> read(List<Candidate> some, long etcdRevision) {
        return etcd.read(some.stream().map(Candidate::key).toList(), etcdRevision)
                .collect(Collectors.toMap(KeyValue::getKey, it -> it));
    }

    /// Returns the leases that are still known. A backup that is no live copy knows its own, and
    /// offers no key that had one.
    private Map<ByteString, Long> leasesAt(long revision, List<Candidate> some) {
        Optional<Checkpoint> then = history.checkpoint(revision).filter(it -> !it.isFinished());
        if (then.isEmpty()) {
            return some.stream().collect(Collectors.toMap(Candidate::key, _ -> 0L));
        } else if (then.get().cluster() != seen.cluster()) {
            return Map.of();
        }
        try {
            return read(some, then.get().revision()).values().stream()
                    .collect(Collectors.toMap(KeyValue::getKey, KeyValue::getLease));
        } catch (EtcdException e) {
            if (!EtcdEditor.lacksRevision(e)) {
                throw e;
            }
            return Map.of();
        }
    }

    /// @param now has only zeros if etcd lacks the key
    private void judge(Candidate candidate, KeyValue now, Optional<Long> leaseThen) {
        long lease = leaseThen.orElse(now.getLease());
        boolean isHeld = isUndo
                ? lease != 0 && (candidate.isDelete() || lease != now.getLease())
                : lease != 0 || now.getLease() != 0;
        if (now.getModRevision() > seen.revision() || candidate.exists() != (now.getModRevision() != 0)) {
            left.put(candidate.key(), Obstacle.CHANGED);
        } else if (isHeld) {
            left.put(candidate.key(), Obstacle.LEASE);
        } else {
            steps.add(new Step(candidate, now.getModRevision(), lease != 0));
            leasesUnknown += leaseThen.isEmpty() && !candidate.exists() ? 1 : 0;
        }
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

    /// Counts the keys that come back for good, although they may have had a lease.
    public long leasesUnknown() {
        return leasesUnknown;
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
        List<Loaded> batch = new ArrayList<>();
        long batchBytes = 0;
        for (Step step : steps) {
            Candidate it = step.candidate();
            Optional<ByteString> value = it.isDelete() ? Optional.empty() : Optional.of(value(it));
            long bytes = 2L * it.key().size() + value.map(ByteString::size).orElse(0);
            if (batch.size() == KEYS_MAX || batchBytes + bytes > BYTES_MAX) {
                commit(batch);
                batch.clear();
                batchBytes = 0;
            }
            batch.add(new Loaded(it, new EtcdEditor.Edit(it.key(), step.etcdRevision(), value, step.keepsLease())));
            batchBytes += bytes;
        }
        commit(batch);
    }

    private ByteString value(Candidate it) {
        return history.versions()
                .get(it.key(), it.revision())
                .orElseThrow(() -> EtcdException.refused(
                        Sentence.of("the old value of '%s' was removed after the plan", it.key())))
                .value();
    }

    /// Halves a batch that fails, until the keys are found that are to blame.
    private void commit(List<Loaded> batch) {
        if (batch.isEmpty()) {
            return;
        }
        Optional<Boolean> held = etcd.edit(batch.stream().map(Loaded::edit).toList());
        if (held.orElse(false)) {
            batch.forEach(it -> written.add(it.candidate()));
        } else if (batch.size() == 1) {
            left.put(batch.getFirst().candidate().key(), held.isEmpty() ? Obstacle.TOO_LARGE : Obstacle.CHANGED);
        } else {
            commit(batch.subList(0, batch.size() / 2));
            commit(batch.subList(batch.size() / 2, batch.size()));
        }
    }
}
