package dev.longboat.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/// Records the calls of clients and their answers. Its clock is a counter. So if one call ended
/// before another began, it has the lower numbers, whatever the machine's clocks do.
///
///     var asked = history.ask(client, input);
///     O output = ...;             // the call
///     history.told(asked, output) // or nothing, when the outcome is unknown
///
/// Safe for concurrent use.
public final class History<I, O> {
    private final AtomicLong clock = new AtomicLong();
    private final ConcurrentLinkedQueue<Asked> asked = new ConcurrentLinkedQueue<>();

    /// A call that was made. Confined to its client until the history is read.
    public final class Asked {
        private final int client;
        private final I input;
        private final long invoked;
        private volatile Optional<Invocation<I, O>> told = Optional.empty();
        private volatile boolean refused;

        private Asked(int client, I input, long invoked) {
            this.client = client;
            this.input = input;
            this.invoked = invoked;
        }

        private Invocation<I, O> invocation() {
            return told.orElseGet(() -> new Invocation<>(client, input, Optional.empty(), invoked, Invocation.NEVER));
        }
    }

    /// Records that a client is about to make a call.
    public Asked ask(int client, I input) {
        Asked call = new Asked(client, input, clock.incrementAndGet());
        asked.add(call);
        return call;
    }

    /// Records the answer to a call.
    public void told(Asked call, O output) {
        call.told = Optional.of(
                new Invocation<>(call.client, call.input, Optional.of(output), call.invoked, clock.incrementAndGet()));
    }

    /// Removes a call from the history, because it certainly had no effect and told its client
    /// nothing.
    public void refused(Asked call) {
        call.refused = true;
    }

    /// Returns the calls so far, in the order in which they were made.
    public List<Invocation<I, O>> invocations() {
        return asked.stream()
                .filter(call -> !call.refused)
                .map(Asked::invocation)
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
