package dev.longboat.cli.run;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.certs.CertificateFileException;
import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.cli.contexts.ContextException;
import dev.longboat.cli.contexts.Contexts;
import dev.longboat.cli.contexts.LoginContext;
import dev.longboat.cli.contexts.ServerUrl;
import dev.longboat.cli.contexts.Servers;
import dev.longboat.cli.contexts.Target;
import dev.longboat.cli.language.Language;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.ClassicWords;
import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.process.PathConverter;
import dev.longboat.cli.process.TimeoutConverter;
import dev.longboat.cli.process.UsageException;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.Endpoint;
import dev.longboat.client.Spreading;
import dev.longboat.disk.FileErrors;
import dev.longboat.text.TextReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// The options that every verb accepts, before or after its name. The command line takes precedence
/// over the environment. Confined to the main thread.
public final class GlobalOptions {
    /// Matches values that Kubernetes sets in every container for each service, for example
    /// `LB_PORT` for a service named `lb`. They are not meant for this program and are ignored.
    private static final Pattern SERVICE_LINK = Pattern.compile("(tcp|udp|sctp)://.*");

    private static final Set<String> WITH_VALUES =
            Set.of("--port", "--host", "--endpoint", "--url", "--context", "--timeout", "-o", "--output", "--lang");

    @Option(
            names = "--port",
            paramLabel = "N",
            scope = ScopeType.INHERIT,
            description = "The server's port; default 50051. Environment: LB_PORT.")
    private @Nullable Integer port;

    @Option(
            names = "--host",
            paramLabel = "HOST",
            scope = ScopeType.INHERIT,
            description = "The server's name or address; default localhost. Environment: LB_HOST.")
    private @Nullable String host;

    @Option(
            names = "--endpoint",
            paramLabel = "HOST:PORT",
            scope = ScopeType.INHERIT,
            description = "Both in one; for a cluster, its nodes with commas between them. Environment: LB_ENDPOINT.")
    private @Nullable String endpoint;

    @Option(
            names = "--url",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            description = "The server, and who you are there: longboat://[USER@]HOST[:PORT]. For a cluster, name its"
                    + " nodes with commas between them. Environment: LONGBOAT_URL;"
                    + " LONGBOAT_CA, LONGBOAT_CERT and LONGBOAT_CERT_KEY name PEM files for TLS.")
    private @Nullable String url;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "The server and the user of this context; default the one in use, see lbclient context."
                    + " Environment: LONGBOAT_TOKEN is a token that takes the place of a login.")
    private @Nullable String context;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeoutConverter.class,
            scope = ScopeType.INHERIT,
            description = "The longest that the call may take, such as 500ms, 10s or 2m; for streams, that"
                    + " they may stand still. Default 10s. Environment: LB_TIMEOUT.")
    private @Nullable Duration timeout;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            description =
                    "table, json, ndjson, csv or raw; default table, but raw for get and keys when no terminal reads"
                            + " them. Environment: LB_OUTPUT.")
    private @Nullable OutputFormat output;

    @Option(
            names = "--null",
            scope = ScopeType.INHERIT,
            description =
                    "End each row of raw output with a zero byte, as for xargs -0, so that it may have line breaks.")
    private boolean endsRowsWithNul;

    @Option(
            names = {"-e", "--escapes"},
            scope = ScopeType.INHERIT,
            description = "Read \\n, \\t, \\r, \\\\ and \\xNN in keys and values, as tables show them.")
    private boolean escapes;

    @Option(
            names = "--lang",
            paramLabel = "LANGUAGE",
            scope = ScopeType.INHERIT,
            description = "Talk in English (en), Spanish (es) or Portuguese (pt); default the locale's language,"
                    + " else English. es also answers in the words of the classic client where no -o is given."
                    + " Environment: LB_LANG.")
    private @Nullable Language lang;

    @Option(
            names = "--classic",
            scope = ScopeType.INHERIT,
            description = "Answer as the classic client did, in the language of the locale.")
    private boolean classic;

    @Option(
            names = "--all",
            scope = ScopeType.INHERIT,
            description =
                    "With --help: show the options that every verb has, and the exit codes, too. With del, purge, trim, revert, txn and import: every key may be changed. With history and diff: every key.")
    private boolean all;

    private Map<String, String> env = Map.of();

    private Resolved resolved = new Resolved();

    /// The target and the client's options that were last worked out, so that not every line of a
    /// shell reads the contexts and certificates again. Confined to the main thread.
    public static final class Resolved {
        private List<?> from = List.of();
        private Target target = Target.NONE;
        private @Nullable ClientOptions client;
    }

    /// Sets the variables, and shares what it works out with options that have the same ones.
    public void env(Map<String, String> env, Resolved shared) {
        this.env = env;
        this.resolved = shared;
    }

    /// Returns whether a word is an option whose value is the next word.
    public static boolean takesValue(String word) {
        return WITH_VALUES.contains(word);
    }

    /// Sets an option without the parser. Returns false if only the parser can judge it.
    public boolean take(String name, String value) {
        try {
            switch (name) {
                case "--port" -> port = once(port, Integer.valueOf(value));
                case "--host" -> host = once(host, value);
                case "--endpoint" -> endpoint = once(endpoint, value);
                case "--url" -> url = once(url, value);
                case "--context" -> context = once(context, value);
                case "-o", "--output" -> output = once(output, OutputFormat.valueOf(value));
                default -> {
                    return false;
                }
            }
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static <T> T once(@Nullable T before, T value) {
        if (before != null) {
            throw new IllegalArgumentException("the option is given twice");
        }
        return value;
    }

    /// Returns whether `--all` was given: for the complete help, or for every key.
    public boolean all() {
        return all;
    }

    public boolean endsRowsWithNul() {
        return endsRowsWithNul;
    }

    public boolean escapes() {
        return escapes;
    }

    /// Returns the name that `--context` gives.
    public Optional<String> context() {
        return Optional.ofNullable(context);
    }

    /// Returns the server, and who the user is there. A context's token is only for the servers of
    /// that context, so that no other server ever gets it.
    public Target target() {
        List<?> from = Arrays.asList(port, host, endpoint, url, context, timeout, Contexts.stamp(env));
        if (!from.equals(resolved.from)) {
            resolved.target = findTarget();
            resolved.client = null;
            resolved.from = from;
        }
        return resolved.target;
    }

    private Target findTarget() {
        refuseIf(
                context != null && isNamed(),
                "--context already says which server; leave --url, --endpoint, --host and --port out");
        Contexts contexts = Contexts.of(env);
        Servers servers = context != null ? contexts.named(context).servers() : servers(contexts);
        Optional<LoginContext> chosen = chosen(contexts, url(), servers);
        String authority = authority(contexts, chosen, servers);
        boolean certified = env("LONGBOAT_CERT") != null;
        if (variablesSayWho()) {
            String token = env("LONGBOAT_TOKEN");
            return new Target(servers, authority, token == null ? "" : token(token), certified, Optional.empty());
        }
        Optional<LoginContext> login =
                chosen.filter(known -> known.isFor(servers) && !known.token().isEmpty());
        Optional<LoginContext> unused = chosen.filter(known -> !known.isFor(servers));
        return new Target(servers, authority, login.map(LoginContext::token).orElse(""), certified, login, unused);
    }

    /// Returns whether a token or a certificate of the environment says who the user is, instead of
    /// a login. No token of a login is sent beside such a certificate, because it would win.
    public boolean variablesSayWho() {
        return context == null && (env("LONGBOAT_TOKEN") != null || env("LONGBOAT_CERT") != null);
    }

    /// Returns the server at which the user logs in, without a token. `--context` may name a
    /// context that does not exist yet.
    ///
    /// @param given the URL that the verb itself names
    public Target loginTarget(Optional<ServerUrl> given) {
        refuseIf(given.isPresent() && isNamed(), "the URL already says which server; leave the options for it out");
        Contexts contexts = Contexts.of(env);
        Servers servers = given.map(ServerUrl::servers).orElseGet(() -> servers(contexts));
        Optional<LoginContext> chosen = chosen(contexts, given.or(this::url), servers);
        String authority = authority(contexts, chosen, servers);
        return new Target(servers, authority, "", false, chosen.filter(known -> known.isFor(servers)));
    }

    /// Returns the URL that the option or the variable gives, unless something else has precedence.
    public Optional<ServerUrl> url() {
        if (url != null) {
            return Optional.of(ServerUrl.parse("--url", url));
        }
        String variable = context == null && !isNamed() ? env("LONGBOAT_URL") : null;
        return variable == null ? Optional.empty() : Optional.of(ServerUrl.parse("LONGBOAT_URL", variable));
    }

    /// Returns the context of the user that a URL names, unless `--context` names another.
    private Optional<LoginContext> chosen(Contexts contexts, Optional<ServerUrl> url, Servers servers) {
        return url.filter(it -> context == null && !it.user().isEmpty())
                .map(it -> contexts.of(servers, it.user()))
                .orElseGet(() -> inUse(contexts));
    }

    private Optional<LoginContext> inUse(Contexts contexts) {
        return context != null ? contexts.find(context) : contexts.current();
    }

    /// Returns the authority that a server must have, in the PEM form; empty for plaintext.
    private String authority(Contexts contexts, Optional<LoginContext> chosen, Servers servers) {
        String file = env("LONGBOAT_CA");
        if (file == null) {
            return contexts.authority(chosen, servers);
        }
        try {
            return Certificates.pemOfAll(Certificates.read(path(file)));
        } catch (CertificateFileException e) {
            throw new ContextException(Phrase.of("on this machine: %s", FileErrors.describe(e)));
        }
    }

    /// Returns the servers of the context, unless something with precedence names others.
    private Servers servers(Contexts contexts) {
        boolean fromVariables = env("LB_ENDPOINT") != null
                || env("LB_HOST") != null
                || env("LB_PORT") != null
                || env("LONGBOAT_URL") != null;
        return isNamed() || (context == null && fromVariables)
                ? namedServers()
                : inUse(contexts).map(LoginContext::servers).orElseGet(this::namedServers);
    }

    /// Returns whether options name the server.
    private boolean isNamed() {
        return url != null || endpoint != null || host != null || port != null;
    }

    /// A token that `$(cat FILE)` has read may have the file's byte order mark and CR around it.
    private static String token(String text) {
        String token = text.replace(TextReader.BYTE_ORDER_MARK, ' ').strip();
        if (token.chars().anyMatch(c -> c <= ' ' || c > '~')) {
            throw new UsageException("LONGBOAT_TOKEN is not a token; lbclient token add makes one");
        }
        return token;
    }

    /// Returns the servers that options or variables name.
    private Servers namedServers() {
        if (url != null && (endpoint != null || host != null || port != null)) {
            throw new UsageException("--url already says what --endpoint, --host and --port would");
        }
        return url().map(ServerUrl::servers).orElseGet(this::endpoints);
    }

    private Servers endpoints() {
        if (endpoint != null && (host != null || port != null)) {
            throw new UsageException("--endpoint already says what --host and --port would");
        }
        if (endpoint != null) {
            return parse("--endpoint", endpoint);
        }
        String envEndpoint = env("LB_ENDPOINT");
        if (host == null && port == null && envEndpoint != null) {
            return parse("LB_ENDPOINT", envEndpoint);
        }
        String someHost = host != null ? host : Objects.requireNonNullElse(env("LB_HOST"), "localhost");
        String envPort = env("LB_PORT");
        int somePort = port != null
                ? port("--port", Integer.toString(port))
                : envPort != null ? port("LB_PORT", envPort) : Endpoint.PORT_DEFAULT;
        try {
            return Servers.of(new Endpoint(someHost, somePort));
        } catch (IllegalArgumentException _) {
            throw new UsageException("a server's name or address is not '%s'", someHost);
        }
    }

    private static int port(String name, String text) {
        try {
            int number = Integer.parseInt(text);
            if (number >= 1 && number <= 65_535) {
                return number;
            }
        } catch (NumberFormatException _) {
            // The exception below reports it.
        }
        throw new UsageException("%s: a port is 1 to 65535, not %s", name, text);
    }

    private static Servers parse(String name, String text) {
        try {
            return Servers.parse(text);
        } catch (IllegalArgumentException _) {
            throw new UsageException(
                    "%s: an endpoint is HOST:PORT or HOST, with a port of 1 to 65535; this is none: %s", name, text);
        }
    }

    /// Returns the options of the client for a server: the chosen timeout, whom to trust, and who
    /// the user is.
    ///
    /// @throws IOException if a file that a variable names cannot be used
    @SuppressWarnings("ReferenceEquality") // Only the very object is known to come from these options.
    public ClientOptions clientOptions(Target target) throws IOException {
        if (target == Target.NONE || target != resolved.target) {
            return findClientOptions(target);
        } else if (resolved.client == null) {
            resolved.client = findClientOptions(target);
        }
        return resolved.client;
    }

    private ClientOptions findClientOptions(Target target) throws IOException {
        ClientOptions options = target.known(clientOptions());
        String authorities = env("LONGBOAT_CA");
        if (authorities != null && !target.authority().isEmpty() && Files.isRegularFile(path(authorities))) {
            ClientOptions following = options.withTrust(path(authorities)); // For a long watch.
            options = following.tls().authorities().isEmpty() ? options : following;
        }
        String certificate = env("LONGBOAT_CERT");
        String key = env("LONGBOAT_CERT_KEY");
        if (certificate == null && key == null) {
            return options;
        }
        if (certificate == null || key == null) {
            throw new UsageException("LONGBOAT_CERT and LONGBOAT_CERT_KEY belong together: a certificate and its key");
        }
        KeyedCertificate _ = KeyedCertificate.read(path(certificate), path(key));
        return options.withCertificate(path(certificate), path(key));
    }

    private Path path(String text) {
        return new PathConverter(env).convert(text);
    }

    private ClientOptions clientOptions() {
        Duration time = timeout;
        String envTimeout = env("LB_TIMEOUT");
        if (time == null && envTimeout != null) {
            time = TimeoutConverter.time("LB_TIMEOUT", envTimeout);
        }
        // A command is over before it could learn which node is nearest.
        ClientOptions options = ClientOptions.DEFAULTS.spreading(Spreading.NEVER);
        return time == null ? options : options.deadline(time).idleDeadline(time);
    }

    /// Returns the chosen format, or null if none was chosen.
    public @Nullable OutputFormat output() {
        return output != null ? output : env("LB_OUTPUT", OutputFormat.values());
    }

    /// Returns the words of the classic client if they were chosen, or null. They are chosen by
    /// `--classic`, in the language `spoken`, or by `--lang es` without an output format.
    public @Nullable ClassicWords words(Language spoken) {
        Language named = lang != null ? lang : env("LB_LANG", Language.values());
        if (classic) {
            return spoken == Language.es ? ClassicWords.SPANISH : ClassicWords.ENGLISH;
        }
        return named == Language.es && output() == null ? ClassicWords.SPANISH : null;
    }

    private <E extends Enum<E>> @Nullable E env(String name, E[] known) {
        String text = env(name);
        return text == null
                ? null
                : Arrays.stream(known)
                        .filter(one -> one.toString().equalsIgnoreCase(text))
                        .findFirst()
                        .orElseThrow(() -> UsageException.noneOf(name, known, text));
    }

    private @Nullable String env(String name) {
        String value = env.get(name);
        return value == null || value.isEmpty() || SERVICE_LINK.matcher(value).matches() ? null : value;
    }
}
