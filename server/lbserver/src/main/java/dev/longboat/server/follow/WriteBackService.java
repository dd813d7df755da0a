package dev.longboat.server.follow;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.longboat.access.Origin;
import dev.longboat.access.Principal;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.OneByOne;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.grpc.method.ReceivedMarshaller;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.internal.WriteBackGrpc;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.BindableService;
import io.grpc.Grpc;
import io.grpc.ServerServiceDefinition;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/// Offers a [WriteBack] to `lbclient`. Its calls wait for etcd, and so take turns on one thread.
/// Safe for concurrent use.
public final class WriteBackService implements BindableService {
    /// The longest response with several values. The caller asks for fewer then.
    private static final int RESPONSE_BYTES_MAX = 4 << 20;

    private final CallResources resources;
    private final WriteBack etcd;
    private final ReaderPool turns;

    public WriteBackService(CallResources resources, WriteBack etcd) {
        this.resources = resources;
        this.etcd = etcd;
        this.turns = OneByOne.pool(resources.readers());
    }

    @Override
    public ServerServiceDefinition bindService() {
        ReceivedMarshaller<BytesValue> requests = ReceivedMarshaller.received(BytesValue.parser());
        UnaryMethod<BytesValue> probe = new UnaryMethod<>(
                resources, (_, responder) -> responder.answer(Reply.of(BytesValue.getDefaultInstance())));
        UnaryMethod<BytesValue> prefix = inTurn((_, _) -> ByteString.copyFromUtf8(etcd.prefix()));
        return new ServiceAssembly(WriteBackGrpc.getServiceDescriptor())
                .method(WriteBackGrpc.getProbeMethod(), requests, probe)
                .method(WriteBackGrpc.getPrefixMethod(), requests, prefix)
                .method(WriteBackGrpc.getCheckMethod(), requests, inTurn(this::check))
                .method(WriteBackGrpc.getTxnMethod(), requests, (call, headers) -> {
                    Origin from = Origin.of(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
                    return inTurn((by, request) -> transact(by, from, request)).startCall(call, headers);
                })
                .build();
    }

    private UnaryMethod<BytesValue> inTurn(BiFunction<Principal, ByteString, ByteString> work) {
        return new UnaryMethod<>(resources, (request, responder) -> {
            etcd.admit(responder.store().principal());
            turns.write(
                    responder,
                    () -> responder.done(
                            Reply.of(BytesValue.of(work.apply(responder.store().principal(), request.getValue())))));
        });
    }

    private ByteString check(Principal by, ByteString folder) {
        etcd.check(by, folder);
        return ByteString.EMPTY;
    }

    private ByteString transact(Principal by, Origin from, ByteString request) {
        try {
            TxnResponse response = etcd.transact(by, from, TxnRequest.parseFrom(request));
            IntStream pairs = response.getResponsesList().stream()
                    .mapToInt(it -> it.getResponseRange().getKvsCount());
            if (response.getSerializedSize() > RESPONSE_BYTES_MAX && pairs.sum() > 1) {
                throw tooLarge("etcd's response is larger than max");
            }
            return response.toByteString();
        } catch (InvalidProtocolBufferException e) {
            throw new RefusedException(ErrorReason.MESSAGE_MALFORMED, "this is no TxnRequest of etcd");
        } catch (EtcdException e) {
            String why = String.valueOf(e.getMessage());
            throw e.isTooLarge() ? tooLarge(why) : new RefusedException(ErrorReason.NUMBER_OUT_OF_RANGE, why);
        }
    }

    private static RefusedException tooLarge(String why) {
        return new RefusedException(ErrorReason.TRANSACTION_TOO_LARGE, why);
    }
}
