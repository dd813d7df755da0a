package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.proto.v1.DeleteResponse;
import dev.longboat.proto.v1.GetResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SessionRequest;
import dev.longboat.proto.v1.SessionResponse;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.proto.v1.TransactResponse;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Serves multiplexed sessions by handing each request to the unary method, with its faults and its
/// check of rights. Unless it grants them, it answers like a server that knows none. Safe for
/// concurrent use.
final class MemorySessions implements ServerInterceptor {
    /// The requests that the sessions of all servers in this process have carried.
    static final AtomicInteger CARRIED_BY_ALL = new AtomicInteger();

    final AtomicInteger carried = new AtomicInteger();
    final AtomicInteger asked = new AtomicInteger();
    final AtomicInteger reset = new AtomicInteger();
    final AtomicInteger longestBody = new AtomicInteger();
    final Set<Stream> open = ConcurrentHashMap.newKeySet();
    volatile boolean isDeaf;
    volatile boolean grants = Multiplexing.configured() == Multiplexing.ALWAYS;
    private final ServerServiceDefinition service;

    MemorySessions(ServerServiceDefinition service) {
        this.service = service;
    }

    @Override
    @SuppressWarnings("unchecked") // Only sessions have this header.
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (!headers.containsKey(SharedSession.HEADER)) {
            return next.startCall(call, headers);
        }
        Stream stream = new Stream((ServerCall<SessionRequest, SessionResponse>) call, headers);
        open.add(stream);
        asked.incrementAndGet();
        Metadata response = new Metadata();
        if (grants) {
            response.put(SharedSession.HEADER, SharedSession.MULTIPLEXED);
        }
        call.sendHeaders(response);
        call.request(Integer.MAX_VALUE);
        return (ServerCall.Listener<Q>) stream;
    }

    /// One session. Sending is guarded by its monitor.
    final class Stream extends ServerCall.Listener<SessionRequest> {
        private final ServerCall<SessionRequest, SessionResponse> call;
        private final Metadata headers;
        private final AtomicInteger bodyBytes = new AtomicInteger();

        private final Map<Long, Request<?, ?>> requests = new ConcurrentHashMap<>();

        Stream(ServerCall<SessionRequest, SessionResponse> call, Metadata headers) {
            this.call = call;
            this.headers = headers;
        }

        @Override
        public void onMessage(SessionRequest item) {
            longestBody.accumulateAndGet(bodyBytes.addAndGet(5 + item.getSerializedSize()), Math::max);
            if (isDeaf) {
                return;
            }
            switch (item.getOperationCase()) {
                case GET -> new Request<>(item, LongboatGrpc.getGetMethod()).start(item.getGet());
                case SET -> new Request<>(item, LongboatGrpc.getSetMethod()).start(item.getSet());
                case DELETE -> new Request<>(item, LongboatGrpc.getDeleteMethod()).start(item.getDelete());
                case TRANSACT -> new Request<>(item, LongboatGrpc.getTransactMethod()).start(item.getTransact());
                case STAT, OPERATION_NOT_SET -> {
                    assertThat(item.getCancel()).isTrue();
                    Optional.ofNullable(requests.get(item.getId())).ifPresent(Request::cancel);
                }
            }
        }

        @Override
        public void onHalfClose() {
            end(Status.OK.asRuntimeException());
        }

        @Override
        public void onCancel() {
            reset.incrementAndGet();
            open.remove(this);
            requests.values().forEach(Request::cancel);
        }

        synchronized void end(StatusRuntimeException how) {
            if (open.remove(this)) {
                call.close(how.getStatus(), Objects.requireNonNullElseGet(how.getTrailers(), Metadata::new));
            }
        }

        private synchronized void send(SessionResponse response) {
            if (requests.remove(response.getId()) != null && open.contains(this)) {
                call.sendMessage(response);
            }
        }

        /// One request, as the unary method sees it. Confined to the session's executor.
        private final class Request<Q, R> extends ServerCall<Q, R> {
            private final SessionRequest item;
            private final MethodDescriptor<Q, R> method;
            private final SessionResponse.Builder response = SessionResponse.newBuilder();
            private ServerCall.Listener<Q> listener = new ServerCall.Listener<>() {};

            Request(SessionRequest item, MethodDescriptor<Q, R> method) {
                this.item = item;
                this.method = method;
            }

            void start(Q request) {
                carried.incrementAndGet();
                CARRIED_BY_ALL.incrementAndGet();
                requests.put(item.getId(), this);
                Metadata own = new Metadata();
                own.merge(headers);
                if (!item.getFreshness().isEmpty()) {
                    own.put(Bookmark.HEADER, item.getFreshness());
                }
                @SuppressWarnings("unchecked") // It has the name of the method.
                var served = (ServerMethodDefinition<Q, R>) service.getMethod(method.getFullMethodName());
                listener = served.getServerCallHandler().startCall(this, own);
                listener.onMessage(request);
                listener.onHalfClose();
            }

            void cancel() {
                listener.onCancel();
                close(Status.CANCELLED, new Metadata());
            }

            @Override
            public void sendMessage(R result) {
                switch (result) {
                    case GetResponse get when get.getValue().size() > 16 << 10 -> response.setDeclined(true);
                    case GetResponse get -> response.setGet(get);
                    case SetResponse set -> response.setSet(set);
                    case DeleteResponse delete -> response.setDelete(delete);
                    default -> response.setTransact((TransactResponse) result);
                }
            }

            @Override
            public void close(Status status, Metadata trailers) {
                if (!status.isOk()) {
                    response.setError(StatusProto.fromStatusAndTrailers(status, trailers));
                }
                send(response.setId(item.getId()).build());
            }

            @Override
            public void request(int messages) {}

            @Override
            public void sendHeaders(Metadata sent) {}

            @Override
            public boolean isCancelled() {
                return false;
            }

            @Override
            public MethodDescriptor<Q, R> getMethodDescriptor() {
                return method;
            }
        }
    }
}
