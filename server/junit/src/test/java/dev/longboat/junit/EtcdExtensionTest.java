package dev.longboat.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchResponse;
import java.io.InputStream;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a test gets a working etcd for as long as its field says. Method: jetcd, as a user would.
final class EtcdExtensionTest {
    @RegisterExtension
    static final EtcdExtension etcd = new EtcdExtension();

    private static final ByteSequence KEY = ByteSequence.from("greeting", UTF_8);
    private static final ByteSequence VALUE = ByteSequence.from("hello", UTF_8);

    private static URI first = URI.create("");

    @BeforeAll
    static void noteEndpoint() {
        first = etcd.endpoint();
    }

    @AfterAll
    static void sharedServer_hasOutlivedAllTests() {
        assertThat(etcd.endpoint()).isSameAs(first);
    }

    @Test
    void jetcd_putsWatchesAndFindsTheMember() throws Exception {
        try (Client client = Client.builder().endpoints(etcd.endpoint()).build()) {
            long revision =
                    client.getKVClient().put(KEY, VALUE).get().getHeader().getRevision();
            CompletableFuture<WatchResponse> seen = new CompletableFuture<>();
            WatchOption fromPut = WatchOption.builder().withRevision(revision).build();
            try (Watch.Watcher _ = client.getWatchClient().watch(KEY, fromPut, seen::complete)) {
                assertThat(seen.get(5, TimeUnit.MINUTES)
                                .getEvents()
                                .getFirst()
                                .getKeyValue()
                                .getValue())
                        .isEqualTo(VALUE);
            }
            assertThat(client.getClusterClient()
                            .listMember()
                            .get()
                            .getMembers()
                            .getFirst()
                            .getClientURIs())
                    .containsExactly(etcd.endpoint());
        }
    }

    @Test
    void http_isServedOnTheSamePort() throws Exception {
        try (InputStream body = etcd.endpoint().resolve("/version").toURL().openStream()) {
            assertThat(new String(body.readAllBytes(), UTF_8)).contains("3.5.24");
        }
    }

    @Test
    void endpoint_ofAFieldThatIsNotRegistered_saysWhatIsMissing() {
        assertThatThrownBy(new EtcdExtension()::endpoint).hasMessageContaining("@RegisterExtension");
    }

    @Nested
    final class InAnInstanceField {
        @RegisterExtension
        final EtcdExtension own = new EtcdExtension();

        /// JU1.
        @RepeatedTest(2)
        void eachTest_getsAnEmptyStore() throws Exception {
            try (Client client = Client.builder().endpoints(own.endpoint()).build()) {
                assertThat(client.getKVClient().get(KEY).get().getKvs()).isEmpty();
                client.getKVClient().put(KEY, VALUE).get();
            }
        }
    }
}
