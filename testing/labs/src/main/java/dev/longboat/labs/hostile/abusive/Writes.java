package dev.longboat.labs.hostile.abusive;

import dev.longboat.api.Transaction;
import dev.longboat.client.LongboatClient;
import dev.longboat.labs.hostile.target.Actor;
import dev.longboat.labs.hostile.target.TargetServer;
import java.util.function.IntFunction;

/// Writes transactions one after the other, up to a given number. Confined to one thread at a time.
public final class Writes implements Actor {
    private static final int PAUSE_MILLIS = 50;

    private final LongboatClient client;
    private final int count;
    private final IntFunction<Transaction> transactions;
    private int written;

    /// @param count how many transactions it writes
    /// @param transactions returns the transaction with a given number, from 0
    public Writes(TargetServer server, int count, IntFunction<Transaction> transactions) {
        this.client = LongboatClient.connect(server.endpoint());
        this.count = count;
        this.transactions = transactions;
    }

    @Override
    public void act() throws InterruptedException {
        if (written < count) {
            client.commit(transactions.apply(written++));
        } else {
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
