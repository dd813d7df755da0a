package dev.longboat.server.listen;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The listeners of a server. Confined to the starting thread while they are added, and then safe
/// for concurrent use.
public final class Listeners implements AutoCloseable {
    private final Map<Port, Listener> all = new EnumMap<>(Port.class);

    public void add(Port port, Listener listener) {
        all.put(port, listener);
    }

    /// Returns the listener of a port; empty when it is off.
    public Optional<Listener> at(Port port) {
        return Optional.ofNullable(all.get(port));
    }

    /// Refuses new work. HTTP comes first, so that readiness ends before anything is refused.
    public void refuseNew() {
        reversed().forEach(Listener::refuseNew);
    }

    /// Waits for the calls of all ports together.
    ///
    /// @return whether all calls had ended in time
    public boolean drain(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            boolean drained = true;
            for (Listener listener : all.values()) {
                drained &= listener.drain(Duration.ofNanos(deadline - System.nanoTime()));
            }
            return drained;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Closes all. That of gRPC comes last, because the others use its event loops.
    @Override
    public void close() {
        reversed().forEach(Listener::close);
    }

    private List<Listener> reversed() {
        return List.copyOf(all.values()).reversed();
    }
}
