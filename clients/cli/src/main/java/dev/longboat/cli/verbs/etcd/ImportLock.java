package dev.longboat.cli.verbs.etcd;

import dev.longboat.cli.verbs.etcd.connection.EtcdException;
import dev.longboat.client.Commit;
import dev.longboat.client.Condition;
import dev.longboat.client.KeptLease;
import dev.longboat.client.Key;
import dev.longboat.client.KeyValue;
import dev.longboat.client.Lifetime;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.Operation;
import dev.longboat.client.Transaction;
import dev.longboat.client.Value;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/// Says which process may write a live copy. A new process just takes it, so none waits for one
/// that was killed. The revision of the lock's key is a fencing token: whatever an earlier holder
/// still has in flight fails. Confined to the main thread.
final class ImportLock implements AutoCloseable {
    /// What a process takes the lock for.
    enum Purpose {
        FOLLOW,
        FINISH
    }

    /// For how long the following import waits for a `--finish` that was killed.
    private static final Duration FINISH_TTL = Duration.ofSeconds(30);

    private final LongboatClient server;
    private final Key key;
    private final Value name;
    private final Optional<KeptLease> lease;
    private long token;

    ImportLock(Sides sides, Purpose purpose) {
        this.server = sides.server();
        this.key = sides.stateKey("lock");
        this.name = Value.of(purpose + " " + UUID.randomUUID());
        this.lease = purpose == Purpose.FINISH ? Optional.of(server.keepLease(FINISH_TTL)) : Optional.empty();
    }

    /// Takes the lock, and returns the revision of that. Only the first call takes it from another
    /// process.
    long take() {
        Operation put =
                Operation.put(key, name).living(lease.map(KeptLease::lifetime).orElse(Lifetime.UNLIMITED));
        Commit commit = server.commit(
                token == 0
                        ? Transaction.of(put)
                        : Transaction.when(Condition.on(key).value(Condition.Is.NOT_EQUAL, name))
                                .otherwise(put));
        if (commit.results().isEmpty()) {
            throw new EtcdException.Fenced();
        }
        token = commit.revision();
        return token;
    }

    Condition isHeld() {
        return Condition.on(key).revision(Condition.Is.EQUAL, token);
    }

    /// Returns what another process holds the lock for; empty if none does.
    Optional<Purpose> rival() {
        return server.get(key)
                .map(KeyValue::value)
                .filter(holder -> !holder.equals(name))
                .map(holder -> holder.isText() && holder.text().startsWith(Purpose.FINISH.name())
                        ? Purpose.FINISH
                        : Purpose.FOLLOW);
    }

    /// Gives up a lock that another process may wait for.
    @Override
    public void close() {
        lease.ifPresent(KeptLease::close);
    }
}
