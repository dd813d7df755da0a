package dev.longboat.server.follow;

import com.google.protobuf.ByteString;
import dev.longboat.api.StoreException;
import dev.longboat.calls.ConditionType;
import dev.longboat.engine.Store;
import dev.longboat.etcdproto.internal.copy.Checkpoint;
import dev.longboat.etcdproto.internal.copy.CopyStatus;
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
    private final Optional<ByteString> followed;
    private final LongSupplier wallMillis;

    public CopyHealth(Store store, Optional<FollowConfig> config, LongSupplier wallMillis) {
        this.store = new EngineStore(store);
        this.followed = config.map(FollowConfig::prefix).map(ByteString::copyFromUtf8);
        this.wallMillis = wallMillis;
    }

    @Override
    public List<HealthFinding> check() {
        try {
            return Stream.concat(followed.stream(), store.localPrefixes().stream())
                    .distinct()
                    .flatMap(prefix -> finding(prefix).stream())
                    .toList();
        } catch (StoreException _) {
            return List.of(); // A store that cannot be read is another condition.
        }
    }

    private Optional<HealthFinding> finding(ByteString prefix) {
        CopyStatus status = store.localStatus(prefix);
        String next;
        if (status.isStopped()) {
            next = "Run `lbclient import etcd://HOST --follow --replace"
                    + (prefix.isEmpty() ? "" : " --prefix " + prefix.toStringUtf8())
                    + "`, with --source-ca, --source-cert and --source-key if etcd has TLS. End it when the copy is complete; a server with --follow takes over. The history stays, and an undo works again after that.";
        } else if (followed.equals(Optional.of(prefix))) {
            next = "Check etcd and the settings of --follow. The server keeps trying.";
        } else {
            next =
                    "Start `lbclient import --follow` again, or give the server --follow. If the copy is given up, delete the keys below .longboat/import/.";
        }
        String why =
                status.trouble().map(it -> " " + HealthFinding.sentence(it)).orElse("");
        return state(status)
                .map(it -> new HealthFinding(
                        ConditionType.ETCD_COPY_STALLED,
                        prefix.toStringUtf8(),
                        "The live copy of etcd " + it + "." + why,
                        next));
    }

    private Optional<String> state(CopyStatus status) {
        if (status.isAt(Checkpoint.Stage.FINISHED)) {
            return Optional.empty();
        } else if (status.stored().isEmpty()) {
            return Optional.of("has not begun");
        } else if (status.checkpoint().filter(it -> it.revision() == 0).isPresent()) {
            return Optional.of("is not complete yet");
        } else if (status.lacksHeartbeat()) {
            return Optional.of("has not caught up yet");
        }
        return status.isStopped() || wallMillis.getAsLong() - status.currentAtMs() > AGE_MAX.toMillis()
                ? Optional.of("was last known to be current at " + Instant.ofEpochSecond(status.currentAtMs() / 1000))
                : Optional.empty();
    }
}
