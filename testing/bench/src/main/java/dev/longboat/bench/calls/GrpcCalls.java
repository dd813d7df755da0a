package dev.longboat.bench.calls;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.longboat.bench.calls.Calls.check;
import static dev.longboat.bench.calls.Calls.folder;
import static dev.longboat.bench.calls.Calls.giving;
import static dev.longboat.bench.calls.Calls.once;

import com.google.protobuf.ByteString;
import dev.longboat.proto.v1.Condition;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.DiffRequest;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.GrantLeaseRequest;
import dev.longboat.proto.v1.HistoryRequest;
import dev.longboat.proto.v1.LogRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.Note;
import dev.longboat.proto.v1.Operation;
import dev.longboat.proto.v1.RangeChunk;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.ReadView;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.RevokeLeaseRequest;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.Transaction;
import dev.longboat.proto.v1.UndoRequest;
import dev.longboat.proto.v1.WatchRequest;
import dev.longboat.proto.v1.WatchResponse;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.util.Iterator;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Longboat's own API through plain stubs, with a connection for each caller. Immutable.
record GrpcCalls(int port) implements Calls {
    /// Returns a channel that is closed at the end of the slice.
    static ManagedChannel connect(int port, Input in) {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .directExecutor()
                .build();
        in.closing(channel::shutdownNow);
        return channel;
    }

    @Override
    public @Nullable Call call(Job job, Input in) throws Exception {
        ManagedChannel channel = connect(port, in);
        LongboatGrpc.LongboatBlockingStub stub = LongboatGrpc.newBlockingStub(channel);
        ByteString value = copyFromUtf8(in.value);
        ByteString own = copyFromUtf8(in.ownKey());
        Function<String, SetRequest.Builder> set =
                key -> SetRequest.newBuilder().setKey(copyFromUtf8(key)).setValue(value);
        LongSupplier setOwn =
                () -> stub.set(set.apply(in.ownKey()).build()).getWritten().getRevision();
        long now = stub.get(GetRequest.newBuilder().setKey(own).build()).getRevision();
        return switch (job) {
            case GET, GET_PAST -> {
                ReadView view = ReadView.newBuilder()
                        .setRevision(job == Job.GET ? 0 : now)
                        .build();
                yield giving(value.size(), () -> {
                    GetRequest.Builder get = GetRequest.newBuilder().setKey(copyFromUtf8(in.key()));
                    return stub.get(get.setView(view).build()).getValue().size();
                });
            }
            case LIST -> folder(() -> count(stub, in, false));
            case COUNT -> giving(Input.FOLDER, () -> count(stub, in, true));
            case HISTORY ->
                once(() -> {
                    HistoryRequest.Builder history = HistoryRequest.newBuilder().setKey(copyFromUtf8(in.key()));
                    check(stub.history(history.build()).getEventsCount() > 0);
                });
            case LOG ->
                giving(20, () -> {
                    LogRequest.Builder log = LogRequest.newBuilder().setPrefix(copyFromUtf8(in.folder()));
                    return stub.log(log.setLimit(20).build()).getEntriesCount();
                });
            case DIFF ->
                folder(() -> stub.diff(DiffRequest.newBuilder()
                                .setPrefix(copyFromUtf8(in.folder()))
                                .setFromRevision(1)
                                .setLimit(Input.FOLDER)
                                .build())
                        .getItemsCount());
            case SET -> once(() -> stub.set(set.apply(in.key()).build()));
            case SET_TTL ->
                once(() -> stub.set(
                        set.apply(in.key()).setTtlMs(Input.TTL.toMillis()).build()));
            case PUT ->
                once(() -> stub.set(set.apply(in.key()).setReturnPrevious(true).build()));
            case PUT_IF_ABSENT ->
                once(() -> {
                    SetRequest.Builder fresh = set.apply(in.prefix + in.freshName());
                    check(stub.transact(Transaction.newBuilder()
                                    .addConditions(Condition.newBuilder()
                                            .setKey(fresh.getKey())
                                            .setComparison(Condition.Comparison.EQUAL)
                                            .setExists(false))
                                    .addThen(Operation.newBuilder().setSet(fresh))
                                    .build())
                            .getSucceeded());
                });
            case DELETE ->
                once(() -> {
                    check(setOwn.getAsLong() > now);
                    check(stub.delete(DeleteRequest.newBuilder().setKey(own).build())
                            .getDeleted());
                });
            case PUT_ALL ->
                folder(() -> {
                    Transaction.Builder all = Transaction.newBuilder();
                    in.folderKeys()
                            .forEach(key -> all.addThen(Operation.newBuilder().setSet(set.apply(key))));
                    return stub.transact(all.build()).getResultsCount();
                });
            case WATCH -> {
                Iterator<WatchResponse> watch =
                        stub.watch(WatchRequest.newBuilder().setKey(own).build());
                watch.next();
                yield once(() -> {
                    check(setOwn.getAsLong() > now);
                    while (watch.next().getEventsCount() == 0) {
                        // This reply only reports progress.
                    }
                });
            }
            case UNDO ->
                giving(1, () -> {
                    SetRequest.Builder mistake =
                            set.apply(in.ownKey()).setNote(Note.newBuilder().setMessage("a mistake"));
                    long revision = stub.set(mistake.build()).getWritten().getRevision();
                    UndoRequest.Builder undo = UndoRequest.newBuilder().setRevision(revision);
                    return stub.undo(undo.build()).getKeys();
                });
            case REVERT ->
                giving(1, () -> {
                    RevertRequest.Builder revert = RevertRequest.newBuilder().setRevision(setOwn.getAsLong() - 1);
                    return stub.revert(revert.setKey(own).build()).getDeleted();
                });
            case LEASE ->
                once(() -> stub.revokeLease(RevokeLeaseRequest.newBuilder()
                        .setLease(stub.grantLease(GrantLeaseRequest.newBuilder()
                                        .setTtlMs(Input.TTL.toMillis())
                                        .build())
                                .getLease())
                        .build()));
            default -> null;
        };
    }

    private static long count(LongboatGrpc.LongboatBlockingStub stub, Input in, boolean countOnly) {
        long keys = 0;
        Iterator<RangeChunk> chunks = stub.range(RangeRequest.newBuilder()
                .setPrefix(copyFromUtf8(in.folder()))
                .setCountOnly(countOnly)
                .build());
        while (chunks.hasNext()) {
            RangeChunk chunk = chunks.next();
            keys += countOnly ? chunk.getEnd().getCount() : chunk.getPairsCount();
        }
        return keys;
    }
}
