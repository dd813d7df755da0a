package dev.longboat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.node.Replica;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The [Auditor] tells a broken promise from a history that only looks like one.
final class AuditorTest {
    private static final Message.Echo ECHO = new Message.Echo(0, 0);

    private final Simulation simulation = new Simulation(1);
    private final World world = new World(1);
    private final Auditor auditor = new Auditor(simulation, world);
    private final Machine leader = new Machine(simulation, world, false);
    private final Machine one = new Machine(simulation, world, false);
    private final Machine other = new Machine(simulation, world, false);
    private final Members two = new Members(List.of(leader.id(), one.id()), List.of(other.id()));

    @Test
    void answer_thatLayUnreadDuringAPause_countsFromTheNextStep() {
        answer(one);
        world.pass(10_000);

        assertThatCode(this::stepLeader).doesNotThrowAnyException();
        world.pass(10_000);
        assertThatThrownBy(this::stepLeader).hasMessageContaining("without a majority");
    }

    @Test
    void majority_ofMembersThatAreNotAppliedYet_keepsTheLead() throws IOException {
        answer(one);
        stepLeader();
        world.pass(10_000);
        try (Replica replica = IdleHost.open(emptyStore(), "store", StoreOptions.tiny())) {
            ByteBuffer note = replica.append(1, new MembershipEntry(1, 1, two.withVoter(other.id())).text())
                    .payload();
            append(other, List.of(new Message.Entry(1, 0, note, Optional.empty())));
        }
        answer(other);

        assertThatCode(this::stepLeader).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lossOfAConfirmedEntry_isExcused_onlyAtANodeThatKnewOfDamage(boolean isDamaged) {
        Machine member = simulation.machines().getFirst();
        member.start();
        member.kill();
        if (isDamaged) {
            member.disk().atRest().remove("store-1/IDENTITY");
        }
        member.start();

        EntryId entry = new EntryId(1, 1);
        auditor.arrived(member, envelope(leader, member, new Message.RollbackProbe(1, entry, entry)));
        auditor.sent(member, envelope(member, leader, new Message.RolledBack(1, 0)));
        member.kill();

        assertThat(catchThrowable(() -> world.pass(0)) == null).isEqualTo(isDamaged);
    }

    @ParameterizedTest
    @CsvSource({"false, 22, false", "true, 22, true", "true, 23, false"})
    void lossOfAnUncommittedEntry_isExcused_onlyIfNoVoterThatWasAskedHasIt(
            boolean hasAsked, long elsewhere, boolean isExcused) {
        append(one, List.of());
        auditor.sent(one, envelope(one, leader, new Message.AppendReply(1, ECHO, 23, WriteCapacity.PUTS)));
        if (hasAsked) {
            auditor.sent(one, envelope(one, leader, new Message.Repair(new RepairMessage.LogEndRequest(7))));
        }
        Message end = new Message.Repair(new RepairMessage.LogEndReply(7, new EntryId(1, elsewhere), two.voters()));
        auditor.arrived(one, envelope(leader, one, end));

        auditor.sent(one, envelope(one, leader, new Message.RequestVote(2, new EntryId(1, 22), true, false)));

        assertThat(catchThrowable(() -> world.pass(0)) == null).isEqualTo(isExcused);
    }

    private static SimDisk emptyStore() throws IOException {
        SimDisk disk = new SimDisk();
        disk.createDirectory("store");
        return disk;
    }

    private void append(Machine to, List<Message.Entry> entries) {
        auditor.sent(leader, envelope(leader, to, new Message.AppendEntries(1, ECHO, EntryId.NONE, false, 0, entries)));
    }

    private void answer(Machine from) {
        append(from, List.of());
        Envelope reply = envelope(from, leader, new Message.AppendReply(1, ECHO, 0, WriteCapacity.PUTS));
        auditor.sent(from, reply);
        auditor.arrived(leader, reply);
    }

    private void stepLeader() {
        auditor.check(
                leader,
                new NodeStatus(
                        NodeStatus.Role.LEADING, 1, Optional.of(leader.id()), two, 0, 0, 0, NodeStatus.Room.ENOUGH));
        world.pass(0);
    }

    private Envelope envelope(Machine from, Machine to, Message message) {
        return new Envelope(simulation.cluster().id(), from.id(), to.id(), message);
    }
}
