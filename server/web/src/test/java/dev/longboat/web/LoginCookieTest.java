package dev.longboat.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/// Looks at the cookies that servers give a browser.
final class LoginCookieTest {
    /// Browsers send the cookies of one port to all others.
    @Test
    void twoServersOnOneMachine_doNotLogEachOtherOut() {
        LoginCookie one = LoginCookie.of("localhost:8080", false);
        LoginCookie other = LoginCookie.of("localhost:8081", false);
        String cookies = one.name() + "=lbt_1; " + other.name() + "=lbt_2";
        assertThat(one.login(cookies).orElseThrow().isOf("Bearer lbt_1")).isTrue();
        assertThat(other.login(cookies).orElseThrow().isOf("Bearer lbt_2")).isTrue();
    }

    private static LoginCookie cookieFor(String page, String cookies) {
        return LoginCookie.of(new Head("GET", "/", Map.of(), Map.of("x-longboat", page, "cookie", cookies)), true);
    }

    @Test
    void consolesAtTheRootAndUnderASubPath_ignoreEachOthersCookie() {
        String wide = "__Host-longboat=lbt_1";
        String scoped = "__Secure-longboat-path=lbt_2";
        assertThat(cookieFor("sub-path", wide).login(wide)).isEmpty();
        assertThat(cookieFor("console", scoped).login(scoped)).isEmpty();
        assertThat(cookieFor("", wide).with("lbt_1")).startsWith(wide).contains("Path=/;");
        assertThat(cookieFor("", wide + "; " + scoped).with("lbt_2"))
                .startsWith(scoped)
                .doesNotContain("Path=");
    }

    @Test
    void cookieWithTls_isTakenFromThisServerAlone() {
        LoginCookie cookie = LoginCookie.of("[::1]", true);
        assertThat(cookie.with("lbt_1")).startsWith("__Host-longboat=lbt_1; ").endsWith("; Secure");
        assertThat(cookie.login("longboat=lbt_1")).isEmpty();
    }
}
