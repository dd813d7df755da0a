package dev.longboat.bench.calls;

import static dev.longboat.bench.calls.Calls.check;
import static dev.longboat.bench.calls.Calls.folder;
import static dev.longboat.bench.calls.Calls.giving;
import static dev.longboat.bench.calls.Calls.once;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.params.SetParams;

/// What a user of Redis does for each job, with a connection for each caller. Immutable.
record RedisCalls(int port) implements Calls {
    private static final String RELEASE =
            "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end";

    @Override
    public @Nullable Call call(Job job, Input in) {
        Jedis redis = in.closing(new Jedis("127.0.0.1", port, (int) Input.WAIT_MAX.toMillis()));
        String release = redis.scriptLoad(RELEASE);
        String waiting = in.prefix + "waiting";
        return switch (job) {
            case GET -> giving(in.value.length(), () -> redis.get(in.key()).length());
            case LIST ->
                folder(() -> redis.mget(in.folderKeys().toArray(String[]::new)).size());
            case SET -> once(() -> redis.set(in.key(), in.value));
            case SET_TTL -> once(() -> redis.set(in.key(), in.value, new SetParams().ex(Input.TTL.toSeconds())));
            case PUT -> once(() -> redis.setGet(in.key(), in.value));
            case PUT_IF_ABSENT ->
                once(() -> check(redis.set(in.prefix + in.freshName(), in.value, new SetParams().nx()) != null));
            case DELETE ->
                giving(1, () -> {
                    redis.set(in.ownKey(), in.value);
                    return redis.del(in.ownKey());
                });
            case PUT_ALL ->
                folder(() -> {
                    redis.mset(in.folderKeys().stream()
                            .flatMap(key -> Stream.of(key, in.value))
                            .toArray(String[]::new));
                    return Input.FOLDER;
                });
            case QUEUE_ADD -> once(() -> redis.lpush(waiting, in.value));
            case QUEUE_WORK ->
                () -> {
                    String taken = redis.lmove(waiting, in.ownKey(), ListDirection.RIGHT, ListDirection.LEFT);
                    return taken == null ? 0 : (int) redis.lrem(in.ownKey(), 1, taken);
                };
            case TAKE_FIRST ->
                once(() -> {
                    redis.lpush(waiting, in.value);
                    check(redis.rpop(waiting) != null);
                });
            case INCREMENT -> once(() -> redis.incr(in.ownKey()));
            case INCREMENT_ONE, INCREMENT_APART -> once(() -> redis.incr(in.prefix + "one"));
            case TRANSFER ->
                giving(2, () -> {
                    List<String> two = in.accounts();
                    try (AbstractTransaction transaction = redis.multi()) {
                        transaction.decr(in.prefix + two.getFirst());
                        transaction.incr(in.prefix + two.getLast());
                        return transaction.exec().size();
                    }
                });
            case LOCK ->
                giving(1, () -> {
                    String token = in.freshName();
                    check(redis.set(in.ownKey(), token, new SetParams().nx().ex(10)) != null);
                    return (Long) redis.evalsha(release, 1, in.ownKey(), token);
                });
            default -> null;
        };
    }
}
