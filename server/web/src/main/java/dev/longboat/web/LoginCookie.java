package dev.longboat.web;

import dev.longboat.access.Authorization;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/// The cookie that has the token of a login. No script can read it, and no other site can send it.
/// Immutable.
///
/// A browser sends cookies to every port of a machine. So the name includes the port: otherwise two
/// servers on one machine would log each other out.
///
/// A console that a proxy shows under a sub-path has a *scoped* cookie. That has no `Path`, so a
/// browser keeps it for the directory in which it has logged in (RFC 6265, 5.1.4), such as
/// `/staging/api/v1`. The server need not know that path, and its neighbours never get the token.
///
/// @param name with TLS it begins with `__Host-`, so that browsers take it from this server alone.
///     They allow that only for `Path=/`, so a scoped one begins with `__Secure-`
/// @param isSecure whether browsers must not send it without TLS
/// @param isScoped whether it is for one sub-path, and not for the whole host
public record LoginCookie(String name, boolean isSecure, boolean isScoped) {
    private static final Pattern PORT = Pattern.compile("\\d{1,5}");

    /// The longest time for which browsers keep a cookie. The token ends earlier, but still shows
    /// that its owner has logged in before, so strangers who try passwords do not hold them up.
    private static final long SECONDS = Duration.ofDays(400).toSeconds();

    /// Returns the cookie for visitors who call the server by a name.
    ///
    /// @param host the header `Host`, which may have a port
    public static LoginCookie of(String host, boolean isEncrypted) {
        String port = host.substring(host.lastIndexOf(':') + 1);
        String name = port.length() < host.length() && PORT.matcher(port).matches() ? "longboat-" + port : "longboat";
        return new LoginCookie(isEncrypted ? "__Host-" + name : name, isEncrypted, false);
    }

    /// Returns the cookie that counts for a request. The console says in a header where it stands,
    /// but cannot for its streams and downloads. If a proxy gives the page TLS, browsers must not
    /// send the cookie without.
    static LoginCookie of(Head head, boolean isEncrypted) {
        String name = of(head.header("host"), isEncrypted).name();
        boolean isSecure = isEncrypted || head.header("origin").startsWith("https://");
        LoginCookie wide = new LoginCookie(name, isSecure, false);
        LoginCookie scoped = new LoginCookie(name.replace("__Host-", "__Secure-") + "-path", isSecure, true);
        return switch (head.header(OriginCheck.OWN_HEADER)) {
            case "console" -> wide;
            case "sub-path" -> scoped;
            default -> scoped.login(head.header("cookie")).isPresent() ? scoped : wide;
        };
    }

    /// Returns the login that a visitor shows. It may have ended.
    ///
    /// @param cookies the header `Cookie`; empty if there is none
    public Optional<Authorization> login(String cookies) {
        if (cookies.isEmpty()) {
            return Optional.empty();
        }
        return ServerCookieDecoder.STRICT.decode(cookies).stream()
                .filter(cookie -> cookie.name().equals(name) && !cookie.value().isEmpty())
                .map(cookie -> Authorization.of("Bearer " + cookie.value()))
                .findFirst();
    }

    /// Returns the header `Set-Cookie` that gives a browser the token of a login.
    public String with(String token) {
        return setting(token, SECONDS);
    }

    /// Returns the header `Set-Cookie` that makes a browser forget the login.
    public String cleared() {
        return setting("", 0);
    }

    private String setting(String token, long seconds) {
        return name + "=" + token + "; Max-Age=" + seconds + (isScoped ? "" : "; Path=/")
                + "; HttpOnly; SameSite=Strict" + (isSecure ? "; Secure" : "");
    }
}
