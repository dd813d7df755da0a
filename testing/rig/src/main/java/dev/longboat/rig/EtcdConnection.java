package dev.longboat.rig;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import com.google.protobuf.UnsafeByteOperations;
import dev.longboat.api.Value;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.lite.ProtoLiteUtils;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/// A client of etcd's `etcdserverpb.KV` that makes one call after the other. Confined to one thread
/// at a time.
///
/// It writes and reads the few fields that matter by their numbers, so that etcd's interface need
/// not be compiled:
///
/// ```
/// Put          key 1, value 2                              answer: header 1
/// DeleteRange  key 1                                       answer: header 1
/// Txn          steps 2, each a Put 2 or a DeleteRange 3    answer: header 1
/// Range        key 1, end 2                                answer: header 1, pairs 2
/// Status       (of the service Maintenance)                answer: header 1, leader 4
/// header       member 2, revision 3
/// pair         key 1, revision 3, value 5
/// ```
final class EtcdConnection extends StubConnection {

    EtcdConnection(String endpoint) {
        super(endpoint);
    }

    @Override
    public CompletableFuture<Answer> write(List<Change> changes) {
        Change first = changes.getFirst();
        try {
            UnknownFieldSet answer = changes.size() == 1
                    ? call(first.isDelete() ? "DeleteRange" : "Put", request(first))
                    : call("Txn", transaction(changes));
            return CompletableFuture.completedFuture(new Answer.Done(number(header(answer), 3)));
        } catch (StatusRuntimeException e) {
            return CompletableFuture.completedFuture(new Answer.Unknown(e.toString()));
        }
    }

    private static UnknownFieldSet.Builder request(Change change) {
        UnknownFieldSet.Builder request = of(change.key());
        change.value().ifPresent(value -> request.addField(2, holding(UnsafeByteOperations.unsafeWrap(value.bytes()))));
        return request;
    }

    private static UnknownFieldSet.Builder transaction(List<Change> changes) {
        Field.Builder steps = Field.newBuilder();
        for (Change change : changes) {
            Field request = holding(request(change).build().toByteString());
            steps.addLengthDelimited(UnknownFieldSet.newBuilder()
                    .addField(change.isDelete() ? 3 : 2, request)
                    .build()
                    .toByteString());
        }
        return UnknownFieldSet.newBuilder().addField(2, steps.build());
    }

    @Override
    public CompletableFuture<Optional<Held>> read(String key) {
        try {
            return CompletableFuture.completedFuture(
                    pairs(of(key)).stream().findFirst().map(pair -> new Held(value(pair), number(pair, 3))));
        } catch (StatusRuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void scan(String prefix, BiConsumer<String, Value> pairs) {
        pairs(below(prefix)).forEach(pair -> pairs.accept(bytes(pair, 1).toStringUtf8(), value(pair)));
    }

    /// Returns whether the node at the other end leads its cluster.
    boolean isToLeader() {
        UnknownFieldSet status = call("Maintenance", "Status", UnknownFieldSet.newBuilder());
        return number(status, 4) == number(header(status), 2);
    }

    private List<UnknownFieldSet> pairs(UnknownFieldSet.Builder range) {
        return call("Range", range).getField(2).getLengthDelimitedList().stream()
                .map(EtcdConnection::message)
                .toList();
    }

    private UnknownFieldSet call(String method, UnknownFieldSet.Builder request) {
        return call("KV", method, request);
    }

    private UnknownFieldSet call(String service, String method, UnknownFieldSet.Builder request) {
        MethodDescriptor<UnknownFieldSet, UnknownFieldSet> descriptor = MethodDescriptor.newBuilder(
                        ProtoLiteUtils.marshaller(UnknownFieldSet.getDefaultInstance()),
                        ProtoLiteUtils.marshaller(UnknownFieldSet.getDefaultInstance()))
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("etcdserverpb." + service + "/" + method)
                .build();
        return ClientCalls.blockingUnaryCall(channel(), descriptor, CallOptions.DEFAULT, request.build());
    }

    private static UnknownFieldSet.Builder of(String key) {
        return UnknownFieldSet.newBuilder().addField(1, holding(ByteString.copyFromUtf8(key)));
    }

    /// Returns the range of all keys that start with `prefix`. It ends before the first key behind
    /// them.
    private static UnknownFieldSet.Builder below(String prefix) {
        byte[] end = prefix.getBytes(StandardCharsets.UTF_8);
        end[end.length - 1]++;
        return of(prefix).addField(2, holding(ByteString.copyFrom(end)));
    }

    private static Field holding(ByteString bytes) {
        return Field.newBuilder().addLengthDelimited(bytes).build();
    }

    private static UnknownFieldSet message(ByteString bytes) {
        CodedInputStream in = bytes.newCodedInput();
        in.enableAliasing(true); // values may be long
        try {
            return UnknownFieldSet.newBuilder().mergeFrom(in).build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static UnknownFieldSet header(UnknownFieldSet answer) {
        return message(bytes(answer, 1));
    }

    private static Value value(UnknownFieldSet pair) {
        return pair.hasField(5) ? Value.wrap(bytes(pair, 5).toByteArray()) : Value.EMPTY;
    }

    private static ByteString bytes(UnknownFieldSet message, int field) {
        return message.getField(field).getLengthDelimitedList().getFirst();
    }

    private static long number(UnknownFieldSet message, int field) {
        return message.hasField(field) ? message.getField(field).getVarintList().getFirst() : 0;
    }
}
