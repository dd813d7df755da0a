package dev.longboat.classic;

import static dev.longboat.grpc.method.ReceivedMarshaller.inbound;

import com.google.protobuf.ByteString;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Lookup;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failures;
import dev.longboat.calls.Reading;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.calls.Writing;
import dev.longboat.grpc.method.BatchPolicy;
import dev.longboat.grpc.method.BatchedMethod;
import dev.longboat.grpc.method.ReceivedMarshaller;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.SharedBytes;
import dev.longboat.grpc.method.StreamedMethod;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.project.KeyRequest;
import dev.longboat.proto.project.KeyValueRequest;
import dev.longboat.proto.project.KeyValueStoreGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The timestamp interface, the service `project.KeyValueStore`: keys and values are text, and a
/// version is identified by its stamp. Safe for concurrent use.
public final class TimestampService {
    private static final int BATCH_ITEMS_MAX = 256;

    private final CallResources resources;
    private final CallStatistics statistics;

    public TimestampService(CallResources resources) {
        this.resources = resources;
        this.statistics = resources.statistics();
    }

    /// Returns the service under two names: with its package, and without it, as one client calls
    /// it.
    public List<ServerServiceDefinition> services() {
        return List.of(
                assembled(KeyValueStoreGrpc.getServiceDescriptor()),
                assembled(dev.longboat.proto.alias.KeyValueStoreGrpc.getServiceDescriptor()));
    }

    private ServerServiceDefinition assembled(ServiceDescriptor generated) {
        ServiceAssembly service = new ServiceAssembly(generated);
        for (MethodDescriptor<?, ?> method : generated.getMethods()) {
            switch (String.valueOf(method.getBareMethodName())) {
                case "Get" -> service.method(method, keys(), unary(this::get));
                case "Del" -> service.method(method, keys(), unary(this::delete));
                case "Trim" -> service.method(method, keys(), unary(this::trim));
                case "Put" ->
                    service.method(
                            method,
                            inbound(KeyValueRequest.parser()),
                            new UnaryMethod<>(resources, this::put, TimestampReplies::inPlaceOfPut));
                case "GetRange" ->
                    service.method(method, ranges(), streamed((request, store, _, _) -> range(request, store)));
                case "DelRange" -> service.method(method, ranges(), streamed(this::deleteRange));
                case "GetAll" ->
                    service.method(
                            method,
                            keys(),
                            batched(BatchPolicy.toTheEnd(), (requests, store, _) -> getAll(requests, store)));
                case "DelAll" ->
                    service.method(
                            method, keys(), batched(BatchPolicy.inChunksOf(PurgedRange.CHUNK_KEYS), this::deleteAll));
                case "PutAll" ->
                    service.method(
                            method,
                            inbound(KeyValueRequest.parser()),
                            new BatchedMethod<>(
                                    resources,
                                    BatchPolicy.asTheyCome(BATCH_ITEMS_MAX),
                                    this::putAll,
                                    TimestampReplies::inPlaceOfPut));
                default ->
                    throw new IllegalStateException(
                            "the timestamp interface has no call " + method.getFullMethodName());
            }
        }
        return service.build();
    }

    private void get(KeyRequest request, Responder responder) {
        statistics.gets().increment();
        Optional<Key> key = Texts.key(request.getKeyBytes());
        if (key.isEmpty()) {
            responder.answer(TimestampReplies.blank(request.getKey()));
            return;
        }
        View view = View.NEWEST.within(bound(request.getVer())).skippingForgotten();
        answer(responder.store().tryGet(key.get(), view), key.get(), view, responder);
    }

    private void answer(Lookup lookup, Key key, View view, Responder responder) {
        switch (lookup) {
            case Lookup.Found found -> responder.answer(TimestampReplies.of(found.pair()));
            case Lookup.Absent _ -> responder.answer(TimestampReplies.blank(key.text()));
            case Lookup.OnDisk _ -> {
                Runnable read = () -> responder.answer(
                        TimestampReplies.of(key.text(), responder.store().get(key, view)));
                resources.readers().readConfirmed(responder, read);
            }
            case Lookup.Unconfirmed(var later) ->
                Reading.when(later, responder, now -> answer(now, key, view, responder));
        }
    }

    private ReplySource range(dev.longboat.proto.project.KeyRange request, GuardedStore store) {
        statistics.ranges().increment();
        return new TimestampRange(
                store,
                KeyRange.between(from(request), to(request)),
                bound(Math.max(request.getFr().getVer(), request.getTo().getVer())));
    }

    private CompletableFuture<ReplySource> getAll(List<KeyRequest> requests, GuardedStore store) {
        View.Bound bound =
                bound(requests.stream().mapToLong(KeyRequest::getVer).max().orElse(0));
        return store.barrier().thenApply(_ -> {
            View view = View.NEWEST.within(bound).skippingForgotten();
            return answers(requests, store.locally(() -> store.snapshot(view)));
        });
    }

    /// @param moment is closed with the source
    private ReplySource answers(List<KeyRequest> requests, GuardedSnapshot moment) {
        Stream<Reply> answers = requests.stream().map(request -> {
            statistics.gets().increment();
            Optional<Key> key = Texts.key(request.getKeyBytes());
            return TimestampReplies.of(request.getKey(), key.flatMap(moment::get));
        });
        return ReplySource.of(answers.iterator(), moment);
    }

    private void put(KeyValueRequest request, Responder responder) {
        Optional<Transaction> put = transaction(request);
        if (put.isEmpty()) {
            responder.answer(TimestampReplies.refusedPut(request.getKey()));
            return;
        }
        Writing.commit(responder, put::get, commit -> {
            statistics.sets().increment();
            OperationResult.Put done = (OperationResult.Put) commit.results().getFirst();
            Runnable answer = () -> responder.done(TimestampReplies.put(done, responder.connectionBudget()));
            if (done.previous().map(previous -> previous.value().isLoaded()).orElse(true)) {
                answer.run();
            } else {
                resources.readers().execute(responder.connectionBudget(), () -> Writing.tell(responder, answer));
            }
        });
    }

    private static Optional<Transaction> transaction(KeyValueRequest request) {
        return Texts.key(request.getKeyBytes())
                .map(key -> Transaction.of(new Operation.Put(key, NewValue.of(SharedBytes.of(request.getValBytes()))))
                        .keepingPrevious());
    }

    private CompletableFuture<ReplySource> putAll(
            List<KeyValueRequest> requests, GuardedStore store, ConnectionBudget budget) {
        Optional<GuardedSnapshot> before = snapshotBefore(store);
        try {
            return InOrder.replies(requests, request -> beginPut(request, store, budget))
                    .thenApply(replies -> before.map(held -> ReplySource.ofDoneWork(replies, held, held::close))
                            .orElseGet(() -> ReplySource.ofDoneWork(replies)));
        } catch (RuntimeException e) {
            before.ifPresent(GuardedSnapshot::close);
            throw e;
        }
    }

    /// Returns a snapshot from which nothing is read. It tells whether the files of the old values
    /// are in the way, which the results of puts cannot. A store that has failed or is closed gives
    /// none, and each put then reports that for itself.
    private static Optional<GuardedSnapshot> snapshotBefore(GuardedStore store) {
        try {
            return Optional.of(store.locally(store::snapshot));
        } catch (StoreFailedException | StoreClosedException _) {
            return Optional.empty();
        }
    }

    private CompletableFuture<Supplier<Reply>> beginPut(
            KeyValueRequest request, GuardedStore store, ConnectionBudget budget) {
        return transaction(request)
                .map(put -> store.commitAsync(put, budget.caller())
                        .handle((commit, thrown) -> answerToPut(commit, thrown, budget)))
                .orElseGet(
                        () -> CompletableFuture.completedFuture(() -> TimestampReplies.refusedPut(request.getKey())));
    }

    private Supplier<Reply> answerToPut(Commit commit, Throwable thrown, ConnectionBudget budget) {
        if (thrown != null) {
            return InOrder.instead(Failures.ofWrite(thrown), TimestampReplies::inPlaceOfPut);
        }
        statistics.sets().increment();
        OperationResult.Put done = (OperationResult.Put) commit.results().getFirst();
        return () -> TimestampReplies.put(done, budget);
    }

    private void delete(KeyRequest request, Responder responder) {
        remove(request, responder, TimestampService::purge);
    }

    private void trim(KeyRequest request, Responder responder) {
        remove(request, responder, key -> new Operation.Trim(KeyRange.only(key), 1));
    }

    private void remove(KeyRequest request, Responder responder, Function<Key, Operation> operation) {
        Optional<Key> key = Texts.key(request.getKeyBytes());
        if (key.isEmpty()) {
            responder.answer(TimestampReplies.blank(request.getKey()));
            return;
        }
        ConnectionBudget budget = responder.connectionBudget();
        Removals removals = new Removals(responder::store, resources.readers().steps(responder), budget);
        Writing.start(responder, () -> removals.remove(List.of(key.get()), operation), removed -> {
            statistics.deletes().increment();
            Runnable answer = () -> {
                try (removed) {
                    responder.done(TimestampReplies.of(request.getKey(), removed.of(key.get())));
                }
            };
            resources.readers().execute(budget, () -> Writing.tell(responder, answer));
        });
    }

    private static Operation purge(Key key) {
        return new Operation.Purge(KeyRange.only(key));
    }

    private ReplySource deleteRange(
            dev.longboat.proto.project.KeyRange request, GuardedStore store, ConnectionBudget budget, Runnable signal) {
        Removals removals = new Removals(() -> store, resources.readers().furtherSteps(budget), budget);
        return new PurgedRange(store, removals, from(request), to(request), statistics.deletes()::increment, signal);
    }

    private CompletableFuture<ReplySource> deleteAll(
            List<KeyRequest> requests, GuardedStore store, ConnectionBudget budget) {
        Set<Key> keys = new LinkedHashSet<>();
        requests.forEach(request -> Texts.key(request.getKeyBytes()).ifPresent(keys::add));
        Removals removals = new Removals(() -> store, resources.readers().steps(budget), budget);
        CompletableFuture<Removed> removal =
                store.barrier().thenCompose(_ -> removals.remove(keys, TimestampService::purge));
        return removal.thenApply(removed -> {
            statistics.deletes().add(removed.found().size());
            Set<Key> answered = new LinkedHashSet<>();
            Stream<Reply> answers = requests.stream()
                    .map(request -> Texts.key(request.getKeyBytes())
                            .filter(answered::add)
                            .flatMap(removed::of)
                            .map(TimestampReplies::removed)
                            .orElseGet(() -> TimestampReplies.blank(request.getKey())));
            return ReplySource.ofDoneWork(answers.iterator(), removed.before(), removed::close);
        });
    }

    /// Returns the bound that sees versions up to this one. If the version is not positive, there
    /// is no bound.
    private static View.Bound bound(long version) {
        return version <= 0 ? new View.Unbounded() : new View.StampMax(version);
    }

    private static byte[] from(dev.longboat.proto.project.KeyRange request) {
        return request.getFr().getKeyBytes().toByteArray();
    }

    /// Returns the end of a range that includes its last key: the first possible key after that
    /// one.
    private static byte[] to(dev.longboat.proto.project.KeyRange request) {
        ByteString last = request.getTo().getKeyBytes();
        return last.concat(ByteString.copyFrom(new byte[1])).toByteArray();
    }

    private <Q> UnaryMethod<Q> unary(UnaryMethod.Handler<Q> handler) {
        return new UnaryMethod<>(resources, handler, TimestampReplies::inPlaceOf);
    }

    private <Q> StreamedMethod<Q> streamed(StreamedMethod.Opener<Q> opener) {
        return new StreamedMethod<>(resources, opener, TimestampReplies::inPlaceOf);
    }

    private <Q> BatchedMethod<Q> batched(BatchPolicy batchPolicy, BatchedMethod.Batches<Q> batches) {
        return new BatchedMethod<>(resources, batchPolicy, batches, TimestampReplies::inPlaceOf);
    }

    private static ReceivedMarshaller<KeyRequest> keys() {
        return inbound(KeyRequest.parser());
    }

    private static ReceivedMarshaller<dev.longboat.proto.project.KeyRange> ranges() {
        return inbound(dev.longboat.proto.project.KeyRange.parser());
    }
}
