package dev.longboat.cli.contexts;

import dev.longboat.client.AccessCalls.Login;
import java.util.Collections;

/// A server, and who the user is there. Immutable.
///
/// @param name      the name that the user gave it, such as `production`
/// @param servers   the addresses that the login named
/// @param authority the PEM certificate of the authority that must have signed the server's;
///     empty for plaintext
/// @param user      the name of the user at the server
/// @param login     the last login; [#ENDED] after a logout
public record LoginContext(String name, Servers servers, String authority, String user, Login login) {
    static final Login ENDED = new Login("", "", 0);

    /// The token of the login; empty after a logout.
    public String token() {
        return login.token();
    }

    /// Returns whether the login named all of these servers.
    public boolean isFor(Servers others) {
        return servers.all().containsAll(others.all());
    }

    /// Returns whether the login named any of these servers.
    public boolean isForSomeOf(Servers others) {
        return !Collections.disjoint(servers.all(), others.all());
    }

    public LoginContext loggedOut() {
        return new LoginContext(name, servers, authority, user, ENDED);
    }

    /// Returns the context as text, without its token.
    @Override
    public String toString() {
        return name;
    }
}
