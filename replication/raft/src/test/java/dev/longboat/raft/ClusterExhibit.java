package dev.longboat.raft;

import dev.longboat.testkit.Exhibit;
import dev.longboat.testkit.MutantLoader;
import dev.longboat.testkit.Mutation;
import dev.longboat.testkit.Plaque;

/// Published bugs of other clusters, which the [Simulation] must find in ours. `docs/testing.md`
/// tells their stories. Immutable.
enum ClusterExhibit implements Exhibit {
    /// Planted: after a start, the applied index is one ahead of the data. Seen: two nodes have
    /// different revisions at one index.
    ETCD_13766(
            Plaque.cause("etcd #13766", "a restart skips an entry, and revisions differ", " is both "),
            Mutation.replaced("engine.internal.lsm.AppliedState", "<init>", "Applied.index")),
    /// Planted: a new leader does not give leases their time again. Seen: a lease ends before its
    /// time.
    ETCD_15247(
            Plaque.symptom("etcd #15247", "a change of the leader ends a lease that was renewed", "has ended early"),
            ClusterBug.NEW_LEADER_KEEPS_OLD_TIMES.mutation()),
    /// Planted: a watch does not wait for a node that lags. Seen: it names an older revision than
    /// before.
    ETCD_15271(
            Plaque.symptom("etcd #15271", "a watch goes back in time at a node that lags", "a watch goes back"),
            ClusterBug.WATCH_GOES_BACK_AT_A_NODE_THAT_LAGS.mutation()),
    /// Planted: a leader lets reads pass without asking a majority. Seen: a history is not
    /// linearizable.
    ETCD_20418(
            Plaque.symptom("etcd #20418", "a stale read after a pause", "not linearizable"),
            ClusterBug.LEADER_READS_WITHOUT_A_MAJORITY.mutation()),
    /// Planted: the journal's writes are left to the operating system. Seen: a committed entry is
    /// replaced by another.
    NATS_7564(
            Plaque.cause("NATS #7564", "nodes acknowledge before they sync, and writes are lost", " is both "),
            Mutation.replaced("journal.ActiveSegment", "create", "Disk.create")),
    /// Planted: a transaction does not see those before it in its batch. Seen: no order explains
    /// the answer to a swap.
    GALERA_LOST_UPDATE(
            Plaque.symptom("Galera, Jepsen 2026", "an update is lost", "not linearizable: .{0,40}CompareAndSet"),
            Mutation.notLookedAt("engine.internal.txn.ProposalView", "state", "Optional.isPresent")),
    /// Planted: a follower reads before it has applied. Seen: a history is not linearizable.
    GALERA_STALE_READ(
            Plaque.symptom("Galera, Jepsen 2026", "a read misses a committed write", "not linearizable"),
            ClusterBug.FOLLOWER_READS_BEFORE_IT_HAS_APPLIED.mutation()),
    /// Planted: a follower takes an entry of another term for the one that it holds. Seen: it does
    /// not catch up when the faults have ceased.
    OXIA_569(
            Plaque.symptom("Oxia #569", "a follower skips new entries, and never catches up", "have caught up"),
            ClusterBug.ENTRY_OF_ANOTHER_TERM_COUNTS_AS_HELD.mutation()),
    /// Planted: a wiped node comes back under its old id. Seen: a committed entry is replaced by
    /// another.
    TIGERBEETLE_2996(
            Plaque.cause("TigerBeetle #2996", "a wiped node votes as before, and commits are undone", " is both "),
            Mutation.replaced("raft.NodeId", "draw", "Randomness.nextLong"));

    private final Plaque plaque;
    private final Mutation mutation;

    ClusterExhibit(Plaque plaque, Mutation mutation) {
        this.plaque = plaque;
        this.mutation = mutation;
    }

    @Override
    public Plaque plaque() {
        return plaque;
    }

    @Override
    public String simulation() {
        return "cluster";
    }

    /// Leaves the [Auditor] out as well. It would end a seed at the first broken promise between
    /// nodes, before any harm is done.
    @Override
    public MutantLoader loader() {
        return ClusterBug.loader(
                mutation,
                Mutation.dropped("raft.SimulatedNetwork", "carry", "Auditor.sent"),
                Mutation.dropped("raft.Simulation", "stepped", "Auditor.check"));
    }

    @Override
    public void holds(long seed) {
        Simulation.run(seed);
    }
}
