package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The rules that `lbclient import` and the console share.
final class ImportPlanTest {
    private final ImportPlan<String> plan = new ImportPlan<>();

    private void stored(String key, byte[] value, boolean hasLease) {
        plan.compare(key.getBytes(UTF_8), value.length, hasLease, () -> value, key);
    }

    @Test
    void steps_beginWithWhatIsLost() {
        Stream.of("same", "new", "other", "leased")
                .forEach(key -> plan.add(new Pair(key.getBytes(UTF_8), new byte[] {1}, 0)));
        stored("same", new byte[] {1}, false);
        stored("other", new byte[] {2}, false);
        stored("leased", new byte[] {1}, true);
        stored("gone", new byte[0], false);

        assertThat(plan.steps())
                .map(step -> new String(step.key(), UTF_8) + " " + step.effect())
                .containsExactly("gone DELETED", "other CHANGED", "leased CHANGED", "new CREATED", "same UNCHANGED");
        assertThat(plan.leased()).isOne();
    }

    @Test
    void limit_countsPutsAndDeletesTogether_andNoEqualKey() {
        byte[] value = new byte[ImportPlan.BYTES_MAX - 1];
        plan.add(new Pair(new byte[] {'a'}, value, 0));
        assertThat(plan.fitsOneRevision()).isTrue();
        stored("b", value, false);
        assertThat(plan.fitsOneRevision()).isFalse();
        stored("a", value, false);
        assertThat(plan.fitsOneRevision()).isTrue();
        IntStream.range(1, ImportPlan.KEYS_MAX).forEach(i -> stored("k" + i, value, false));
        assertThat(plan.fitsOneRevision()).isTrue();
        stored("c", value, false);
        assertThat(plan.fitsOneRevision()).isFalse();
    }
}
