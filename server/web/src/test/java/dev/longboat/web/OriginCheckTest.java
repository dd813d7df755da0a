package dev.longboat.web;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.calls.RefusedException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests invariant W5 for servers that other machines can reach.
final class OriginCheckTest {
    private static final Set<String> PUBLIC = Set.of("DB.example.org", "*.db.svc");

    private final OriginCheck withoutTls = new OriginCheck(Set.of("DB1"), PUBLIC, false);
    private final OriginCheck withTls = new OriginCheck(Set.of("DB1"), PUBLIC, true);

    private static Head head(String host, String origin) {
        return new Head("GET", "/", Map.of(), Map.of("host", host, "origin", origin));
    }

    private static void refuses(OriginCheck check, Head head) {
        assertThatThrownBy(() -> check.check(head)).isInstanceOf(RefusedException.class);
    }

    private static void admits(OriginCheck check, Head head) {
        assertThatCode(() -> check.check(head)).doesNotThrowAnyException();
    }

    /// The owner of a name can let it lead to any address, and so pass for a page of that server.
    @Test
    void nameThatIsNotOurs_isRefusedWithoutTls() {
        refuses(withoutTls, head("evil.example:8080", ""));
        refuses(withoutTls, head("1.2.3.4.evil.example", ""));
        admits(withTls, head("any.name", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.7:8080", "[fe80::1]:8080", "[::1]", "localhost", "db1:8080", "DB1"})
    void addressesAndOwnNames_areAlwaysGood(String host) {
        admits(withoutTls, head(host, ""));
    }

    @Test
    void publicName_isGood_whetherOrNotTheProxyPassesItOn() {
        admits(withoutTls, head("db.example.org", "https://db.example.org"));
        admits(withoutTls, head("10.0.0.7:8080", "https://db.example.org:8443"));
        admits(withoutTls, head("n1.db.svc:8080", ""));
        admits(withTls, head("10.0.0.7:8080", "https://db.example.org"));
        refuses(withTls, head("10.0.0.7:8080", "http://db.example.org"));
        refuses(withoutTls, head("db.example.org", "https://db.example.org.evil.example"));
        refuses(withoutTls, head("db.example.org", "null"));
        refuses(withoutTls, head("a.n1.db.svc", ""));
        refuses(withoutTls, head("db.svc", ""));
    }

    @Test
    void pageOfAnotherSite_isRefusedWithAndWithoutTls() {
        refuses(withoutTls, head("10.0.0.7:8080", "http://10.0.0.7:9090"));
        refuses(withTls, head("db1:8443", "https://evil.example"));
        refuses(withTls, head("db1:8443", "http://db1:8443"));
        admits(withTls, head("db1:8443", "https://db1:8443"));
        admits(withoutTls, head("db1", "https://db1")); // Something in front of the server has TLS.
    }
}
