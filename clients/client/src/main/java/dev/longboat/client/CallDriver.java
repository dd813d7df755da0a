package dev.longboat.client;

import dev.longboat.api.Freshness;
import dev.longboat.optimistic.Transactor;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status.Code;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Sends calls, waits for their answers and sends them again if that is safe. All clocks, delays
/// and random numbers of ordinary calls are here. Safe for concurrent use.
final class CallDriver {
    private static final int LONG_CALLS_FACTOR = 10;

    private final ManagedChannel channel;

    /// The same channel, on which reads ask for the freshness of the options.
    private final Channel asking;

    private final ClientOptions options;
    private final RetryPolicy retry;
    private final boolean severalNodes;
    private final OpenStreams streams;
    private final Transactor transactor;
    private final WriteIdDriver writeIds;

    CallDriver(ManagedChannel channel, ClientOptions options, boolean severalNodes, OpenStreams streams) {
        this.channel = channel;
        this.asking = Bookmark.asking(channel, options.freshness());
        this.options = options;
        this.retry = RetryPolicy.of(options);
        this.severalNodes = severalNodes;
        this.streams = streams;
        this.transactor = new Transactor();
        this.writeIds = channel instanceof Nodes nodes ? nodes.writeIds() : new WriteIdDriver(() -> {});
    }

    private CallDriver(CallDriver other, Freshness freshness) {
        this.channel = other.channel;
        this.asking = Bookmark.asking(channel, freshness);
        this.options = other.options.freshness(freshness);
        this.retry = other.retry;
        this.severalNodes = other.severalNodes;
        this.streams = other.streams;
        this.transactor = other.transactor;
        this.writeIds = other.writeIds;
    }

    /// Returns a driver on the same channel whose reads have another freshness.
    CallDriver reading(Freshness freshness) {
        return new CallDriver(this, freshness);
    }

    Transactor transactor() {
        return transactor;
    }

    /// Refuses a call that cannot be part of the calling thread's transaction, if there is one.
    void refuseInTransaction(String call) {
        transactor.refuseInTransaction(call);
    }

    Channel channel() {
        return asking;
    }

    boolean isClosed() {
        return channel.isShutdown();
    }

    ClientOptions options() {
        return options;
    }

    WriteIdDriver writeIds() {
        return writeIds;
    }

    /// Returns among how many nodes a call can choose by [Nodes#ENDPOINT].
    int nodeCount() {
        return channel instanceof Nodes nodes ? nodes.count() : 0;
    }

    /// Returns whether the calls are known to go to a cluster, if only through one endpoint.
    boolean hasCluster() {
        return severalNodes || writeIds.term() != 0;
    }

    boolean hasSeveralNodes() {
        return severalNodes;
    }

    /// Returns whether a call is at a node of a cluster to which new calls no longer go.
    boolean isMisplaced(ClientCall<?, ?> call) {
        return severalNodes && call instanceof RoutedCall<?, ?> routed && routed.isMisplaced();
    }

    /// Returns whether a call may be sent again after its attempt number `attempt`, counted from 1,
    /// has failed. A store that has failed is the end of a single server, but not of a cluster.
    boolean mayRepeat(LongboatException failure, int attempt) {
        return (attempt < retry.attemptsMax() || Failures.isVoidAttempt(failure))
                && Failures.mayRepeat(failure)
                && (severalNodes || !failure.reason().equals(ErrorReason.STORE_FAILED.name()));
    }

    /// Sends a call and waits for its answer. Sends it again while that is safe and the deadline
    /// allows it.
    <Q, R, T> T run(UnaryCall<Q, R, T> call) {
        Deadline deadline = call.isBulk() ? longDeadline() : deadline();
        return run(deadline, () -> once(call, deadline));
    }

    /// Makes a call that changes nothing, or may be repeated, and returns its answer.
    <Q, R> R read(MethodDescriptor<Q, R> method, Q request) {
        return run(method, Effect.READ, request);
    }

    /// Makes a call that changes something, and returns its answer.
    <Q, R> R write(MethodDescriptor<Q, R> method, Q request) {
        return run(method, Effect.WRITE, request);
    }

    <Q, R> R run(MethodDescriptor<Q, R> method, Effect effect, Q request) {
        return run(new UnaryCall<>(method, effect, request, answer -> answer));
    }

    /// Makes a call that looks at any number of keys. It may take ten times as long as others.
    <Q, R> R runLong(MethodDescriptor<Q, R> method, Effect effect, Q request) {
        Deadline deadline = longDeadline();
        return run(deadline, () -> once(new UnaryCall<Q, R, R>(method, effect, request, answer -> answer), deadline));
    }

    /// Runs a step that fails with a [LongboatException], as a call does. Runs it again while that
    /// is safe and the deadline allows it.
    <T> T run(Supplier<T> step) {
        return run(deadline(), step);
    }

    private <T> T run(Deadline deadline, Supplier<T> step) {
        Delivery.refuseToWait();
        transactor.beforeUse();
        for (int attempt = 1; ; attempt++) {
            try {
                return step.get();
            } catch (LongboatException failure) {
                if (!pauseBeforeRetry(failure, attempt, deadline)) {
                    throw failure;
                }
            }
        }
    }

    private <Q, R, T> T once(UnaryCall<Q, R, T> call, Deadline deadline) {
        if (lacksTerm(call)) {
            var unused = await(writeIds.refresh(this, deadline), Effect.READ);
        }
        SendTracer tracer = new SendTracer();
        WriteAttempt write = new WriteAttempt(this);
        try {
            R answer = send(call, write, callOptions(deadline, tracer)).await();
            return call.decoder().apply(write.answered(answer));
        } catch (CompletionException e) {
            LongboatException failure = failure(Objects.requireNonNull(e.getCause()), call.effect(), tracer.sent());
            if (!write.failed(failure)) {
                throw failure;
            }
            return call.decoder().apply(await(write.<R>resolve(failure, deadline), Effect.WRITE));
        }
    }

    private boolean lacksTerm(UnaryCall<?, ?, ?> call) {
        return !severalNodes && WriteAttempt.takesId(call.request()) && writeIds.isStale();
    }

    /// With several nodes a write gets its id only when it leaves, because it may first wait for an
    /// election.
    private <Q, R> UnaryReply<R> send(UnaryCall<Q, R, ?> call, WriteAttempt write, CallOptions sending) {
        if (severalNodes && WriteAttempt.takesId(call.request())) {
            CallOptions identifying = sending.withOption(RoutedCall.BEFORE_SENDING, write::identify);
            return UnaryReply.to(asking.newCall(call.method(), identifying), call.request());
        }
        return UnaryReply.to(asking.newCall(call.method(), sending), write.identify(call.request()));
    }

    /// Sends a call whose stream of answers the caller's thread will wait for.
    <Q, A> StreamDriver<A> stream(MethodDescriptor<Q, A> method, Q request) {
        Delivery.refuseToWait();
        transactor.beforeUse();
        return streams.add(ClientCalls.blockingV2ServerStreamingCall(asking, method, CallOptions.DEFAULT, request));
    }

    /// Waits before a failed call is sent again.
    ///
    /// @return false if the call must not be sent again, or if there is no time for it
    boolean pauseBeforeRetry(LongboatException failure, int attempt, Deadline deadline) {
        long delayMs = delayMs(failure, attempt);
        return mayRepeat(failure, attempt)
                && !Failures.hasWaited(failure)
                && deadline.timeRemaining(TimeUnit.MILLISECONDS) > delayMs
                && pause(delayMs);
    }

    /// Returns the exception that tells the caller why a call failed.
    ///
    /// @param sent whether any part of the call may have reached the server
    LongboatException failure(Throwable thrown, Effect effect, boolean sent) {
        return Failures.of(thrown, effect, sent, channel);
    }

    /// Waits before the next attempt. If the client is closed meanwhile, the wait ends early, and
    /// the next attempt reports it.
    ///
    /// @return false if the thread is interrupted
    boolean pause(long delayMs) {
        try {
            boolean unused = channel.awaitTermination(delayMs, TimeUnit.MILLISECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// A leader that has declared a first attempt void is ready for the second one.
    private long delayMs(LongboatException failure, int attempt) {
        return attempt == 1 && Failures.isVoidAttempt(failure) ? 0 : delayMs(attempt);
    }

    long delayMs(int attempt) {
        return retry.delayMs(attempt, ThreadLocalRandom.current().nextDouble());
    }

    /// Sends a call and returns a future of its answer. Cancelling the future cancels the call.
    <Q, R, T> CompletableFuture<T> start(UnaryCall<Q, R, T> call) {
        CompletableFuture<T> future = new CompletableFuture<>();
        attempt(call, future, call.isBulk() ? longDeadline() : deadline(), 1);
        return future;
    }

    /// Sends a call a single time, and waits at most `within` for the answer.
    <Q, R, T> CompletableFuture<T> startOnce(UnaryCall<Q, R, T> call, Duration within) {
        CompletableFuture<T> future = new CompletableFuture<>();
        attempt(call, future, Deadline.after(within.toNanos(), TimeUnit.NANOSECONDS), options.retryAttemptsMax());
        return future;
    }

    /// Makes later calls use a new connection. Calls under way stay on the present one. In a
    /// cluster this does nothing, because the monitor replaces a connection that has gone silent.
    void leaveConnection() {
        channel.enterIdle();
    }

    private <Q, R, T> void attempt(
            UnaryCall<Q, R, T> call, CompletableFuture<T> future, Deadline deadline, int attempt) {
        if (future.isDone()) {
            return;
        }
        Consumer<Throwable> failed = thrown -> {
            if (!(thrown instanceof LongboatException failure
                    && retryLater(failure, attempt, deadline, () -> attempt(call, future, deadline, attempt + 1)))) {
                Delivery.run(() -> future.completeExceptionally(thrown));
            }
        };
        if (lacksTerm(call)) {
            Runnable sending = Context.current().wrap(() -> sendFor(future, call, deadline, failed));
            when(writeIds.refresh(this, deadline), unused -> sending.run(), failed);
        } else {
            sendFor(future, call, deadline, failed);
        }
    }

    private <Q, R, T> void sendFor(
            CompletableFuture<T> future, UnaryCall<Q, R, T> call, Deadline deadline, Consumer<Throwable> failed) {
        if (future.isDone()) {
            return;
        }
        SendTracer tracer = new SendTracer();
        WriteAttempt write = new WriteAttempt(this);
        UnaryReply<R> reply = send(call, write, callOptions(deadline, tracer));
        cancelWith(future, reply.call());
        Consumer<R> answered = answer -> Delivery.run(() -> complete(future, call.decoder(), write.answered(answer)));
        when(reply.whole(), answered, thrown -> {
            LongboatException failure = failure(thrown, call.effect(), tracer.sent());
            if (write.failed(failure) && !future.isDone()) {
                when(endingWith(future, write.<R>resolve(failure, deadline)), answered, failed);
            } else {
                failed.accept(failure);
            }
        });
    }

    /// Passes on the result of a future, or its failure.
    static <T> void when(CompletableFuture<T> future, Consumer<? super T> done, Consumer<Throwable> failed) {
        CompletableFuture<?> unused = future.whenComplete((result, thrown) -> {
            if (thrown == null) {
                done.accept(result);
            } else {
                failed.accept(thrown);
            }
        });
    }

    /// Starts a step that fails with a [LongboatException], as a call does. Starts it again while
    /// that is safe and the deadline allows it. Cancelling the future cancels the step.
    <T> CompletableFuture<T> start(Supplier<CompletableFuture<T>> step) {
        CompletableFuture<T> future = new CompletableFuture<>();
        attempt(step, future, deadline(), 1);
        return future;
    }

    private <T> void attempt(
            Supplier<CompletableFuture<T>> step, CompletableFuture<T> future, Deadline deadline, int attempt) {
        if (future.isDone()) {
            return;
        }
        when(endingWith(future, step.get()), future::complete, thrown -> {
            if (!(thrown instanceof LongboatException failure
                    && retryLater(failure, attempt, deadline, () -> attempt(step, future, deadline, attempt + 1)))) {
                future.completeExceptionally(thrown);
            }
        });
    }

    /// Has the next attempt made after a delay.
    ///
    /// @return false if the call must not be sent again, or if there is no time for it
    private boolean retryLater(LongboatException failure, int attempt, Deadline deadline, Runnable next) {
        long delayMs = delayMs(failure, attempt);
        if (!mayRepeat(failure, attempt) || deadline.timeRemaining(TimeUnit.MILLISECONDS) <= delayMs) {
            return false;
        }
        later(delayMs, next);
        return true;
    }

    /// Completes a future with the decoded answer, or fails it if that is not understood.
    static <R, T> void complete(CompletableFuture<T> future, Function<R, T> decoder, R answer) {
        try {
            future.complete(decoder.apply(answer));
        } catch (LongboatException notUnderstood) {
            future.completeExceptionally(notUnderstood);
        }
    }

    /// Waits for a future and throws its failure, as a blocking call would. An interrupt cancels
    /// the future.
    static <T> T await(CompletableFuture<T> future, Effect effect) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof LongboatException failure ? failure : new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            future.cancel(false);
            Thread.currentThread().interrupt();
            throw Failures.local(Code.CANCELLED, "interrupted while waiting for an answer", effect, true);
        }
    }

    /// Like `thenApply`, but the call ends when the caller gives the result up.
    static <T, U> CompletableFuture<U> mapped(CompletableFuture<T> call, Function<T, U> mapping) {
        CompletableFuture<U> result = call.thenApply(mapping);
        CompletableFuture<?> unused = endingWith(result, call);
        return result;
    }

    /// Like `thenCompose`, but whichever call is under way ends when the caller gives the result
    /// up.
    static <T, U> CompletableFuture<U> composed(CompletableFuture<T> call, Function<T, CompletableFuture<U>> next) {
        CompletableFuture<U> result = new CompletableFuture<>();
        CompletableFuture<U> both =
                endingWith(result, call).thenCompose(first -> endingWith(result, next.apply(first)));
        when(both, result::complete, result::completeExceptionally);
        return result;
    }

    /// Returns the call, which is cancelled if the result is completed before it.
    private static <T> CompletableFuture<T> endingWith(CompletableFuture<?> result, CompletableFuture<T> call) {
        CompletableFuture<?> unused = result.whenComplete((answer, thrown) -> call.cancel(false));
        return call;
    }

    /// Cancels the call when the caller cancels the future, or fails it by a timeout of their own.
    static void cancelWith(CompletableFuture<?> future, ClientCall<?, ?> call) {
        CompletableFuture<?> unused = future.whenComplete((ignored, thrown) -> {
            if (thrown != null && !(thrown instanceof LongboatException)) {
                call.cancel("the caller cancelled", null);
            }
        });
    }

    /// Runs a task after a delay, on a thread of the JDK.
    static void later(long delayMs, Runnable task) {
        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(task);
    }

    private Deadline longDeadline() {
        Duration longer = options.deadline().multipliedBy(LONG_CALLS_FACTOR);
        return Deadline.after(TimeUnit.NANOSECONDS.convert(longer), TimeUnit.NANOSECONDS);
    }

    Deadline deadline() {
        return Deadline.after(options.deadline().toNanos(), TimeUnit.NANOSECONDS);
    }

    /// Returns the deadline for resuming an endless stream, such as a watch. It is as far away as
    /// the longest time that a stream may stand still.
    Deadline idleDeadline() {
        return Deadline.after(options.idleDeadline().toNanos(), TimeUnit.NANOSECONDS);
    }

    /// Returns the deadline for a stream of `bytes`: the ordinary deadline, and one more second for
    /// each MiB.
    Deadline deadline(long bytes) {
        return deadline().offset(bytes >> 20, TimeUnit.SECONDS);
    }

    long idleMs() {
        return options.idleDeadline().toMillis();
    }

    static CallOptions callOptions(Deadline deadline, SendTracer tracer) {
        return CallOptions.DEFAULT.withDeadline(deadline).withStreamTracerFactory(tracer);
    }

    static CallOptions streamOptions(SendTracer tracer) {
        return CallOptions.DEFAULT.withStreamTracerFactory(tracer);
    }
}
