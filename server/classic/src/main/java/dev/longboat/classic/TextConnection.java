package dev.longboat.classic;

import dev.longboat.access.CertifiedUser;
import dev.longboat.access.DeniedException;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.OutOfTouchException;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import dev.longboat.calls.Failures;
import dev.longboat.classic.TextFraming.Frame;
import dev.longboat.proto.v1.ErrorReason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One connection of the text protocol. Commands take effect in their order. Short writes overlap,
/// so that those sent together share a commit, but a read or a long write runs alone. Answers keep
/// the order of the commands (N2). Input is read only while few commands wait, and only while
/// none waits if the connection's budget has no room.
///
/// Confined to its event loop, except that [#stop] and [#isInTheWay] may be called on any thread.
final class TextConnection extends ChannelInboundHandlerAdapter {
    private static final int QUIET_MS = 5;

    /// The length from which a command without a newline gets [#QUIET_LONG_MS] for its next bytes.
    private static final int LONG_BYTES = 16 << 10;

    private static final int QUIET_LONG_MS = 100;
    private static final int COMMANDS_WAITING_MAX = 256;
    private static final int WRITES_IN_FLIGHT_MAX = 256;
    private static final int BYTES_WAITING_MAX = 1 << 20;

    /// So many bytes of input, and answers up to this length, need no room in the connection's
    /// budget.
    static final int BYTES_UNCOUNTED = 4 << 10;

    /// How many commands a connection begins before the others on its event loop have a turn.
    private static final int TURN_COMMANDS = 64;

    /// The bytes that a dump takes from the connection's budget: for the chunk that is being made,
    /// and those in the transport.
    private static final int DUMP_BYTES = 256 << 10;

    private final CallResources resources;
    private final TextService service;
    private final ConnectionBudget connectionBudget;
    private final TextReads reads;
    private final TextOperations operations;
    private final TextFraming framing;
    private final Queue<Frame> waiting = new ArrayDeque<>();

    /// The places of the answers, in the order of their commands. An answer leaves when it has come
    /// and is the first.
    private final Queue<Slot> slots = new ArrayDeque<>();

    private @Nullable ChannelHandlerContext context;
    private @Nullable ScheduledFuture<?> quiet;
    private volatile @Nullable TextDump dump;
    private boolean dumpMoves;
    private int bytesWaiting;
    private int bytesCounted;
    private int begunInTurn;
    private long writes;
    private boolean reading;
    private boolean inputEnded;
    private boolean stopping;

    /// Whether the connection reads nothing more, and closes when everything that was begun is
    /// answered.
    private boolean closing;

    private boolean ended;

    /// Whether the command under way must run alone.
    private boolean exclusive;

    TextConnection(CallResources resources, TextService service) {
        this.resources = resources;
        this.service = service;
        this.connectionBudget = resources.budget().open();
        this.framing =
                new TextFraming((int) Math.min(TextService.COMMAND_BYTES_MAX, connectionBudget.fittingBytesMax()));
        this.reads = new TextReads(connectionBudget);
        this.operations = new TextOperations(resources, connectionBudget, this::store);
    }

    /// The place of one answer in the order. Confined to the connection's event loop.
    private static final class Slot {
        private byte @Nullable [] answer;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        ctx.channel().config().setRecvByteBufAllocator(reads);
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        context = ctx;
        connectionBudget.begin(new TextProgress(
                ctx.channel(),
                connectionBudget,
                () -> reads.bytesRead() + writes,
                () -> isIdle() && framing.hasPart(),
                this::isInTheWay,
                why -> cutOff(ctx, why)));
        service.opened(this);
        advance();
    }

    private boolean isInTheWay() {
        TextDump open = dump;
        return open != null && open.isInTheWay();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        closing = true;
        waiting.clear();
        service.closed(this);
        connectionBudget.close();
        connectionBudget.give(bytesCounted);
        bytesCounted = 0;
        stopQuiet();
        closeDump();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf came = (ByteBuf) message;
        try {
            if (!closing) {
                framing.append(came);
                takeLines();
                count();
            }
        } finally {
            came.release();
        }
    }

    /// Cuts out commands until enough of them wait. The others stay bytes, which take less memory.
    private void takeLines() {
        while (!closing && waiting.size() < COMMANDS_WAITING_MAX) {
            Optional<Frame> next = framing.nextLine().or(() -> inputEnded ? framing.rest() : Optional.empty());
            if (next.isEmpty()) {
                return;
            }
            take(next.get());
        }
    }

    private void take(Frame frame) {
        waiting.add(frame);
        bytesWaiting += frame.bytes();
    }

    /// Updates the bytes that the budget counts for this connection. If there is no room for them,
    /// a long command that is arriving is dropped. Whole commands stay, and are counted anyway.
    private void count() {
        framing.loosen();
        int held = bytesToCount();
        if (held > bytesCounted && !connectionBudget.tryTake(held - bytesCounted)) {
            if (waiting.size() < COMMANDS_WAITING_MAX && framing.bytesWaiting() > BYTES_UNCOUNTED) {
                framing.drop(connectionBudget.refusal());
            }
            framing.trim();
            held = bytesToCount();
            connectionBudget.take(Math.max(0, held - bytesCounted));
        }
        if (held < bytesCounted) {
            connectionBudget.give(bytesCounted - held);
        }
        bytesCounted = held;
    }

    private int bytesToCount() {
        return Math.max(0, framing.bytesHeld() + bytesWaiting - BYTES_UNCOUNTED);
    }

    /// Begins to wait for the silence that ends a command without a newline. Only the time during
    /// which the connection asks for input counts.
    private void awaitQuiet(ChannelHandlerContext ctx) {
        if (!framing.hasLines() && framing.hasPart()) {
            int millis = framing.bytesCome() < LONG_BYTES ? QUIET_MS : QUIET_LONG_MS;
            quiet = ctx.executor().schedule(() -> endIfQuiet(ctx), millis, TimeUnit.MILLISECONDS);
        }
    }

    /// Ends the command unless more of it waits in the socket. A busy event loop runs its timers
    /// before it has read all that has arrived.
    private void endIfQuiet(ChannelHandlerContext ctx) {
        if (!reads.readNow(ctx.channel())) {
            stopQuiet();
            framing.rest().ifPresent(this::take);
            advance();
        }
    }

    private void stopQuiet() {
        if (quiet != null) {
            quiet.cancel(false);
            quiet = null;
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        reading = false;
        stopQuiet();
        advance();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        advance();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        switch (event) {
            case ChannelInputShutdownEvent _, SslCloseCompletionEvent _ -> {
                inputEnded = true;
                stopQuiet();
                takeLines();
                advance();
            }
            case IdleStateEvent _ -> close(ctx);
            default -> ctx.fireUserEventTriggered(event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        close(ctx);
    }

    private static void close(ChannelHandlerContext ctx) {
        var _ = ctx.close();
    }

    /// Ends the connection of a client that stands still. If it has left a command unfinished, it
    /// is told why.
    private void cutOff(ChannelHandlerContext ctx, Failure why) {
        boolean tells = !closing && isIdle() && framing.hasPart();
        closing = true;
        if (tells) {
            send(ctx, TextOperations.shown(why));
            ctx.flush();
        }
        close(ctx);
    }

    /// Lets the connection end: the client gets its answers, and is then told that the server is
    /// stopping.
    void stop() {
        ChannelHandlerContext ctx = context;
        if (ctx != null) {
            ctx.executor().execute(() -> {
                stopping = true;
                advance();
            });
        }
    }

    /// Does everything that can be done next: starts commands, continues a dump, ends the
    /// connection or reads more.
    private void advance() {
        ChannelHandlerContext ctx = context;
        if (ctx == null || ended || !ctx.channel().isActive()) {
            return;
        }
        while (!closing && ctx.channel().isWritable() && mayStart()) {
            Frame next = waiting.remove();
            bytesWaiting -= next.bytes();
            takeLines();
            if (next.bytes() > BYTES_UNCOUNTED) {
                count(); // The command takes its own room when it begins.
            }
            if (++begunInTurn == TURN_COMMANDS) {
                awaitTurn(ctx);
            }
            start(ctx, next.command());
        }
        count();
        moveDump(ctx);
        if (isIdle() && (closing || stopping || inputEnded)) {
            end(ctx);
        } else if (!reading && !inputEnded && !closing && !stopping && hasRoom(ctx)) {
            reading = true;
            awaitQuiet(ctx);
            ctx.read();
        }
        ctx.flush();
    }

    /// Goes on after the event loop has read from its sockets. A plain task would run before that.
    private void awaitTurn(ChannelHandlerContext ctx) {
        Runnable turn = () -> {
            begunInTurn = 0;
            advance();
        };
        var _ = ctx.executor().schedule(turn, 1, TimeUnit.NANOSECONDS);
    }

    private boolean isIdle() {
        return slots.isEmpty() && dump == null && (closing || waiting.isEmpty());
    }

    private boolean hasRoom(ChannelHandlerContext ctx) {
        return ctx.channel().isWritable()
                && waiting.size() < COMMANDS_WAITING_MAX
                && bytesWaiting < BYTES_WAITING_MAX
                && (waiting.isEmpty() || reads.hasRoom());
    }

    private void end(ChannelHandlerContext ctx) {
        if (stopping && !closing && !inputEnded) {
            send(ctx, TextOperations.shown(Failure.of(ErrorReason.SERVER_STOPPING, "the server is stopping")));
        }
        closing = true;
        ended = true;
        var _ = ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    private boolean mayStart() {
        Frame next = waiting.peek();
        if (next == null || dump != null || begunInTurn == TURN_COMMANDS) {
            return false;
        }
        return slots.isEmpty() || (!exclusive && next.command().mayOverlap() && slots.size() < WRITES_IN_FLIGHT_MAX);
    }

    private void start(ChannelHandlerContext ctx, TextCommand command) {
        exclusive = !command.mayOverlap();
        switch (command) {
            case TextCommand.Hopeless _ -> {
                closing = true;
                waiting.clear();
                bytesWaiting = 0;
            }
            case TextCommand.Dump _ -> startDump(ctx);
            case TextCommand.Invalid _,
                    TextCommand.Refused _,
                    TextCommand.Post _,
                    TextCommand.Put _,
                    TextCommand.Get _,
                    TextCommand.Delete _ -> {
                Slot slot = opened();
                operations.start(command, framing.hasLines(), answer -> deliver(slot, counted(answer)));
            }
        }
    }

    private Slot opened() {
        Slot slot = new Slot();
        slots.add(slot);
        return slot;
    }

    /// Puts an answer into its place. May be called on any thread.
    private void deliver(Slot slot, byte[] answer) {
        ChannelHandlerContext ctx = context;
        if (ctx == null) {
            return;
        }
        if (ctx.executor().inEventLoop()) {
            answer(slot, answer);
        } else {
            ctx.executor().execute(() -> {
                answer(slot, answer);
                advance();
            });
        }
    }

    private void answer(Slot slot, byte[] answer) {
        slot.answer = answer;
        ChannelHandlerContext ctx = context;
        while (ctx != null && !slots.isEmpty()) {
            byte[] ready = slots.element().answer;
            if (ready == null) {
                return;
            }
            slots.remove();
            send(ctx, ready);
        }
    }

    /// Counts a long answer until [#send] has got rid of it. May be called on any thread.
    ///
    /// @return the answer, or a refusal if there is no room for it
    private byte[] counted(byte[] answer) {
        return answer.length <= BYTES_UNCOUNTED || connectionBudget.tryTake(answer.length)
                ? answer
                : TextOperations.shown(connectionBudget.refusalOfAnswer(answer.length));
    }

    /// Sends an answer that is short or [#counted].
    private void send(ChannelHandlerContext ctx, byte[] answer) {
        // Without the newline, a client that waits for an empty answer would wait for ever.
        boolean newline = framing.hasLines() || answer.length == 0;
        ByteBuf bytes = newline ? Unpooled.wrappedBuffer(answer, new byte[] {'\n'}) : Unpooled.wrappedBuffer(answer);
        if (answer.length <= BYTES_UNCOUNTED) {
            write(ctx, bytes);
        } else {
            writes++;
            var _ = ctx.write(bytes).addListener(_ -> connectionBudget.give(answer.length));
        }
    }

    private void write(ChannelHandlerContext ctx, ByteBuf bytes) {
        writes++;
        var _ = ctx.write(bytes, ctx.voidPromise());
    }

    /// The store as the caller may use it. This protocol has no words for credentials, so only a
    /// certificate can say who they are.
    private GuardedStore store() {
        ChannelHandlerContext ctx = context;
        CertifiedUser user = ctx == null
                ? null
                : ctx.channel().attr(TextService.CERTIFIED_USER).get();
        return user == null
                ? resources.access().withoutCredentials()
                : resources.access().by(user);
    }

    private void startDump(ChannelHandlerContext ctx) {
        GuardedStore store;
        try {
            store = store();
            store.requireReadingAll();
        } catch (DeniedException | UnauthenticatedException | OutOfTouchException e) {
            resources.statistics().errors().increment();
            answer(opened(), counted(TextOperations.shown(Failures.ofRead(e))));
            return;
        }
        if (connectionBudget.tryTake(DUMP_BYTES)) {
            resources.statistics().ranges().increment();
            dump = new TextDump(store, connectionBudget);
            dumpMoves = true;
            var _ = store.barrier().whenCompleteAsync((_, thrown) -> dumpConfirmed(thrown), ctx.executor());
        } else {
            answer(opened(), TextOperations.shown(connectionBudget.refusal()));
        }
    }

    /// Lets a dump begin that has passed its barrier, or tells the client why it has not.
    private void dumpConfirmed(@Nullable Throwable thrown) {
        dumpMoves = false;
        if (closing) {
            closeDump();
        } else if (thrown != null) {
            closeDump();
            resources.statistics().errors().increment();
            answer(opened(), counted(TextOperations.shown(Failures.ofRead(thrown))));
        }
        advance();
    }

    /// Makes the next chunk of a dump if the transport has room for it.
    private void moveDump(ChannelHandlerContext ctx) {
        TextDump moving = dump;
        if (moving == null || dumpMoves || !ctx.channel().isWritable()) {
            return;
        }
        dumpMoves = true;
        resources.readers().executeLengthy(connectionBudget, () -> {
            Runnable then;
            try {
                store().requireReadingAll(); // The caller may have lost his rights since the last chunk.
                Optional<byte[]> chunk = moving.next();
                then = () -> dumped(ctx, chunk, true);
            } catch (RuntimeException e) {
                // The exception is logged there. What was sent cannot be taken back, so the client
                // sees only that the stream ends early.
                var _ = Failures.ofRead(e);
                then = () -> dumped(ctx, Optional.empty(), false);
            }
            ctx.executor().execute(then);
        });
    }

    private void dumped(ChannelHandlerContext ctx, Optional<byte[]> chunk, boolean good) {
        dumpMoves = false;
        if (closing) {
            closeDump();
        } else if (!good) {
            closeDump();
            close(ctx);
        } else if (chunk.isPresent()) {
            write(ctx, Unpooled.wrappedBuffer(chunk.get()));
        } else {
            closeDump();
            if (framing.hasLines()) {
                write(ctx, Unpooled.wrappedBuffer(new byte[] {'\n'}));
            }
        }
        advance();
    }

    /// Closes the dump and gives back what it holds. While a chunk of it is being made, this is
    /// left to the end of that chunk.
    private void closeDump() {
        TextDump closed = dump;
        if (closed != null && !dumpMoves) {
            dump = null;
            closed.close();
            connectionBudget.give(DUMP_BYTES);
        }
    }
}
