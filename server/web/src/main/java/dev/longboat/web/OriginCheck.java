package dev.longboat.web;

import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import io.netty.util.NetUtil;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Refuses requests that another site's page makes a browser send (W5). Such a page reaches every
/// server that the browser can reach: by requests to its address (cross-site request forgery), or
/// under a name of its own that suddenly leads there (DNS rebinding). Immutable.
///
/// @param names the host names of this server, in lower case. Without TLS, no other name is
///     accepted; with it, the certificate says which ones are
/// @param publicNames names in lower case that lead here through a proxy, which may change `Host`
///     and the port. `*.` stands for one label, as in a certificate
/// @param isEncrypted whether the server has TLS
record OriginCheck(Set<String> names, Set<String> publicNames, boolean isEncrypted) {
    /// A custom header, which a page cannot send to another origin without a CORS preflight.
    static final String OWN_HEADER = "x-longboat";

    private static final Pattern ORIGIN = Pattern.compile("(https?)://([^/@]+)", Pattern.CASE_INSENSITIVE);

    /// The values of `Sec-Fetch-Site` that mark a request from another origin.
    private static final Set<String> ELSEWHERE = Set.of("cross-site", "same-site");

    OriginCheck {
        names = inLowerCase(names);
        publicNames = inLowerCase(publicNames);
    }

    private static Set<String> inLowerCase(Set<String> names) {
        return names.stream().map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
    }

    /// Looks at a request of any kind. One without `Host` does not come from a browser.
    ///
    /// @throws RefusedException when it is meant for another server, or comes from a foreign page
    void check(Head head) {
        String host = head.header("host");
        if (!isEncrypted && !host.isEmpty() && !isOwn(name(host))) {
            throw refusal("this server is not called " + name(host)
                    + ": call it by its address or localhost, or start it with --public-name " + name(host));
        }
        String origin = head.header("origin");
        if (!origin.isEmpty() && !isOwnPage(origin, host)) {
            throw refusal(
                    "a page of " + origin
                            + " may not use this server. If that is a proxy before it, start the server with its name as --public-name");
        }
    }

    /// Whether this is a name of this server. Any IP address counts, because it cannot be rebound.
    private boolean isOwn(String name) {
        return name.equals("localhost")
                || names.contains(name)
                || isPublic(name)
                || NetUtil.isValidIpV4Address(name)
                || NetUtil.isValidIpV6Address(name);
    }

    /// Whether an origin is this server. A server without TLS may be behind a proxy that has it.
    private boolean isOwnPage(String origin, String host) {
        Matcher parts = ORIGIN.matcher(origin);
        return parts.matches()
                && (parts.group(1).equalsIgnoreCase("https") || !isEncrypted)
                && (parts.group(2).equalsIgnoreCase(host) || isPublic(name(parts.group(2))));
    }

    private boolean isPublic(String name) {
        int dot = name.indexOf('.');
        return publicNames.contains(name) || (dot > 0 && publicNames.contains("*" + name.substring(dot)));
    }

    /// Looks at a request to a [Site], which may change something or take long.
    ///
    /// @param isPage whether the site is a page, to which others may have links
    /// @throws RefusedException when a foreign page could have sent it
    void checkUse(Head head, boolean isPage) {
        if (!head.isRead() && head.header(OWN_HEADER).isEmpty()) {
            throw refusal("a request that changes something needs the header X-Longboat");
        }
        if (!isPage && ELSEWHERE.contains(head.header("sec-fetch-site"))) {
            throw refusal("pages of other sites may not use this interface, nor have links to it");
        }
    }

    /// Returns the name or the address in a header `Host`, without its port. The port does not
    /// matter, because it may be forwarded.
    private static String name(String host) {
        String name = host.startsWith("[") ? host.substring(1, Math.max(1, host.indexOf(']'))) : host.split(":", 2)[0];
        return name.toLowerCase(Locale.ROOT);
    }

    private static RefusedException refusal(String message) {
        return new RefusedException(ErrorReason.PERMISSION_DENIED, message);
    }
}
