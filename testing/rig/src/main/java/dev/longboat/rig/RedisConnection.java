package dev.longboat.rig;

import dev.longboat.api.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/// A client of Redis. Confined to one thread at a time.
final class RedisConnection implements BlockingConnection {
    private static final int ANSWER_MILLIS_MAX = 60_000;

    private final Jedis jedis;

    RedisConnection(int port) {
        jedis = new Jedis("127.0.0.1", port, ANSWER_MILLIS_MAX);
    }

    @Override
    public Optional<Value> get(String key) {
        return Optional.ofNullable(jedis.get(bytes(key))).map(Value::wrap);
    }

    @Override
    public boolean apply(Change change) {
        if (change.isDelete()) {
            return jedis.del(change.key()) > 0;
        }
        jedis.set(bytes(change.key()), change.value().orElseThrow().bytes());
        return true;
    }

    @Override
    public CompletableFuture<Answer> write(List<Change> changes) {
        if (changes.size() == 1) {
            return BlockingConnection.super.write(changes);
        }
        try (AbstractTransaction transaction = jedis.multi()) {
            for (Change change : changes) {
                change.value()
                        .ifPresentOrElse(
                                value -> transaction.set(bytes(change.key()), value.bytes()),
                                () -> transaction.del(change.key()));
            }
            transaction.exec();
            return CompletableFuture.completedFuture(new Answer.Done(0));
        } catch (JedisException e) {
            return CompletableFuture.completedFuture(new Answer.Unknown(e.toString()));
        }
    }

    @Override
    public List<String> keys(String prefix) {
        return jedis.keys(prefix + "*").stream().sorted().toList();
    }

    private static byte[] bytes(String key) {
        return key.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        try {
            jedis.close();
        } catch (JedisException _) {
            // The server is gone, so the rest of the output cannot be sent.
        }
    }
}
