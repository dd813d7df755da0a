package dev.longboat.bench.calls;

import static dev.longboat.bench.calls.Calls.check;
import static dev.longboat.bench.calls.Calls.folder;
import static dev.longboat.bench.calls.Calls.giving;
import static dev.longboat.bench.calls.Calls.once;

import dev.longboat.api.DiffQuery;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LogQuery;
import dev.longboat.api.RangeQuery;
import dev.longboat.concurrent.ChangeScope;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.concurrent.JobWorkers;
import dev.longboat.concurrent.MapWatch;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The calls that the guide to Java teaches, on one store for all callers. Safe for concurrent use.
///
/// @param another connects one more client to the same store; null for an embedded one
record JavaCalls(TypedStore store, @Nullable Supplier<TypedStore> another) implements Calls {
    @Override
    public @Nullable Call call(Job job, Input in) {
        int length = in.value.length();
        return switch (job) {
            case GET,
                    GET_PAST,
                    GET_CACHED,
                    SET,
                    SET_TTL,
                    PUT,
                    PUT_IF_ABSENT,
                    DELETE,
                    PUT_ALL,
                    REPLACE_ALL,
                    TAKE_FIRST,
                    WATCH -> ofMap(job, in, store.map(in.prefix, Codec.TEXT, Codec.TEXT));
            case LIST ->
                folder(() -> {
                    int keys = 0;
                    try (var pairs = store.prefix(in.folder())) {
                        for (; pairs.hasNext(); keys++) {
                            check(pairs.next().value().size() == length);
                        }
                    }
                    return keys;
                });
            case COUNT -> giving(Input.FOLDER, () -> store.count(RangeQuery.prefix(in.folder())));
            case HISTORY ->
                once(() ->
                        check(!store.history(HistoryQuery.of(in.key())).events().isEmpty()));
            case LOG ->
                giving(
                        20,
                        () -> store.log(LogQuery.prefix(in.folder()).limit(20))
                                .entries()
                                .size());
            case DIFF -> {
                long now = store.revision();
                yield folder(() -> store.diff(DiffQuery.between(KeyRange.prefix(in.folder()), 1, now))
                        .differences()
                        .size());
            }
            case UNDO ->
                once(() -> {
                    long number;
                    try (ChangeScope change = store.change("a mistake")) {
                        store.put(in.ownKey(), in.value);
                        number = change.number();
                    }
                    store.undo(number);
                });
            case REVERT ->
                once(() -> store.revert(
                        KeyRange.only(Key.of(in.ownKey())),
                        store.put(in.ownKey(), in.value).revision() - 1));
            case QUEUE_ADD -> {
                JobQueue<String> queue = store.queue(in.prefix, Codec.TEXT);
                yield once(() -> queue.add(in.value));
            }
            case QUEUE_WORK -> in.caller == 0 ? workOff(store.queue(in.prefix, Codec.TEXT), in) : () -> 0;
            case INCREMENT -> once(() -> store.increment(in.ownKey()));
            case INCREMENT_ONE -> once(() -> store.increment(in.prefix + "one"));
            case INCREMENT_APART -> {
                if (another == null) {
                    yield null;
                }
                TypedStore own = in.closing(another.get());
                check(own.revision() > 0);
                yield once(() -> own.increment(in.prefix + "one"));
            }
            case TRANSFER -> {
                StoreMap<String, Long> accounts = store.map(in.prefix, Codec.TEXT, Codec.DECIMAL);
                yield once(() -> {
                    List<String> two = in.accounts();
                    store.atomically(() -> {
                        accounts.merge(two.getFirst(), -1L, Long::sum);
                        accounts.merge(two.getLast(), 1L, Long::sum);
                    });
                });
            }
            case LEASE -> once(() -> store.revoke(store.grant(Input.TTL).id()));
            case LOCK -> once(() -> store.lock(in.ownKey()).close());
            case LOCK_ONE -> once(() -> store.lock(in.prefix + "one").close());
        };
    }

    private static Call ofMap(Job job, Input in, StoreMap<String, String> map) {
        String own = "own-" + in.caller;
        return switch (job) {
            case GET -> reading(map, in);
            case GET_PAST -> reading(map.snapshot(), in);
            case GET_CACHED -> in.caller == 0 ? reading(in.closing(map.cache()), in) : () -> 0;
            case SET -> once(() -> map.set(in.name(), in.value));
            case SET_TTL -> once(() -> map.set(in.name(), in.value, Input.TTL));
            case PUT -> once(() -> map.put(in.name(), in.value));
            case PUT_IF_ABSENT -> once(() -> check(map.putIfAbsent(in.freshName(), in.value) == null));
            case DELETE ->
                once(() -> {
                    map.set(own, in.value);
                    check(map.keySet().remove(own));
                });
            case PUT_ALL -> folder(() -> fill(map, in.name().substring(0, 3), in.value));
            case REPLACE_ALL ->
                folder(() -> {
                    int keys = fill(map, own + "/", in.value);
                    map.startingWith(own + "/").replaceAll((_, value) -> value.toUpperCase(Locale.ROOT));
                    return keys;
                });
            case TAKE_FIRST ->
                once(() -> {
                    map.set(in.freshName(), in.value);
                    check(map.takeFirst().isPresent());
                });
            case WATCH -> {
                MapWatch<String, String> watch =
                        in.closing(map.startingWith(own + "/").watch());
                yield giving(1, () -> {
                    map.set(own + "/key", in.value);
                    return watch.next(Input.WAIT_MAX).size();
                });
            }
            default -> throw new IllegalArgumentException(job + " needs no map");
        };
    }

    private static Call reading(Map<String, String> map, Input in) {
        return giving(in.value.length(), () -> map.getOrDefault(in.name(), "").length());
    }

    private static int fill(StoreMap<String, String> map, String folder, String value) {
        Map<String, String> entries = IntStream.range(0, Input.FOLDER)
                .boxed()
                .collect(Collectors.toMap(number -> folder + number, _ -> value));
        map.putAll(entries);
        return entries.size();
    }

    /// Returns a step that starts the workers of all callers, and ends when they have stopped.
    private static Call workOff(JobQueue<String> queue, Input in) {
        int backlog = Math.toIntExact(queue.size());
        CountDownLatch left = new CountDownLatch(backlog);
        return () -> {
            if (left.getCount() == 0) {
                return 0;
            }
            try (JobWorkers _ = queue.startWorkers(in.callers, _ -> left.countDown())) {
                check(left.await(10, TimeUnit.MINUTES));
            }
            in.closing(() -> check(queue.size() == 0));
            return backlog;
        };
    }
}
