package dev.longboat.bench.hostile.actor;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// A call that a hostile client has begun. Safe for concurrent use.
public final class BegunCall {
    private final ClientCall<?, ?> call;
    private final CountDownLatch answered;
    private volatile boolean over;

    private BegunCall(ClientCall<?, ?> call, CountDownLatch answered) {
        this.call = call;
        this.answered = answered;
    }

    public static <Q, A> BegunCall begin(Channel channel, Opening<Q, A> opening) {
        ClientCall<Q, A> call = channel.newCall(opening.method(), CallOptions.DEFAULT);
        CountDownLatch answered = new CountDownLatch(Math.min(1, opening.taken()));
        BegunCall begun = new BegunCall(call, answered);
        call.start(
                new ClientCall.Listener<A>() {
                    @Override
                    public void onMessage(A message) {
                        answered.countDown();
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        begun.over = true;
                        answered.countDown();
                    }
                },
                new Metadata());
        if (opening.taken() > 0) {
            call.request(opening.taken());
        }
        opening.messages().forEach(call::sendMessage);
        if (opening.halfClosed()) {
            call.halfClose();
        }
        return begun;
    }

    /// Waits up to five seconds for the first message or the end of the call. Returns at once when
    /// the call takes no messages.
    public void awaitAnswer() throws InterruptedException {
        boolean _ = answered.await(5, TimeUnit.SECONDS);
    }

    /// Returns whether the call has ended.
    public boolean isOver() {
        return over;
    }

    public void cancel() {
        call.cancel("the client has gone", null);
    }
}
