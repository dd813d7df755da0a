package dev.longboat.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.LongboatException;
import dev.longboat.client.Multiplexing;
import dev.longboat.testkit.History;
import dev.longboat.testkit.Invocation;
import dev.longboat.testkit.StoreAnswer;
import dev.longboat.testkit.StoreCall;
import dev.longboat.testkit.StoreCall.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Records the history of several clients at a server in a process of its own. The server is killed
/// after a random number of answers and started again, several times. The seed determines
/// everything that is drawn, but not the timing of threads and processes. Confined to the test's
/// thread.
///
/// A round begins with a call that writes its number and reads everything. It ends with the kill,
/// which all clients have noticed before the next server starts. One start in three is killed as
/// well, at a random moment.
///
/// @param kills how many times the server is killed under load
/// @param callsEach how many calls each client makes in a round, unless the kill comes first
record RecordedKills(long seed, int kills, int clients, int callsEach, Multiplexing multiplexing) {
    private static final int ANSWERS_SECONDS_MAX = 60;
    private static final int STARTS_PER_CUT = 3;
    private static final int CUT_MILLIS_MAX = 1500;

    /// Does something to the files of the store after a kill.
    interface Mishap {
        Mishap NONE = (_, _) -> {};

        void afterKill(int round, Path data) throws IOException;
    }

    List<Invocation<StoreCall, StoreAnswer>> record(Path data, Mishap mishap)
            throws IOException, InterruptedException, ExecutionException {
        History<StoreCall, StoreAnswer> history = new History<>();
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < kills; round++) {
            try (ServerChild server = ServerChild.start(data, "--http-port=0")) {
                open(server, history, round);
                requirePath(server);
                loadAndKill(server, history, round, random);
            }
            mishap.afterKill(round, data);
            if (random.nextInt(STARTS_PER_CUT) == 0) {
                cutStart(data, random.nextInt(CUT_MILLIS_MAX));
            }
        }
        try (ServerChild server = ServerChild.start(data)) {
            open(server, history, kills);
            server.terminate();
            assertThat(server.exitStatus()).isZero();
        }
        return endedByTheirKill(history.invocations());
    }

    private static void open(ServerChild server, History<StoreCall, StoreAnswer> history, int round) {
        try (RecordedService service = RecordedService.single(server.endpoint())) {
            StoreCall call = HotKeys.opening(round);
            var asked = history.ask(0, call);
            history.told(asked, service.ask(call).join());
        }
    }

    /// Checks by the server's count that a client like those of the round takes the wanted path.
    private void requirePath(ServerChild server) throws IOException {
        try (RecordedService service =
                RecordedService.draw(server.endpoint(), multiplexing, new SplittableRandom(seed))) {
            service.ask(StoreCall.of(new Step.Delete("absent"))).join();
        }
        assertThat(server.metric("longboat_multiplexed_calls_total"))
                .isEqualTo(multiplexing == Multiplexing.NEVER ? 0 : 1);
    }

    private static void cutStart(Path data, int millis) throws IOException, InterruptedException {
        try (ServerChild server = ServerChild.launch(data)) {
            // The server may be killed at any moment of its start, so there is no condition to wait
            // for.
            TimeUnit.MILLISECONDS.sleep(millis);
            server.kill();
        }
    }

    private void loadAndKill(
            ServerChild server, History<StoreCall, StoreAnswer> history, int round, SplittableRandom random)
            throws InterruptedException, ExecutionException {
        Semaphore answers = new Semaphore(0);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> working = new ArrayList<>();
            for (int client = 1; client <= clients; client++) {
                HotKeys keys = new HotKeys(round + "." + client, random.split());
                Client each = new Client(client, history, keys, answers, random.split());
                working.add(threads.submit(() -> each.work(server.endpoint(), multiplexing, callsEach)));
            }
            int before = 1 + random.nextInt(clients * callsEach * 3 / 4);
            boolean _ = answers.tryAcquire(before, ANSWERS_SECONDS_MAX, TimeUnit.SECONDS);
            server.kill();
            for (Future<?> each : working) {
                each.get();
            }
        }
    }

    /// One client in one round. Confined to its thread, but for what answers do.
    private record Client(
            int name,
            History<StoreCall, StoreAnswer> history,
            HotKeys keys,
            Semaphore answers,
            SplittableRandom random) {
        /// Makes calls until the server is gone.
        void work(String endpoint, Multiplexing multiplexing, int calls) {
            try (RecordedService service = RecordedService.draw(endpoint, multiplexing, random)) {
                boolean serves = true;
                for (int asked = 0; asked < calls && serves; ) {
                    List<CompletableFuture<Boolean>> burst = new ArrayList<>();
                    for (int width = 1 + random.nextInt(service.width()); width > 0; width--) {
                        burst.add(ask(service));
                    }
                    asked += burst.size();
                    for (CompletableFuture<Boolean> each : burst) {
                        serves &= each.join();
                    }
                }
            }
        }

        /// Makes a call, and returns whether the server may be asked again.
        private CompletableFuture<Boolean> ask(RecordedService service) {
            StoreCall call = keys.draw();
            var asked = history.ask(name, call);
            return service.ask(call).handle((answer, failure) -> {
                if (failure != null) {
                    return failed(asked, failure);
                }
                history.told(asked, answer);
                keys.saw(call, answer);
                answers.release();
                return true;
            });
        }

        /// Enters the outcome of a failed call. The exception of the client says whether the call
        /// may have changed anything.
        private boolean failed(History<StoreCall, StoreAnswer>.Asked asked, Throwable failure) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            return switch (cause) {
                case LongboatException.OutcomeUnknown _,
                        LongboatException.AnswerLost _,
                        LongboatException.ServerFault _ -> false;
                case LongboatException.ResourceExhausted _, LongboatException.Conflict _ -> {
                    history.refused(asked);
                    yield true;
                }
                case LongboatException.Unavailable _, LongboatException.DeadlineExceeded _ -> {
                    history.refused(asked);
                    yield false;
                }
                case null, default -> throw new AssertionError("no answer that a kill explains", cause);
            };
        }
    }

    /// Limits the time of calls without an answer. A dead process does nothing more, so such a call
    /// happened before the next round began, or never.
    private static List<Invocation<StoreCall, StoreAnswer>> endedByTheirKill(
            List<Invocation<StoreCall, StoreAnswer>> history) {
        List<Invocation<StoreCall, StoreAnswer>> ended = new ArrayList<>();
        String round = "";
        for (Invocation<StoreCall, StoreAnswer> each : history) {
            round = HotKeys.opened(each.input()).orElse(round);
            ended.add(each.output().isPresent() ? each : within(round, each));
        }
        return ended;
    }

    private static Invocation<StoreCall, StoreAnswer> within(
            String round, Invocation<StoreCall, StoreAnswer> unanswered) {
        StoreCall call = unanswered.input();
        List<StoreCall.Guard> guards = new ArrayList<>(call.guards());
        guards.add(new StoreCall.Guard(HotKeys.ROUND, Optional.of(round)));
        return new Invocation<>(
                unanswered.client(),
                new StoreCall(guards, call.then(), call.otherwise()),
                unanswered.output(),
                unanswered.invoked(),
                unanswered.returned());
    }
}
