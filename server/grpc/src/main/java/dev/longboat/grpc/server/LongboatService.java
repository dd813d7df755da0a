package dev.longboat.grpc.server;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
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
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.DiffRequest;
import dev.longboat.proto.v1.EraseMessageRequest;
import dev.longboat.proto.v1.EraseRequest;
import dev.longboat.proto.v1.FindRevisionRequest;
import dev.longboat.proto.v1.FoldersRequest;
import dev.longboat.proto.v1.GetLeaseRequest;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.GrantLeaseRequest;
import dev.longboat.proto.v1.HistoryRequest;
import dev.longboat.proto.v1.LargeChangesRequest;
import dev.longboat.proto.v1.ListHorizonsRequest;
import dev.longboat.proto.v1.ListLeasesRequest;
import dev.longboat.proto.v1.LogRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.RenewLeaseRequest;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.RevokeLeaseRequest;
import dev.longboat.proto.v1.StatRequest;
import dev.longboat.proto.v1.SweepRequest;
import dev.longboat.proto.v1.TimelineRequest;
import dev.longboat.proto.v1.Transaction;
import dev.longboat.proto.v1.TrimToRequest;
import dev.longboat.proto.v1.UndoBatchRequest;
import dev.longboat.proto.v1.UndoRequest;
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
        SurveyOperations surveys = new SurveyOperations(resources, looks);
        LogOperations logs = new LogOperations(resources, looks);
        PointOperations resolving = new PointOperations(resources, WriteMode.RESOLVE);
        return new ServiceAssembly(LongboatGrpc.getServiceDescriptor())
                .method(LongboatGrpc.getSetMethod(), received(SetCommand::decode), unary(operations.points()::set))
                .method(
                        LongboatGrpc.getGetMethod(),
                        received(GetRequest.parser()),
                        unary((request, responder) -> operations.points().get(request, responder)))
                .method(
                        LongboatGrpc.getDeleteMethod(),
                        received(DeleteRequest.parser()),
                        unary(operations.points()::delete))
                .method(
                        LongboatGrpc.getTransactMethod(),
                        received(Transaction.parser()),
                        unary(operations.transactions()::transact))
                .method(LongboatGrpc.getResolveSetMethod(), received(SetCommand::decode), unary(resolving::set))
                .method(
                        LongboatGrpc.getResolveDeleteMethod(),
                        received(DeleteRequest.parser()),
                        unary(resolving::delete))
                .method(
                        LongboatGrpc.getResolveTransactMethod(),
                        received(Transaction.parser()),
                        unary(new TransactOperation(resources, WriteMode.RESOLVE)::transact))
                .method(
                        LongboatGrpc.getStatMethod(),
                        received(StatRequest.parser()),
                        unary((_, responder) -> operations.statistics().stat(responder)))
                .method(
                        LongboatGrpc.getHistoryMethod(),
                        received(HistoryRequest.parser()),
                        unary((request, responder) -> operations.history().history(request, responder)))
                .method(
                        LongboatGrpc.getFindRevisionMethod(),
                        received(FindRevisionRequest.parser()),
                        unary((request, responder) -> operations.history().findRevision(request, responder)))
                .method(
                        LongboatGrpc.getListHorizonsMethod(),
                        received(ListHorizonsRequest.parser()),
                        unary((_, responder) -> operations.history().listHorizons(responder)))
                .method(
                        LongboatGrpc.getEraseMethod(),
                        received(EraseRequest.parser()),
                        unary(operations.history()::erase))
                .method(
                        LongboatGrpc.getSweepMethod(),
                        received(SweepRequest.parser()),
                        unary(new SweepOperation(resources)::sweep))
                .method(
                        LongboatGrpc.getTrimToMethod(),
                        received(TrimToRequest.parser()),
                        unary((request, responder) -> operations.history().trimTo(request, responder)))
                .method(LongboatGrpc.getRevertMethod(), received(RevertRequest.parser()), unary(reverts::revert))
                .method(LongboatGrpc.getUndoMethod(), received(UndoRequest.parser()), unary(reverts::undo))
                .method(
                        LongboatGrpc.getUndoBatchMethod(),
                        received(UndoBatchRequest.parser()),
                        unary(reverts::undoBatch))
                .method(LongboatGrpc.getLogMethod(), received(LogRequest.parser()), unary(logs::log))
                .method(LongboatGrpc.getDiffMethod(), received(DiffRequest.parser()), unary(logs::diff))
                .method(
                        LongboatGrpc.getEraseMessageMethod(),
                        received(EraseMessageRequest.parser()),
                        unary(logs::eraseMessage))
                .method(LongboatGrpc.getTimelineMethod(), received(TimelineRequest.parser()), unary(surveys::timeline))
                .method(
                        LongboatGrpc.getLargeChangesMethod(),
                        received(LargeChangesRequest.parser()),
                        unary(surveys::largeChanges))
                .method(LongboatGrpc.getFoldersMethod(), received(FoldersRequest.parser()), unary(surveys::folders))
                .method(LongboatGrpc.getGrantLeaseMethod(), received(GrantLeaseRequest.parser()), unary(leases::grant))
                .method(
                        LongboatGrpc.getRenewLeaseMethod(),
                        received(RenewLeaseRequest.parser()),
                        unary((request, responder) -> leases.renew(request, responder)))
                .method(
                        LongboatGrpc.getRevokeLeaseMethod(),
                        received(RevokeLeaseRequest.parser()),
                        unary(leases::revoke))
                .method(
                        LongboatGrpc.getGetLeaseMethod(),
                        received(GetLeaseRequest.parser()),
                        unary((request, responder) -> leases.get(request, responder)))
                .method(
                        LongboatGrpc.getListLeasesMethod(),
                        received(ListLeasesRequest.parser()),
                        unary((request, responder) -> leases.list(request, responder)))
                .method(
                        LongboatGrpc.getRangeMethod(),
                        received(RangeRequest.parser()),
                        StreamedMethod.ofView(
                                resources,
                                RangeRequest::getView,
                                (request, store, _, signal) -> range(request, store, signal)))
                .method(
                        LongboatGrpc.getWatchMethod(),
                        received(WatchRequest.parser()),
                        new StreamedMethod<>(resources, this::watch))
                .method(
                        LongboatGrpc.getGetStreamMethod(),
                        received(GetRequest.parser()),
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

    private ReplySource range(RangeRequest request, GuardedStore store, Runnable signal) {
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

    private static <M extends Message> ReceivedMarshaller<M> received(Parser<M> parser) {
        return received(ReceivedMarshaller.Decoder.of(parser));
    }

    private static <T> ReceivedMarshaller<T> received(ReceivedMarshaller.Decoder<T> decoder) {
        return new ReceivedMarshaller<>(decoder, Limits.REQUEST_BYTES_MAX);
    }
}
