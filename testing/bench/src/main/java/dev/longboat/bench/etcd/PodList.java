package dev.longboat.bench.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.WireFormat;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RangeResponse;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/// Lists all Pods in pages at one revision, and checks every key and the length of its value.
/// Immutable.
record PodList(int pods, int pageKeys) {
    private static final MethodDescriptor<RangeRequest, RangeResponse> RANGE = KVGrpc.getRangeMethod().toBuilder()
            .setResponseMarshaller(new WithoutValues())
            .build();

    /// Lists over a connection of its own, and returns the seconds that this took.
    double run(int port) {
        long startNanos = System.nanoTime();
        RangeRequest.Builder request = RangeRequest.newBuilder()
                .setKey(Kind.POD.key(0))
                .setRangeEnd(Kind.POD.end())
                .setLimit(pageKeys);
        int listed = 0;
        try (EtcdClient client = new EtcdClient(port)) {
            while (true) {
                RangeResponse page = ClientCalls.blockingUnaryCall(
                        client.channel(),
                        RANGE,
                        CallOptions.DEFAULT.withDeadlineAfter(EtcdClient.TIMEOUT),
                        request.build());
                if (listed == 0) {
                    request.setRevision(page.getHeader().getRevision());
                }
                for (KeyValue pod : page.getKvsList()) {
                    ByteString expected = Kind.POD.key(listed++);
                    if (!pod.getKey().equals(expected) || pod.getModRevision() > request.getRevision()) {
                        throw new IllegalStateException("the list lacks " + expected.toStringUtf8() + " as of revision "
                                + request.getRevision());
                    }
                }
                if (!page.getMore()) {
                    break;
                }
                request.setKey(page.getKvsList().getLast().getKey().concat(ByteString.copyFromUtf8("\0")));
            }
        }
        if (listed != pods) {
            throw new IllegalStateException("the list has " + listed + " Pods instead of " + pods);
        }
        return (System.nanoTime() - startNanos) / 1e9;
    }

    /// Drops each value as soon as it is checked. With whole pages on the heap, the pauses of this
    /// program's garbage collector would count as the latency of writes. Immutable.
    private static final class WithoutValues implements MethodDescriptor.Marshaller<RangeResponse> {
        @Override
        public InputStream stream(RangeResponse page) {
            return page.toByteString().newInput();
        }

        @Override
        public RangeResponse parse(InputStream bytes) {
            CodedInputStream in = CodedInputStream.newInstance(bytes, 64 << 10);
            ExtensionRegistryLite none = ExtensionRegistryLite.getEmptyRegistry();
            RangeResponse.Builder page = RangeResponse.newBuilder();
            try {
                for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                    switch (WireFormat.getTagFieldNumber(tag)) {
                        case RangeResponse.HEADER_FIELD_NUMBER -> in.readMessage(page.getHeaderBuilder(), none);
                        case RangeResponse.KVS_FIELD_NUMBER ->
                            page.addKvs(checked(in.readMessage(KeyValue.parser(), none)));
                        case RangeResponse.MORE_FIELD_NUMBER -> page.setMore(in.readBool());
                        default -> in.skipField(tag);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return page.build();
        }

        private static KeyValue checked(KeyValue pod) {
            if (pod.getValue().size() != Kind.POD.valueBytes()) {
                throw new IllegalStateException(
                        "the list has a wrong value for " + pod.getKey().toStringUtf8());
            }
            return pod.toBuilder().clearValue().build();
        }
    }
}
