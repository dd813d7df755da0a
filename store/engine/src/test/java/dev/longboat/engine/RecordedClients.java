package dev.longboat.engine;

import dev.longboat.api.StoreFailedException;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.CrashMoment;
import dev.longboat.testkit.History;
import dev.longboat.testkit.Invocation;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import dev.longboat.testkit.SimulatedCrash;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Lets several threads work on one store, which has threads of its own, until its disk loses power
/// at a call that is drawn from the seed. This is repeated on the store that is opened on what was
/// left. All calls and their answers form one history. Confined to the test's thread.
///
/// @param clients how many threads work on the store
/// @param rounds how often the store is opened; the last round ends with a normal close, the others
///     with a power cut
/// @param callsEach how many calls each thread makes in a round, unless the power goes
record RecordedClients(long seed, int clients, int rounds, int callsEach) {
    /// Draws calls, and makes them on a store.
    interface Language<I, O> {
        I draw(SplittableRandom random, String freshValue);

        O ask(Store store, I call);
    }

    <I, O> List<Invocation<I, O>> record(Language<I, O> language) throws InterruptedException, ExecutionException {
        History<I, O> history = new History<>();
        SplittableRandom random = new SplittableRandom(seed);
        SimDisk disk = new SimDisk();
        SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
        for (int round = 0; round < rounds; round++) {
            boolean last = round == rounds - 1;
            Store store = Store.open(new StorePorts(disk, clock, new SimRandomness(seed), true), StoreOptions.tiny());
            if (!last) {
                // Threads decide how many calls share a write. The first cut always comes.
                long calls = disk.calls() + 1 + random.nextInt(round == 0 ? callsEach / 4 : clients * callsEach);
                disk.crashAtCall(calls, random.nextBoolean() ? CrashMoment.BEFORE : CrashMoment.DURING);
            }
            work(store, language, history, round, random.split());
            if (last) {
                store.close();
                disk.requireAllClosed();
            } else {
                SimDisk left = disk.crash(CrashChoice.random(random.nextLong()));
                ModelledStore.abandon(disk, store);
                disk = left;
            }
        }
        return history.invocations();
    }

    private <I, O> void work(
            Store store, Language<I, O> language, History<I, O> history, int round, SplittableRandom random)
            throws InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> working = new ArrayList<>();
            for (int client = 0; client < clients; client++) {
                int name = client;
                SplittableRandom own = random.split();
                working.add(threads.submit(() -> work(store, language, history, round, name, own)));
            }
            for (Future<?> each : working) {
                each.get();
            }
        }
    }

    /// Makes calls until the store reports that it has failed. The result of the call that ended
    /// this way stays unknown.
    private <I, O> void work(
            Store store, Language<I, O> language, History<I, O> history, int round, int client, SplittableRandom own) {
        for (int call = 0; call < callsEach; call++) {
            I asked = language.draw(own, round + "." + client + "." + call);
            var waiting = history.ask(client, asked);
            try {
                history.told(waiting, language.ask(store, asked));
            } catch (StoreFailedException | SimulatedCrash e) {
                return;
            }
        }
    }
}
