package dev.longboat.classic;

import com.google.protobuf.ByteString;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.View;
import dev.longboat.api.internal.Lookup;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failures;
import dev.longboat.calls.Limits;
import dev.longboat.calls.Reading;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.grpc.method.BatchPolicy;
import dev.longboat.grpc.method.BatchedMethod;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.StreamedMethod;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.kvs.ChaveValor;
import dev.longboat.proto.kvs.ChaveVersao;
import dev.longboat.proto.kvs.KVSGrpc;
import dev.longboat.proto.kvs.Versao;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The counter interface, the service `kvs.KVS`: keys and values are text of at least 3 characters,
/// and a version is an ordinal of 32 bits. Safe for concurrent use.
public final class CounterService implements BindableService {
    private static final int CHARACTERS_MIN = 3;
    private static final BatchPolicy AS_THEY_COME = BatchPolicy.asTheyCome(256);

    private final CallResources resources;
    private final CallStatistics statistics;

    public CounterService(CallResources resources) {
        this.resources = resources;
        this.statistics = resources.statistics();
    }

    @Override
    public ServerServiceDefinition bindService() {
        return new ServiceAssembly(KVSGrpc.getServiceDescriptor(), Limits.INBOUND_BYTES_MAX)
                .method(
                        KVSGrpc.getInsereMethod(),
                        new UnaryMethod<>(resources, this::insert, CounterReplies::versionInPlaceOf))
                .method(
                        KVSGrpc.getConsultaMethod(),
                        new UnaryMethod<>(resources, this::lookUp, CounterReplies::valueInPlaceOf))
                .method(
                        KVSGrpc.getRemoveMethod(),
                        new UnaryMethod<>(resources, this::remove, CounterReplies::versionInPlaceOf))
                .method(
                        KVSGrpc.getInsereVariasMethod(),
                        new BatchedMethod<>(
                                resources, AS_THEY_COME, this::insertMany, CounterReplies::versionInPlaceOf))
                .method(
                        KVSGrpc.getConsultaVariasMethod(),
                        new BatchedMethod<>(
                                resources,
                                AS_THEY_COME,
                                (requests, store, _) -> lookUpMany(requests, store),
                                CounterReplies::valueInPlaceOf))
                .method(
                        KVSGrpc.getRemoveVariasMethod(),
                        new BatchedMethod<>(
                                resources,
                                BatchPolicy.inChunksOf(PurgedRange.CHUNK_KEYS),
                                this::removeMany,
                                CounterReplies::versionInPlaceOf))
                .method(
                        KVSGrpc.getSnapshotMethod(),
                        new StreamedMethod<>(
                                resources,
                                (request, store, _, _) -> snapshot(request, store),
                                CounterReplies::valueInPlaceOf))
                .build();
    }

    /// Returns the key for a text, or nothing if this interface does not accept the text.
    static Optional<Key> key(ByteString text) {
        return Texts.key(text).filter(_ -> isLongEnough(text));
    }

    private static boolean isLongEnough(ByteString text) {
        String characters = text.toStringUtf8();
        return characters.codePointCount(0, characters.length()) >= CHARACTERS_MIN;
    }

    private void insert(ChaveValor request, Responder responder) {
        if (!isValid(request)) {
            responder.answer(CounterReplies.version(CounterReplies.REFUSED));
            return;
        }
        CounterInserts inserts = new CounterInserts(responder.store(), responder.caller());
        Writing.start(responder, () -> inserts.insert(request), answer -> {
            statistics.sets().increment();
            responder.done(answer.get());
        });
    }

    private static boolean isValid(ChaveValor request) {
        return key(request.getChaveBytes()).isPresent() && isLongEnough(request.getValorBytes());
    }

    private CompletableFuture<ReplySource> insertMany(
            List<ChaveValor> requests, GuardedStore store, ConnectionBudget budget) {
        CounterInserts inserts = new CounterInserts(store, budget.caller());
        return InOrder.replies(
                        requests,
                        request -> isValid(request)
                                ? inserts.insert(request).handle(this::answerToInsert)
                                : CompletableFuture.completedFuture(
                                        () -> CounterReplies.version(CounterReplies.REFUSED)))
                .thenApply(ReplySource::ofDoneWork);
    }

    private Supplier<Reply> answerToInsert(Supplier<Reply> answer, Throwable thrown) {
        if (thrown != null) {
            return InOrder.instead(Failures.ofWrite(thrown), CounterReplies::versionInPlaceOf);
        }
        statistics.sets().increment();
        return answer;
    }

    private void lookUp(ChaveVersao request, Responder responder) {
        statistics.gets().increment();
        Optional<Key> key = key(request.getChaveBytes());
        if (key.isEmpty()) {
            responder.answer(CounterReplies.blank());
            return;
        }
        View view = view(request.getVersao());
        answer(responder.store().tryGet(key.get(), view), key.get(), view, responder);
    }

    private void answer(Lookup lookup, Key key, View view, Responder responder) {
        switch (lookup) {
            case Lookup.Found found -> responder.answer(CounterReplies.of(found.pair()));
            case Lookup.Absent _ -> responder.answer(CounterReplies.blank());
            case Lookup.OnDisk _ -> {
                Runnable read = () ->
                        responder.answer(CounterReplies.of(responder.store().get(key, view)));
                resources.readers().readConfirmed(responder, read);
            }
            case Lookup.Unconfirmed(var later) ->
                Reading.when(later, responder, now -> answer(now, key, view, responder));
        }
    }

    private CompletableFuture<ReplySource> lookUpMany(List<ChaveVersao> requests, GuardedStore store) {
        Stream<Reply> answers = requests.stream().map(request -> {
            statistics.gets().increment();
            return CounterReplies.of(key(request.getChaveBytes())
                    .flatMap(key -> store.locally(() -> store.get(key, view(request.getVersao())))));
        });
        return store.barrier().thenApply(_ -> ReplySource.of(answers.iterator(), () -> {}));
    }

    private void remove(ChaveVersao request, Responder responder) {
        CounterRemovals removals =
                new CounterRemovals(responder::store, resources.readers().steps(responder));
        Writing.start(
                responder,
                () -> removals.remove(List.of(request), responder.caller()).getFirst(),
                version -> {
                    statistics.deletes().increment();
                    responder.done(CounterReplies.version(version));
                });
    }

    private CompletableFuture<ReplySource> removeMany(
            List<ChaveVersao> requests, GuardedStore store, ConnectionBudget budget) {
        CounterRemovals removals =
                new CounterRemovals(() -> store, resources.readers().steps(budget));
        return store.barrier()
                .thenCompose(_ -> InOrder.replies(
                        removals.remove(requests, budget.caller()), removal -> removal.handle(this::answerToRemoval)))
                .thenApply(ReplySource::ofDoneWork);
    }

    private Supplier<Reply> answerToRemoval(Integer version, Throwable thrown) {
        if (thrown != null) {
            return InOrder.instead(Failures.ofWrite(thrown), CounterReplies::versionInPlaceOf);
        }
        statistics.deletes().increment();
        return () -> CounterReplies.version(version);
    }

    private ReplySource snapshot(Versao request, GuardedStore store) {
        statistics.ranges().increment();
        return new CounterSnapshot(store, view(request.getVersao()));
    }

    /// Returns the view that sees versions up to this one, or the newest if the version is not
    /// positive.
    private static View view(int version) {
        return version <= 0 ? View.NEWEST : View.NEWEST.ordinalMax(version).skippingForgotten();
    }
}
