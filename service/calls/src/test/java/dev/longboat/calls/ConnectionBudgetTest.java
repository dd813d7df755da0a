package dev.longboat.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.proto.v1.ErrorReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: one connection can use up only its own share of the budget.
final class ConnectionBudgetTest {
    private static final int MIB = 1 << 20;

    private final ByteBudget budget = new ByteBudget(100 * MIB);

    @ParameterizedTest
    @CsvSource({"20, 1200000", "30, 200000"})
    void greedyConnections_leaveRoomForOneMore(int count, int bytes) {
        for (int greedy = 0; greedy < count; greedy++) {
            ConnectionBudget connectionBudget = budget.open();
            while (connectionBudget.tryTake(10_000)) {
                // Each connection takes everything that it can get.
            }
        }
        ConnectionBudget late = budget.open();
        assertThat(late.tryTake(bytes)).isTrue();
        assertThat(budget.bytesHeld()).isLessThan(budget.bytesMax());
    }

    @Test
    void connection_alwaysHasItsOwnBytes_andNoMoreWhenAllIsTaken() {
        budget.open().take(200 * MIB);
        ConnectionBudget connectionBudget = budget.open();
        assertThat(connectionBudget.room()).isEqualTo(ConnectionBudget.OWN_BYTES);
        assertThat(connectionBudget.tryTake(ConnectionBudget.OWN_BYTES)).isTrue();
        assertThat(connectionBudget.tryTake(1)).isFalse();
        assertThat(connectionBudget.bytesHeld()).isEqualTo(ConnectionBudget.OWN_BYTES);
    }

    /// Without this room, a request that cannot be served would end its whole session.
    @Test
    void requestThatIsTooLongToBeRefusedAlone_takesNoRoomFromLaterOnes() {
        ConnectionBudget connectionBudget = budget.open();
        assertThat(connectionBudget.tryTakeRefused(100 * MIB)).isFalse();
        assertThat(connectionBudget.tryTakeRefused(MIB)).isTrue();
    }

    @Test
    void room_isWhatCanBeTaken() {
        ConnectionBudget connectionBudget = budget.open();
        connectionBudget.take(MIB);
        long room = connectionBudget.room();
        assertThat(room).isBetween(18L * MIB, 20L * MIB);
        assertThat(connectionBudget.tryTake(room + 10)).isFalse();
        assertThat(connectionBudget.tryTake(room)).isTrue();
    }

    /// The seed is fixed, because it matters only that the sums agree after any order.
    @Test
    void whatWasTaken_isGivenBack_inAnyOrder() {
        Random random = new Random(7);
        ConnectionBudget connectionBudget = budget.open();
        List<Integer> held = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            if (random.nextBoolean() && !held.isEmpty()) {
                connectionBudget.give(held.remove(/* index */ random.nextInt(held.size())));
            } else {
                int bytes = random.nextInt(2 * ConnectionBudget.OWN_BYTES);
                if (connectionBudget.tryTake(bytes)) {
                    held.add(bytes);
                }
            }
        }
        held.forEach(connectionBudget::give);
        assertThat(connectionBudget.bytesHeld()).isZero();
        assertThat(budget.bytesHeld()).isZero();
    }

    @Test
    void refusal_isFinal_onlyIfAnIdleServerHasNoRoomEither() {
        ConnectionBudget connection = new ByteBudget(80 * MIB).open();
        assertThat(connection.refusalOfRequest(15 * MIB).reason()).isEqualTo(ErrorReason.OVERLOADED);
        assertThat(connection.refusalOfAnswer(15 * MIB + 1).reason()).isEqualTo(ErrorReason.ANSWER_TOO_LARGE);
        Failure never = connection.refusalOfRequest(15 * MIB + 1);
        assertThat(never.reason()).isEqualTo(ErrorReason.VALUE_TOO_LARGE);
        assertThat(never.metadata()).containsEntry("bytes_max", "15728640");
        assertThat(never.retryAfterMs()).isZero();
    }

    @Test
    void bytesOnTopOfARequest_exceedTheShareOnce_andOnlyAtAnIdleServer() {
        ByteBudget all = new ByteBudget(80 * MIB);
        ConnectionBudget first = all.open();
        first.take(15 * MIB);
        assertThat(first.tryTakeOnTop(8 * MIB)).isTrue();
        assertThat(first.tryTakeOnTop(1)).isFalse();
        ConnectionBudget second = all.open();
        second.take(8 * MIB);
        assertThat(second.tryTakeOnTop(8 * MIB)).isFalse();
    }
}
