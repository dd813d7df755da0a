package dev.longboat.classic;

import dev.longboat.calls.ActiveCall;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failure;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.nio.AbstractNioChannel;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Tells the `StallTimeout` whether the client of a text connection moves. Only a
/// connection that holds something in its budget is looked at, so people may type slowly. Each
/// look gets what the event loop has found out for the one before. Safe for concurrent use.
final class TextProgress implements ActiveCall {
    /// A socket takes more only when a good part of its buffer is free.
    private static final int BYTES_LEAVING = 1 << 20;

    private final Channel channel;
    private final ConnectionBudget budget;
    private final LongSupplier moves;
    private final BooleanSupplier awaitsRest;
    private final BooleanSupplier inTheWay;
    private final Consumer<Failure> end;
    private volatile Sight sight = new Sight(0, 0, AT_REST);

    /// What the event loop has seen. Immutable.
    ///
    /// @param bytesUnsent how much waited for the socket
    private record Sight(long moves, long bytesUnsent, long position) {}

    /// All functions but `inTheWay` are called on the event loop.
    ///
    /// @param moves grows when bytes arrive and when answers are written
    /// @param awaitsRest whether the connection has nothing to do but to wait for the rest of a
    ///     command
    /// @param inTheWay whether its answer keeps files whose room the store needs
    /// @param end ends the connection
    TextProgress(
            Channel channel,
            ConnectionBudget budget,
            LongSupplier moves,
            BooleanSupplier awaitsRest,
            BooleanSupplier inTheWay,
            Consumer<Failure> end) {
        this.channel = channel;
        this.budget = budget;
        this.moves = moves;
        this.awaitsRest = awaitsRest;
        this.inTheWay = inTheWay;
        this.end = end;
    }

    @Override
    public long position() {
        if (!channel.isActive()) {
            return OVER;
        }
        if (budget.bytesHeld() == 0) {
            return AT_REST;
        }
        long position = sight.position();
        channel.eventLoop().execute(this::look);
        return position;
    }

    @Override
    public long bytesLeaving() {
        return sight.bytesUnsent() > 0 ? BYTES_LEAVING : 0;
    }

    @Override
    public boolean isInTheWay() {
        return inTheWay.getAsBoolean();
    }

    @Override
    public void cutOff(Failure why) {
        Sight stood = sight;
        channel.eventLoop().execute(() -> {
            if (stood.position() != AT_REST && stood.equals(sight)) {
                end.accept(why);
            }
        });
    }

    @Override
    public void giveWay(Failure why) {
        channel.eventLoop().execute(() -> {
            if (isInTheWay()) {
                end.accept(why);
            }
        });
    }

    private void look() {
        // The system reports room in a socket only when there is much, so a slow reader would seem
        // to stand still.
        if (bytesUnsent() > 0 && channel.unsafe() instanceof AbstractNioChannel.NioUnsafe socket) {
            socket.forceFlush();
        }
        Sight before = sight;
        long moved = moves.getAsLong();
        long unsent = bytesUnsent();
        boolean stands = moved == before.moves() && unsent == before.bytesUnsent();
        boolean isSilent = stands && (unsent > 0 || awaitsRest.getAsBoolean());
        sight = new Sight(moved, unsent, isSilent ? moved : AT_REST);
    }

    private long bytesUnsent() {
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        return unsent == null ? 0 : unsent.totalPendingWriteBytes() - unsent.currentProgress();
    }
}
