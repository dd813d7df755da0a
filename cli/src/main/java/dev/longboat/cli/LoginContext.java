package dev.longboat.cli;

import dev.longboat.client.Endpoint;
import dev.longboat.client.Login;

/// A server, and who the user is there. Immutable.
///
/// @param name      the name that the user gave it, such as `production`
/// @param server    the address of the server
/// @param authority the PEM certificate of the authority that must have signed the server's;
///     empty for plaintext
/// @param user      the name of the user at the server
/// @param login     the last login; [#ENDED] after a logout
record LoginContext(String name, Endpoint server, String authority, String user, Login login) {
    static final Login ENDED = new Login("", "", 0);

    /// The token of the login; empty after a logout.
    String token() {
        return login.token();
    }

    LoginContext loggedOut() {
        return new LoginContext(name, server, authority, user, ENDED);
    }

    /// Returns the context as text, without its token.
    @Override
    public String toString() {
        return name;
    }
}
