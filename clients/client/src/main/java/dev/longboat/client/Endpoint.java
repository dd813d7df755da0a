package dev.longboat.client;

import java.util.ArrayList;
import java.util.List;

/// The address at which a server listens. Immutable.
///
/// @param host a name, an IPv4 address, or an IPv6 address without brackets
/// @param port 1 to 65,535
public record Endpoint(String host, int port) {
    /// The port that is used if an address names none.
    public static final int PORT_DEFAULT = 50051;

    /// Checks that the host is not blank and the port is in its range.
    public Endpoint {
        if (host.isBlank()) {
            throw new IllegalArgumentException("an endpoint needs a host");
        }
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("a port is 1 to 65535, not " + port);
        }
    }

    /// Parses `host`, `host:port`, `[v6]` or `[v6]:port`. An IPv6 address without brackets is taken
    /// as a host without a port.
    ///
    /// @throws IllegalArgumentException if the text has none of these forms
    public static Endpoint parse(String text) {
        String bare = text.strip();
        if (bare.contains("://")) {
            // The part before an @ may be a password.
            String address = bare.replaceFirst("^.*?:/+(?:.*@)?([^/?#]*).*", "$1");
            throw new IllegalArgumentException("an endpoint is host:port, such as " + address
                    + ", and no URL; TLS is chosen by an option, and the default port is " + PORT_DEFAULT);
        }
        if (bare.startsWith("[")) {
            int close = bare.indexOf(']');
            if (close < 0) {
                throw new IllegalArgumentException("an endpoint's [ without a ]: " + text);
            }
            return new Endpoint(bare.substring(1, close), port(bare.substring(close + 1), text));
        }
        int colon = bare.indexOf(':');
        if (colon >= 0 && colon == bare.lastIndexOf(':')) {
            return new Endpoint(bare.substring(0, colon), port(bare.substring(colon), text));
        }
        return new Endpoint(bare, PORT_DEFAULT);
    }

    /// Parses endpoints that are separated by commas, such as `a:50051,b:50051,c:50051`.
    ///
    /// @throws IllegalArgumentException if one of them cannot be parsed
    public static List<Endpoint> parseAll(String text) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (String each : text.split(",", -1)) {
            endpoints.add(parse(each));
        }
        return List.copyOf(endpoints);
    }

    private static int port(String suffix, String text) {
        if (suffix.isEmpty()) {
            return PORT_DEFAULT;
        }
        try {
            if (suffix.startsWith(":")) {
                return Integer.parseInt(suffix.substring(1));
            }
        } catch (NumberFormatException e) {
            // The exception below reports it.
        }
        throw new IllegalArgumentException("an endpoint is host:port, not " + text);
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
