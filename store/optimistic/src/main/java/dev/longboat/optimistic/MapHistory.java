package dev.longboat.optimistic;

import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.LogEntry;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.MapWatch;
import dev.longboat.concurrent.StoreMap;
import dev.longboat.concurrent.TypedStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The changes of a [Selection], with the types of its map. Immutable.
record MapHistory<K, V>(MapLayout<K, V> layout, Selection selection) {
    private static final int PAGE = 100;

    Stream<StoreMap.Event<K, V>> of(K key) {
        byte[] stored = layout.encodeKey(key);
        if (!selection.span().contains(stored)) {
            return Stream.empty();
        }
        HistoryQuery query = HistoryQuery.of(Key.ofStored(stored))
                .in(View.at(selection.revision()))
                .limit(PAGE);
        return paged(
                        store().history(query),
                        HistoryPage::events,
                        page -> page.more()
                                ? Optional.of(store().history(
                                                query.before(page.events().getLast())))
                                : Optional.empty())
                .map(layout::event);
    }

    Stream<LogEntry> log() {
        LogPage newest = store().log(LogQuery.of(selection.keys()).at(selection.revision()));
        return paged(newest, LogPage::entries, page -> page.next().map(store()::log));
    }

    Stream<StoreMap.Difference<K, V>> diff(DiffQuery query) {
        return paged(
                        store().diff(query),
                        DiffPage::differences,
                        page -> page.next().map(store()::diff))
                .map(each -> new StoreMap.Difference<>(
                        layout.decodeKey(each.key().stored()),
                        each.before().map(this::value),
                        each.after().map(this::value)));
    }

    private V value(KeyValue pair) {
        return layout.decodeValue(pair.key().stored(), pair.value().bytes());
    }

    MapWatch<K, V> watch(UnaryOperator<WatchQuery> start) {
        WatchQuery query = WatchQuery.of(selection.keys());
        long past = selection.revision();
        return new TypedWatch<>(store().watch(start.apply(past == 0 ? query : query.from(past + 1))), layout);
    }

    private TypedStore store() {
        return selection.port().store();
    }

    /// Returns the items of all pages, and reads a later page only when the stream has come to it.
    private static <P, T> Stream<T> paged(P first, Function<P, List<T>> items, Function<P, Optional<P>> next) {
        return Stream.iterate(Optional.of(first), Optional::isPresent, page -> page.flatMap(next))
                .flatMap(page -> items.apply(page.orElseThrow()).stream());
    }
}
