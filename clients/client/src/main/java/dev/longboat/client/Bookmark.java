package dev.longboat.client;

import dev.longboat.api.Freshness;
import dev.longboat.proto.v1.DeleteResponse;
import dev.longboat.proto.v1.EraseResponse;
import dev.longboat.proto.v1.FoldersResponse;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.GetResponse;
import dev.longboat.proto.v1.GetStreamResponse;
import dev.longboat.proto.v1.GrantLeaseResponse;
import dev.longboat.proto.v1.HistoryResponse;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RangeChunk;
import dev.longboat.proto.v1.RangeRequest;
import dev.longboat.proto.v1.RevertResponse;
import dev.longboat.proto.v1.RevokeLeaseResponse;
import dev.longboat.proto.v1.SessionResponse;
import dev.longboat.proto.v1.SetResponse;
import dev.longboat.proto.v1.StatResponse;
import dev.longboat.proto.v1.SweepResponse;
import dev.longboat.proto.v1.TransactResponse;
import dev.longboat.proto.v1.TrimToResponse;
import dev.longboat.proto.v1.UndoBatchResponse;
import dev.longboat.proto.v1.UndoResponse;
import dev.longboat.proto.v1.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall;
import io.grpc.ForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;

/// Remembers the highest revision that a client has written or seen, and tells the nodes how fresh
/// each read must be (K14). All calls of the client pass through it. Safe for concurrent use.
///
/// A write that fails may have made a revision that no answer names. This is a *gap*. While one is
/// open, a read of the client's own writes asks for the newest, and its answer closes the gap.
final class Bookmark implements ClientInterceptor {
    static final Metadata.Key<String> HEADER = Metadata.Key.of("longboat-freshness", Metadata.ASCII_STRING_MARSHALLER);

    private static final CallOptions.Key<Freshness> WANTED =
            CallOptions.Key.createWithDefault("freshness", Freshness.NEWEST);

    /// The highest number that the header may have.
    private static final long NUMBER_MAX = 999_999_999_999_999_999L;

    private final LongAccumulator revision = new LongAccumulator(Math::max, 0);
    private final AtomicLong gapsOpened = new AtomicLong();
    private final LongAccumulator gapsClosed = new LongAccumulator(Math::max, 0);

    /// Returns a channel whose reads ask for this freshness.
    static Channel asking(Channel channel, Freshness wanted) {
        if (wanted instanceof Freshness.Newest) {
            return channel;
        }
        return ClientInterceptors.intercept(channel, new ClientInterceptor() {
            @Override
            public <Q, R> ClientCall<Q, R> interceptCall(
                    MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                return next.newCall(method, options.withOption(WANTED, wanted));
            }
        });
    }

    /// Returns whether a method reads keys, and so goes by a freshness.
    static boolean readsKeys(MethodDescriptor<?, ?> method) {
        return method.equals(LongboatGrpc.getGetMethod())
                || method.equals(LongboatGrpc.getRangeMethod())
                || method.equals(LongboatGrpc.getGetStreamMethod());
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        ClientCall<Q, R> call = next.newCall(method, options);
        return LongboatGrpc.SERVICE_NAME.equals(method.getServiceName())
                ? new MarkedCall<>(call, method, options.getOption(WANTED))
                : call;
    }

    /// Returns the revision that an answer names, or 0.
    @SuppressWarnings("IfChainToSwitch") // A short command should not wait for a switch to be generated.
    static long revisionOf(Object answer) {
        if (answer instanceof GetResponse get) {
            return get.getRevision();
        } else if (answer instanceof GetStreamResponse part) {
            return part.getHead().getRevision();
        } else if (answer instanceof SetResponse set) {
            return set.getWritten().getRevision();
        }
        return switch (answer) {
            case SessionResponse item ->
                switch (item.getResultCase()) {
                    case GET -> revisionOf(item.getGet());
                    case SET -> revisionOf(item.getSet());
                    case DELETE -> revisionOf(item.getDelete());
                    case TRANSACT -> revisionOf(item.getTransact());
                    case STAT -> revisionOf(item.getStat());
                    case ERROR, RESULT_NOT_SET -> 0;
                };
            case DeleteResponse delete -> delete.getRevision();
            case TransactResponse commit -> commit.getRevision();
            case RangeChunk chunk ->
                Math.max(chunk.getRevision(), chunk.getEnd().getRevision());
            case WatchResponse batch -> batch.getRevision();
            case HistoryResponse page
            when page.getEventsCount() > 0 -> page.getEvents(0).getVersion().getRevision();
            case FoldersResponse page -> page.getRevision();
            case EraseResponse erased -> erased.getRevision();
            case SweepResponse swept -> swept.getRevision();
            case RevertResponse reverted -> reverted.getRevision();
            case UndoResponse undone -> undone.getRevision();
            case UndoBatchResponse batch -> batch.getUndone().getRevision();
            case GrantLeaseResponse granted -> granted.getRevision();
            case RevokeLeaseResponse revoked -> revoked.getRevision();
            case StatResponse stat -> stat.getRevision();
            default -> 0;
        };
    }

    /// Returns whether an answer may stand for a change whose revision it does not name.
    private static boolean opensGap(Object answer) {
        return answer instanceof TrimToResponse || (answer instanceof SessionResponse item && item.hasError());
    }

    private static boolean readsThePresent(Object request) {
        return switch (request) {
            case GetRequest get -> get.getView().getRevision() == 0;
            case RangeRequest range -> range.getView().getRevision() == 0;
            default -> false;
        };
    }

    /// One call, whose answers move the bookmark. Safe for concurrent use by its caller and its
    /// executor.
    private final class MarkedCall<Q, R> extends ForwardingClientCall.SimpleForwardingClientCall<Q, R> {
        private final MethodDescriptor<Q, R> method;
        private final Freshness wanted;

        /// How many gaps are closed when this call is answered.
        private volatile long closesGaps;

        MarkedCall(ClientCall<Q, R> call, MethodDescriptor<Q, R> method, Freshness wanted) {
            super(call);
            this.method = method;
            this.wanted = wanted;
        }

        @Override
        public void start(Listener<R> listener, Metadata headers) {
            header().ifPresent(text -> headers.put(HEADER, text));
            super.start(new Answers(listener), headers);
        }

        /// Returns nothing for the newest. Calls that read no keys ignore the header.
        private Optional<String> header() {
            if (wanted instanceof Freshness.Within within) {
                return bound("age-ms", TimeUnit.MILLISECONDS.convert(within.age()));
            } else if (wanted instanceof Freshness.AtLeast least) {
                return bound("revision", least.revision());
            }
            // The header of a session could not follow the bookmark.
            return wanted instanceof Freshness.OwnWrites && readsKeys(method) ? ownWrites() : Optional.empty();
        }

        private Optional<String> ownWrites() {
            long gaps = gapsOpened.get();
            if (gaps > gapsClosed.get()) {
                closesGaps = gaps;
                return Optional.empty();
            }
            return bound("revision", revision.get());
        }

        private static Optional<String> bound(String name, long number) {
            return Optional.of(name + "=" + Math.min(number, NUMBER_MAX));
        }

        @Override
        public void sendMessage(Q request) {
            if (closesGaps > 0 && !readsThePresent(request)) {
                closesGaps = 0;
            }
            super.sendMessage(request);
        }

        /// Looks at each answer before the caller does. Confined to the call's executor.
        private final class Answers extends ForwardingClientCallListener.SimpleForwardingClientCallListener<R> {
            Answers(Listener<R> caller) {
                super(caller);
            }

            @Override
            public void onMessage(R answer) {
                revision.accumulate(revisionOf(answer));
                gapsClosed.accumulate(closesGaps);
                if (opensGap(answer)) {
                    gapsOpened.incrementAndGet();
                }
                super.onMessage(answer);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                if (!status.isOk() && !readsKeys(method)) {
                    gapsOpened.incrementAndGet();
                }
                super.onClose(status, trailers);
            }
        }
    }
}
