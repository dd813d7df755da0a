package dev.longboat.raft;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.disk.Clock;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Store;
import dev.longboat.raft.internal.DamageReport;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import dev.longboat.testkit.SimulatedCrash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A simulated machine with a disk, clocks, and a node that may be running. Confined to the test's
/// thread.
final class Machine implements NodeRunner, Clock {
    private final Simulation simulation;
    private final World world;
    private final Randomness randomness;
    private final boolean isFront;
    private SimDisk disk = new SimDisk();
    private NodeId id;
    private @Nullable Node node;
    private long wallOffsetMillis = 1_767_225_600_000L;
    private long bootMillis;
    private long pausedUntil;
    private long frozenUntil;
    private long stepMillis = Long.MAX_VALUE;
    private boolean isInStep;

    /// Whether its disk has been made to fail since the node started.
    private boolean isHarmed;

    /// The size of a disk that stays full, also over restarts.
    private OptionalLong fullBytes = OptionalLong.empty();

    private long failedMillis = Long.MIN_VALUE;

    Machine(Simulation simulation, World world, boolean isFront) {
        this.isFront = isFront;
        this.simulation = simulation;
        this.world = world;
        this.randomness = new SimRandomness(world.samples().below(Integer.MAX_VALUE));
        this.id = prepare();
    }

    private NodeId prepare() {
        try {
            return isFront ? Node.prepareFront(disk, randomness) : Node.prepare(disk, randomness);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    NodeId id() {
        return id;
    }

    SimDisk disk() {
        return disk;
    }

    /// The node, unless it is down or paused.
    Optional<Node> node() {
        return Optional.ofNullable(node).filter(_ -> pauseMillis() == 0 && !disk.crashed());
    }

    boolean leads() {
        return node().filter(up -> up.status().role() == NodeStatus.Role.LEADING)
                .isPresent();
    }

    long pauseMillis() {
        return Math.max(0, pausedUntil - world.millis());
    }

    void start() {
        if (node != null) {
            return;
        }
        world.note("starts", this);
        bootMillis = world.millis() - world.samples().below(100_000) + 50_000;
        try {
            NodePorts ports = new NodePorts(
                    disk,
                    this,
                    randomness,
                    (to, envelope) -> simulation.network().send(this, to, envelope));
            renewIfVoteIsLost();
            node = Node.open(simulation.cluster(), ports, simulation.options(), this);
            wake();
        } catch (IOException | RuntimeException | SimulatedCrash e) {
            failed(e);
        }
    }

    /// Does what the owner of a node does.
    private void renewIfVoteIsLost() throws IOException {
        if (nodeFile().isEmpty()) {
            world.note("nodes with a new id", this);
            simulation.operator().lose(id);
            id = isFront ? NodeId.drawFront(randomness) : NodeId.draw(randomness);
            simulation.network().connect(this);
            Node.renew(disk, simulation.cluster(), id);
        }
    }

    private Optional<NodeFile> nodeFile() {
        try {
            return disk.atRest().files().contains(NodeFile.NAME)
                    ? Optional.of(NodeFile.decode(disk.atRest().bytes(NodeFile.NAME)))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Whether the disk says that the node may have lost an entry through damage, and all of these
    /// machines are known to lack it.
    boolean mayHaveLostAnEntry(List<Machine> lenders) {
        Predicate<EntryId> isLost = owed -> lenders.stream()
                .allMatch(lender -> lender.node()
                        .filter(up -> up.lastEntry().isBefore(owed))
                        .isPresent());
        return nodeFile()
                .filter(file -> file.isMarked() || file.owed().filter(isLost).isPresent())
                .isPresent();
    }

    boolean hasOwnStore() {
        return disk.atRest().files().stream().noneMatch(name -> name.startsWith("stand-in/"));
    }

    boolean isHarmed() {
        return isHarmed;
    }

    boolean hasItsVote() {
        return nodeFile().isPresent();
    }

    /// Returns whether a whole pass of the scrub could be made.
    boolean scrub() {
        long before = scrubPasses();
        look(store -> store.core().scrub().start());
        return scrubPasses() > before;
    }

    private long scrubPasses() {
        return node().map(up -> up.store().core().scrub().status().passes()).orElse(0L);
    }

    /// Closes the node in good order.
    void stop() {
        end();
        kill();
    }

    /// Closes the node when nobody uses it any more. It must leave no file open.
    void shutDown() {
        end();
        if (!isHarmed) {
            disk.requireAllClosed();
        }
    }

    /// Ends the process. What it has not synced may still be lost later.
    void kill() {
        if (disk.crashed()) {
            cutPower();
        } else {
            goOnWith(disk.killProcess());
        }
    }

    void cutPower() {
        disk.cutPower();
        goOnWith(disk.crash(
                world.samples().oneIn(2) ? CrashChoice.dropAll() : CrashChoice.random(randomness.nextLong())));
    }

    /// Gives the machine an empty disk.
    void wipe() {
        disk.cutPower();
        goOnWith(new SimDisk());
        id = prepare();
    }

    /// Returns a snapshot of the disk.
    SimDisk snapshot() {
        return disk.crash(CrashChoice.dropAll());
    }

    /// Gives the machine a snapshot of a disk, and with it the id of that node.
    void restore(SimDisk snapshot, NodeId owner) {
        disk.cutPower();
        goOnWith(snapshot);
        id = owner;
    }

    private void goOnWith(SimDisk next) {
        end();
        disk = next;
        isHarmed = false;
        mend();
    }

    private void end() {
        Node ending = node;
        node = null;
        if (ending != null) {
            isInStep = true;
            ending.close();
            ending.step();
            isInStep = false;
        }
    }

    void harm(Consumer<SimDisk> fault) {
        isHarmed = true;
        fault.accept(disk);
    }

    /// Gives the disk room again, and takes back the errors that were planned for it.
    void mend() {
        disk.capacityBytes(fullBytes.orElse(1L << 50));
        disk.clearFaults();
        isHarmed |= fullBytes.isPresent();
    }

    /// Leaves the disk only this much space, until [#freeSpace].
    void keepFull(long freeBytes) {
        fullBytes = OptionalLong.of(disk.atRest().size() + freeBytes);
        mend();
    }

    void freeSpace() {
        fullBytes = OptionalLong.empty();
    }

    /// Whether its disk has ended the node within the last half minute.
    boolean hasFailedLately() {
        return failedMillis > world.millis() - 30_000;
    }

    void pause(long millis) {
        pausedUntil = Math.max(pausedUntil, world.millis() + millis);
    }

    /// Pauses the machine together with its monotonic clock, so that it does not notice.
    void freeze(long millis) {
        if (pauseMillis() == 0) {
            pause(millis);
            frozenUntil = pausedUntil;
            bootMillis += millis;
        }
    }

    long monotonicMillis() {
        return Math.max(world.millis(), frozenUntil) - bootMillis;
    }

    void jumpWall(long millis) {
        wallOffsetMillis += millis;
    }

    /// Lets a node start again that has failed. Only a fault of its disk may be the reason.
    private void failed(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        boolean isOfDisk = cause instanceof SimulatedCrash
                || (cause instanceof IOException && !(cause instanceof DamagedFileException));
        if (!isHarmed || !isOfDisk) {
            world.violate(this + " has failed: " + cause, failure);
        }
        failedMillis = world.millis();
        world.note("nodes ended by their disk", this + " " + cause);
        node = null;
        kill();
        world.after(world.samples().below(1500), this::start);
    }

    private void stepAfter(long millis) {
        if (world.millis() + millis < stepMillis) {
            stepMillis = world.millis() + millis;
            world.after(millis, this::step);
        }
    }

    private void step() {
        if (stepMillis != world.millis()) {
            return;
        }
        stepMillis = Long.MAX_VALUE;
        if (pauseMillis() > 0) {
            stepAfter(pauseMillis());
        } else if (node != null) {
            step(node);
        }
    }

    private void step(Node up) {
        Store before = up.store();
        isInStep = true;
        OptionalLong pause = up.step();
        isInStep = false;
        if (pause.isEmpty()) {
            failed(up.ended().exceptionNow());
        } else if (disk.crashed()) {
            cutPower();
            start();
        } else {
            stepAfter(pause.getAsLong());
            if (!before.equals(up.store())) {
                world.note("stores exchanged", this);
                simulation.exchanged(this, up);
            }
            simulation.stepped(this, up);
        }
    }

    /// Reads the store, unless that would have to wait for other nodes.
    void look(Consumer<Store> reading) {
        isInStep = true;
        try {
            node().map(Node::store).ifPresent(reading);
        } catch (SimulatedCrash _) {
            // A read can start housekeeping. The next step finds the power off.
        } catch (IllegalStateException e) {
            if (!String.valueOf(e.getMessage()).contains("would wait")) {
                throw e;
            }
        } catch (CorruptionException e) {
            boolean isKnown = node().filter(up -> up.damage().state() != DamageReport.State.NONE)
                    .isPresent();
            world.require(
                    simulation.rot().hasStruck() && isKnown,
                    () -> this + " cannot be read, and calls itself sound: " + e);
        } catch (NotLeadingException e) {
            world.require(
                    node().filter(up -> !up.repairState().may(RepairState.Action.READ))
                            .isPresent(),
                    () -> this + " refuses a read that its state allows: " + e);
        } catch (StoreException e) {
            if (!isHarmed || !(e instanceof StoreFailedException)) {
                world.violate(this + " cannot be read: " + e, e);
            }
        } finally {
            isInStep = false;
        }
    }

    @Override
    public boolean hasThreads() {
        return false;
    }

    @Override
    public void wake() {
        stepAfter(world.samples().below(2));
    }

    @Override
    public boolean isRunningHere() {
        return isInStep;
    }

    @Override
    public void runApart(Runnable work) {
        world.after(0, work);
    }

    @Override
    public void await(CompletableFuture<?> future) {
        world.runUntil("a call is answered", future::isDone);
    }

    @Override
    public long wallMillis() {
        return world.millis() + wallOffsetMillis;
    }

    @Override
    public long monotonicNanos() {
        return TimeUnit.MILLISECONDS.toNanos(monotonicMillis());
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
