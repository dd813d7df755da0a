package dev.longboat.etcd;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.calls.Reply;
import dev.longboat.etcdproto.RangeResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A `RangeResponse` without its header. Immutable.
///
/// @param more whether the limit has cut it
/// @param count all keys of the range, whatever the limit and the bounds
record RangeResult(List<Reply.Part> pairs, boolean more, long count) {
    /// Returns the response.
    Reply after(Reply.Part header) {
        List<Reply.Part> parts = new ArrayList<>(pairs.size() + 2);
        parts.add(header);
        parts.addAll(pairs);
        parts.add(new Reply.Fields(RangeResponse.newBuilder().setMore(more).setCount(count)));
        return Reply.of(parts);
    }

    /// Reads the result from a snapshot, which must stay open until the response has been sent.
    static RangeResult read(GuardedSnapshot snapshot, RangeQuery query, PendingResponse response) {
        return read(StepView.of(snapshot), query, response);
    }

    /// Reads the result of a step that may follow writes.
    static RangeResult read(StepView view, RangeQuery query, PendingResponse response) {
        Optional<Key> single = query.keys().single();
        if (single.isPresent()) {
            List<KeyValue> found = view.get(single.get()).stream().toList();
            return of(found, found.size(), query, response);
        }
        if (query.request().getCountOnly()) {
            return new RangeResult(List.of(), false, view.count(query.keys()));
        }
        return query.isSortedByKey() ? inKeyOrder(view, query, response) : sorted(view, query, response);
    }

    /// Chooses the result among keys that have been read.
    ///
    /// @param candidates the first [RangeQuery#candidatesMax] keys of the range
    static RangeResult of(List<KeyValue> candidates, long count, RangeQuery query, PendingResponse response) {
        if (query.request().getCountOnly()) {
            return new RangeResult(List.of(), false, count);
        }
        if (query.isPlain()) {
            List<KeyValue> first = candidates.subList(0, (int) Math.min(candidates.size(), query.limit()));
            return new RangeResult(response.parts(first, query.field()), first.size() < count, count);
        }
        SortedPairs best = new SortedPairs(query, response);
        candidates.forEach(best::offer);
        return new RangeResult(response.parts(best.inOrder(), query.field()), best.isCut(), count);
    }

    private static RangeResult sorted(StepView view, RangeQuery query, PendingResponse response) {
        SortedPairs best = new SortedPairs(query, response);
        long candidatesMax = query.candidatesMax();
        long count = 0;
        try (KeyCursor cursor = view.keys(query.keys(), Order.ASCENDING)) {
            while (cursor.next()) {
                if (++count > candidatesMax) {
                    count = view.count(query.keys());
                    break;
                }
                best.offer(cursor.current());
            }
        }
        return new RangeResult(response.parts(best.inOrder(), query.field()), best.isCut(), count);
    }

    /// Loads the pairs that are returned, or only measures them if they are too many, and counts
    /// the rest.
    private static RangeResult inKeyOrder(StepView view, RangeQuery query, PendingResponse response) {
        PairField field = query.field();
        List<Reply.Part> parts = new ArrayList<>();
        long count = 0;
        Key last = null;
        long loadedBefore = response.loadedBytes();
        try (KeyCursor cursor = view.cursor(query.keys(), query)) {
            while (parts.size() < query.limit()) {
                if (!cursor.next()) {
                    return new RangeResult(parts, false, count);
                }
                KeyValue pair = cursor.current();
                if (query.admits(pair.version())) {
                    if (!response.tryLoad(pair, field)) {
                        response.unloadTo(loadedBefore);
                        parts.clear();
                        count = 0;
                        last = null;
                        break;
                    }
                    parts.add(field.loaded(pair));
                }
                count++;
                last = pair.key();
            }
        }
        KeyRange rest = last == null ? query.keys() : beyond(last, query);
        Rest measured = Rest.measure(view, rest, query, query.limit() - parts.size(), response);
        if (measured.pairs() > 0) {
            parts.add(measured.part(view, rest, query));
        }
        return new RangeResult(parts, measured.more(), count + measured.keys());
    }

    /// Returns the keys that follow one in the order of the query.
    private static KeyRange beyond(Key key, RangeQuery query) {
        return query.order() == Order.ASCENDING
                ? query.keys().after(key)
                : KeyRange.ofStored(query.keys().storedFrom(), key.stored());
    }

    /// What follows the pairs that are loaded. Immutable.
    ///
    /// @param keys how many keys follow
    /// @param pairs how many of them are returned
    /// @param bytes the length of these on the wire
    private record Rest(long keys, long pairs, int bytes, boolean more) {
        static Rest measure(StepView view, KeyRange range, RangeQuery query, long limit, PendingResponse response) {
            PairField field = query.field();
            long keys = 0;
            long pairs = 0;
            int bytes = 0;
            if (limit == 0 && !query.isFiltered()) {
                long count = view.count(range);
                return new Rest(count, 0, 0, count > 0);
            }
            try (KeyCursor cursor = view.keys(range, query.order())) {
                for (; cursor.next(); keys++) {
                    if (query.admits(cursor.current().version())) {
                        if (pairs == limit) {
                            return new Rest(view.count(range), pairs, bytes, true);
                        }
                        bytes += response.measure(cursor.current(), field);
                        pairs++;
                    }
                }
            }
            return new Rest(keys, pairs, bytes, false);
        }

        /// Returns the part that reads the pairs again while it is sent.
        Reply.Part part(StepView view, KeyRange range, RangeQuery query) {
            PairField field = query.field();
            return new Reply.Generated(bytes, sink -> {
                try (KeyCursor cursor = view.cursor(range, query)) {
                    for (long left = pairs; left > 0 && cursor.next(); ) {
                        if (query.admits(cursor.current().version())) {
                            sink.accept(field.later(cursor.current()));
                            left--;
                        }
                    }
                }
            });
        }
    }
}
