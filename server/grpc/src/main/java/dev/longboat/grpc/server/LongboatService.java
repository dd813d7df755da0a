package dev.longboat.grpc.server;

import static dev.longboat.grpc.method.UnaryMethod.Handler.reading;
import static dev.longboat.grpc.method.UnaryMethod.Handler.writing;

import dev.longboat.access.GuardedStore;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Limits;
import dev.longboat.calls.OneByOne;
import dev.longboat.calls.ReaderPool;
import dev.longboat.grpc.method.ReceivedMarshaller;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.StreamedMethod;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.WatchRequest;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;

/// Implements the service `longboat.v1.Longboat`. Its handlers never block, so the server can run
/// them with a direct executor. Safe for concurrent use.
///
/// ```java
/// NettyServerBuilder.forPort(50051)
///         .directExecutor()
///         .addService(new LongboatService(resources))
///         .build()
///         .start();
/// ```
public final class LongboatService implements BindableService {
    private final CallResources resources;

    public LongboatService(CallResources resources) {
        this.resources = resources;
    }

    @Override
    public ServerServiceDefinition bindService() {
        NativeOperations operations = NativeOperations.of(resources);
        LeaseOperations leases = new LeaseOperations(resources);
        ReaderPool looks = OneByOne.pool(resources.readers());
        RevertOperations reverts = new RevertOperations(resources, looks);
        HistoryOperations history = new HistoryOperations(resources);
        ReaderPool readers = resources.readers();
        PointOperations resolving = new PointOperations(resources, WriteMode.RESOLVE);
        return new ServiceAssembly(LongboatGrpc.getServiceDescriptor())
                .method(LongboatGrpc.getSetMethod(), received(SetCommand::decode), unary(operations.points()::set))
                .method(LongboatGrpc.getGetMethod(), unary(operations.points()::get))
                .method(LongboatGrpc.getDeleteMethod(), unary(operations.points()::delete))
                .method(LongboatGrpc.getTransactMethod(), unary(operations.transactions()::transact))
                .method(LongboatGrpc.getResolveSetMethod(), received(SetCommand::decode), unary(resolving::set))
                .method(LongboatGrpc.getResolveDeleteMethod(), unary(resolving::delete))
                .method(
                        LongboatGrpc.getResolveTransactMethod(),
                        unary(new TransactOperation(resources, WriteMode.RESOLVE)::transact))
                .method(
                        LongboatGrpc.getStatMethod(),
                        unary((_, responder) -> operations.statistics().stat(responder)))
                .method(LongboatGrpc.getHistoryMethod(), unary(history::history))
                .method(LongboatGrpc.getFindRevisionMethod(), unary(history::findRevision))
                .method(
                        LongboatGrpc.getListHorizonsMethod(),
                        unary(reading(readers, (_, store) -> HistoryOperations.horizons(store))))
                .method(LongboatGrpc.getEraseMethod(), unary(history::erase))
                .method(LongboatGrpc.getSweepMethod(), unary(new SweepOperation(resources)::sweep))
                .method(LongboatGrpc.getTrimToMethod(), unary(history::trimTo))
                .method(LongboatGrpc.getRevertMethod(), unary(reverts::revert))
                .method(LongboatGrpc.getUndoMethod(), unary(reverts::undo))
                .method(LongboatGrpc.getUndoBatchMethod(), unary(reverts::undoBatch))
                .method(LongboatGrpc.getLogMethod(), unary(reading(looks, LogOperations::log)))
                .method(LongboatGrpc.getDiffMethod(), unary(reading(looks, LogOperations::diff)))
                .method(LongboatGrpc.getEraseMessageMethod(), unary(writing(readers, LogOperations::eraseMessage)))
                .method(LongboatGrpc.getTimelineMethod(), unary(reading(looks, SurveyOperations::timeline)))
                .method(
                        LongboatGrpc.getLargeChangesMethod(),
                        unary((request, responder) -> SurveyOperations.largeChanges(request, responder, looks)))
                .method(LongboatGrpc.getFoldersMethod(), unary(reading(readers, SurveyOperations::folders)))
                .method(LongboatGrpc.getGrantLeaseMethod(), unary(leases::grant))
                .method(LongboatGrpc.getRenewLeaseMethod(), unary(leases::renew))
                .method(LongboatGrpc.getRevokeLeaseMethod(), unary(leases::revoke))
                .method(LongboatGrpc.getGetLeaseMethod(), unary(leases::get))
                .method(LongboatGrpc.getListLeasesMethod(), unary(leases::list))
                .method(
                        LongboatGrpc.getRangeMethod(),
                        StreamedMethod.ofView(resources, RangeRequest::getView, this::range))
                .method(LongboatGrpc.getWatchMethod(), new StreamedMethod<>(resources, this::watch))
                .method(
                        LongboatGrpc.getGetStreamMethod(),
                        StreamedMethod.ofView(
                                resources,
                                GetRequest::getView,
                                (request, store, _, _) -> new ValueSource(store, resources.statistics(), request)))
                .method(LongboatGrpc.getSetStreamMethod(), received(UploadPart::decode), new SetStreamMethod(resources))
                .method(
                        LongboatGrpc.getSessionMethod(),
                        received(SessionItem::decode),
                        new SessionMethod(resources, operations))
                .build();
    }

    private ReplySource range(RangeRequest request, GuardedStore store, ConnectionBudget budget, Runnable signal) {
        RangeQuery query = RangeQuery.of(request);
        CallStatistics statistics = resources.statistics();
        return new RangeSource(
                store, query, signal, (query.byPrefix() ? statistics.prefixes() : statistics.ranges())::increment);
    }

    private ReplySource watch(WatchRequest request, GuardedStore store, ConnectionBudget budget, Runnable signal) {
        return new WatchSource(resources, store, budget, request, signal);
    }

    private <Q> UnaryMethod<Q> unary(UnaryMethod.Handler<Q> handler) {
        return new UnaryMethod<>(resources, handler);
    }

    private static <T> ReceivedMarshaller<T> received(ReceivedMarshaller.Decoder<T> decoder) {
        return new ReceivedMarshaller<>(decoder, Limits.REQUEST_BYTES_MAX);
    }
}
