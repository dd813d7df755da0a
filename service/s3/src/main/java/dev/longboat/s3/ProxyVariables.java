package dev.longboat.s3;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/// Chooses a proxy by `https_proxy`, `http_proxy` and `no_proxy`, or else by their upper-case
/// forms. The scheme of the request decides which one counts. Without it, Java's own properties
/// apply. The AWS SDK's own reader takes a domain in `no_proxy` for one host, unlike curl.
/// Immutable.
final class ProxyVariables extends ProxySelector {
    private static final int HTTP_PORT = 80;

    private final Function<String, Optional<String>> variables;

    ProxyVariables(Function<String, Optional<String>> variables) {
        this.variables = variables;
    }

    /// Returns the URL of the proxy that the variables name for a request.
    ///
    /// @throws IllegalArgumentException if it is malformed
    Optional<URI> proxyFor(URI request) {
        String name = request.getScheme() + "_proxy";
        return variable(name)
                .filter(_ -> !isExempt(request))
                .map(text -> parse(text)
                        .orElseThrow(() -> new IllegalArgumentException(name.toUpperCase(Locale.ROOT)
                                + " is not of the form http://[USER:PASSWORD@]HOST:PORT")));
    }

    /// Drops the parser's message, which would show the password.
    private static Optional<URI> parse(String text) {
        try {
            return Optional.of(new URI(text.contains("://") ? text : "http://" + text))
                    .filter(url -> "http".equalsIgnoreCase(url.getScheme())
                            && url.getHost() != null
                            && url.getPort() < 65_536);
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    private boolean isExempt(URI request) {
        String host = "." + withoutBrackets(request.getHost().toLowerCase(Locale.ROOT));
        return Arrays.stream(
                        variable("no_proxy").orElse("").toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> "." + withoutBrackets(entry).replaceFirst("^\\*?\\.", ""))
                .anyMatch(suffix -> suffix.equals(".*")
                        || host.endsWith(suffix)
                        || (host + ":" + request.getPort()).endsWith(suffix));
    }

    private static String withoutBrackets(String host) {
        return host.replace("[", "").replace("]", "");
    }

    private Optional<String> variable(String name) {
        return variables.apply(name).or(() -> variables.apply(name.toUpperCase(Locale.ROOT)));
    }

    static int port(URI proxy) {
        return proxy.getPort() < 0 ? HTTP_PORT : proxy.getPort();
    }

    @Override
    public List<Proxy> select(URI request) {
        return proxyFor(request)
                .map(url -> List.of(
                        new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(url.getHost(), port(url)))))
                .orElseGet(() -> isExempt(request)
                        ? List.of(Proxy.NO_PROXY)
                        : ProxySelector.getDefault().select(request));
    }

    @Override
    public void connectFailed(URI request, SocketAddress proxy, IOException failure) {
        // There is no other proxy to try.
    }
}
