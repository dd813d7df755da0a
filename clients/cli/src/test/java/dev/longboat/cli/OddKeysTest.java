package dev.longboat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests keys, ranges and values at the limits of what a store takes.
final class OddKeysTest {
    private final ServedStore served;

    OddKeysTest(@TempDir Path directory) throws IOException {
        served = new ServedStore(directory, StoreOptions.defaults().withMemoryBytes(32 << 20));
        served.store().put("a", "1");
        served.store().put("e", "");
    }

    @AfterEach
    void close() throws InterruptedException {
        served.close();
    }

    @Test
    void emptyKey_isRefusedAlike_alsoInATransaction() {
        String refusal = "refused: the key is empty (KEY_EMPTY)";
        assertRefused(refusal, "get", "");
        assertRefused(refusal, "del", "a", "");
        assertRefused(refusal, "txn", "then del ''");
        assertRefused(refusal, "txn", "if '' absent", "then del a");
        assertThat(served.store().get("a")).isPresent();
    }

    @Test
    void overlongKey_isRefused_butIsAPrefixWithoutKeys() {
        String key = "k".repeat(Key.BYTES_MAX + 1);
        assertRefused("the key has 65536 bytes, at most 65535 are allowed (KEY_TOO_LONG)", "get", key);
        assertThat(served.lbclient("getprefix", key)).isZero();
        assertThat(served.out()).isEmpty();
    }

    @Test
    void negativeOperand_andMissingLease_areRefusedWithTheirReasons() {
        assertRefused("it must not be negative (NUMBER_OUT_OF_RANGE)", "txn", "if a version > -1", "then get a");
        assertRefused("there is no lease 5 (LEASE_NOT_FOUND)", "lease", "renew", "5");
        assertRefused("there is no lease 5 (LEASE_NOT_FOUND)", "lease", "show", "5");
    }

    @Test
    void range_withAnEmptyEnd_goesToTheLastKey() {
        assertThat(served.lbclient("range", "a", "", "--keys-only")).isZero();
        assertThat(served.out()).isEqualTo("a\ne\n");
    }

    @Test
    void keysOnly_leavesOutAnEmptyValueToo() {
        assertThat(served.lbclient("getprefix", "e", "--keys-only", "-o", "json"))
                .isZero();
        assertThat(served.out()).contains("\"value_bytes\"").doesNotContain("\"value\"");
    }

    @Test
    void get_ofAValueTooLongForOneAnswer_writesItWhole() {
        int bytes = 9 << 20;
        served.store().put("long", "x".repeat(bytes));

        assertThat(served.lbclient("get", "long", "-o", "json")).isZero();
        assertThat(served.out().length()).isGreaterThan(bytes);
    }

    private void assertRefused(String message, String... words) {
        assertThat(served.lbclient(words)).describedAs(served.err()).isEqualTo(4);
        assertThat(served.err()).contains(message);
    }
}
