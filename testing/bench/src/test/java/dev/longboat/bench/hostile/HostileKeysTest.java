package dev.longboat.bench.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.LongboatClient;
import dev.longboat.client.MemoryServer;
import dev.longboat.client.TestClients;
import org.junit.jupiter.api.Test;

/// Tests that the laboratory excuses no more disk space than the keys of hostile clients take.
final class HostileKeysTest {
    @Test
    void values_deletedKeys_andKeysOfOthers_doNotCount() {
        try (MemoryServer server = MemoryServer.start();
                LongboatClient client = TestClients.connect(server.endpoint())) {
            client.put("hostile/a", "a value");
            client.put("hostile/bb", "a value");
            client.put("hostile/deleted", "a value");
            client.delete("hostile/deleted");
            client.put("honest/a", "a value");
            assertThat(HostileKeys.bytes(client)).isEqualTo("hostile/a".length() + "hostile/bb".length());
        }
    }
}
