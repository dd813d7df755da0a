package dev.longboat.server.follow;

import com.google.protobuf.ByteString;
import dev.longboat.api.StoreException;
import dev.longboat.calls.ConditionType;
import dev.longboat.engine.Store;
import dev.longboat.etcdproto.internal.copy.Checkpoint;
import dev.longboat.etcdproto.internal.copy.CopyStatus;
import dev.longboat.etcdproto.internal.copy.Jumps;
import dev.longboat.kube.Notice;
import dev.longboat.server.config.FollowConfig;
import dev.longboat.server.health.HealthCheck;
import dev.longboat.server.health.HealthFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// Reports a live copy that lags or has stopped. It goes by the copy's own keys, so it works at
/// every node, whichever process follows. Confined to one thread.
public final class CopyHealth implements HealthCheck {
    /// Three heartbeats.
    private static final Duration AGE_MAX = Duration.ofSeconds(30);

    private final EngineStore store;
    private final Optional<FollowConfig> config;
    private final Optional<ByteString> followed;
    private final LongSupplier wallMillis;

    public CopyHealth(Store store, Optional<FollowConfig> config, LongSupplier wallMillis) {
        this.store = new EngineStore(store);
        this.config = config;
        this.followed = config.map(FollowConfig::prefix).map(ByteString::copyFromUtf8);
        this.wallMillis = wallMillis;
    }

    @Override
    public List<HealthFinding> check() {
        try {
            List<ByteString> prefixes = store.localPrefixes();
            return Stream.concat(followed.stream(), prefixes.stream().filter(prefix -> !isSuperseded(prefix, prefixes)))
                    .distinct()
                    .flatMap(prefix -> finding(prefix).stream())
                    .toList();
        } catch (StoreException _) {
            return List.of(); // A store that cannot be read is another condition.
        }
    }

    /// Whether a later copy has all keys of this one, as after `--follow-prefix` was dropped.
    private boolean isSuperseded(ByteString prefix, List<ByteString> all) {
        return all.stream().anyMatch(wider -> prefix.startsWith(wider) && store.hasTakenOver(wider, prefix));
    }

    private Optional<HealthFinding> finding(ByteString prefix) {
        CopyStatus status = store.localStatus(prefix);
        String why =
                status.trouble().map(it -> " " + HealthFinding.sentence(it)).orElse("");
        String text = prefix.toStringUtf8();
        String copy = "The live copy of etcd " + (prefix.isEmpty() ? "" : "with the prefix " + text + " ");
        return state(prefix, status)
                .map(it -> new HealthFinding(
                        ConditionType.ETCD_COPY_STALLED, text, copy + it + "." + why, nextStep(prefix, status)));
    }

    private String nextStep(ByteString prefix, CopyStatus status) {
        if (!followed.equals(Optional.of(prefix))) {
            String checkpoint =
                    CopyStatus.CHECKPOINTS.toStringUtf8() + (prefix.isEmpty() ? "" : ":" + prefix.toStringUtf8());
            return "Let lbclient import follow it again"
                    + (status.isStopped()
                            ? ", with --replace"
                            : followed.isEmpty() ? ", or give the server --follow" : "")
                    + ". If this copy is given up, run `lbclient del " + Notice.quoted(checkpoint) + "`.";
        } else if (status.trouble().filter(it -> it.contains("--replace")).isPresent()) {
            return "To make the keys equal to etcd's, run `"
                    + new EtcdFiles(config.orElseThrow()).importCommand("--replace")
                    + "`. End it when the copy is complete; the server then takes over. The history stays, and an undo works again after that.";
        }
        return "Check etcd and the settings of --follow. The server keeps trying.";
    }

    private Optional<String> state(ByteString prefix, CopyStatus status) {
        if (status.isAt(Checkpoint.Stage.FINISHED)) {
            return Optional.empty();
        } else if (status.stored().isEmpty()) {
            return Optional.of("has not begun");
        } else if (status.checkpoint().filter(it -> it.revision() == 0).isPresent()) {
            return Optional.of("is not complete yet");
        } else if (new Jumps(store, prefix).needRepair(status)) {
            return Optional.of("was restored or salvaged, and is not yet compared with etcd");
        } else if (status.lacksHeartbeat()) {
            return Optional.of("has not caught up yet");
        }
        return status.isStopped() || wallMillis.getAsLong() - status.currentAtMs() > AGE_MAX.toMillis()
                ? Optional.of("was last known to be current at " + Instant.ofEpochSecond(status.currentAtMs() / 1000))
                : Optional.empty();
    }
}
