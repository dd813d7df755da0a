package dev.longboat.etcd.gateway;

import dev.longboat.access.Authenticator;
import dev.longboat.access.Authorization;
import dev.longboat.access.CertifiedUser;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.SpaceStatistics;
import dev.longboat.api.StoreStatistics;
import dev.longboat.calls.ConnectionBudget;
import dev.longboat.calls.Failures;
import dev.longboat.etcd.EtcdContext;
import dev.longboat.etcd.EtcdVersion;
import dev.longboat.etcd.RaisedAlarms;
import dev.longboat.etcdproto.AlarmType;
import io.grpc.Status;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;

/// Answers `/version`, `/health`, `/livez`, `/readyz` and `/metrics` as etcd does. Only the metrics
/// need rights. Safe for concurrent use.
///
/// @param statistics reads the figures of the whole store; must not block
/// @param metrics returns the server's own metrics, which follow those with etcd's names
/// @param users returns the user that a verified certificate names
/// @param admitted whether a client has shown a certificate, if it must
public record Pages(
        EtcdContext context,
        Supplier<StoreStatistics> statistics,
        Supplier<String> metrics,
        Function<SSLSession, Optional<CertifiedUser>> users,
        Predicate<SSLSession> admitted) {
    private static final String FIGURES = "text/plain; version=0.0.4; charset=utf-8";
    private static final Pattern HEALTH = Pattern.compile("/health|/(livez|readyz)(/\\w+)?");
    private static final String NEEDS_INTEGRITY = "data_corruption";
    private static final String NEEDS_LEADER = "linearizable_read";
    private static final List<String> LIVE_CHECKS = List.of("serializable_read");
    private static final List<String> READY_CHECKS = List.of(NEEDS_INTEGRITY, "serializable_read", NEEDS_LEADER);

    /// A request for a page. Immutable.
    ///
    /// @param authorization the header; empty if there is none
    record Asked(
            HttpMethod method,
            String path,
            Map<String, List<String>> query,
            String authorization,
            Optional<SSLSession> encryption) {
        boolean has(String parameter, String value) {
            return query.getOrDefault(parameter, List.of()).contains(value);
        }
    }

    /// What is answered. Immutable.
    record Page(HttpResponseStatus status, String type, byte[] bytes) {
        Page(HttpResponseStatus status, String type, String text) {
            this(status, type, text.getBytes(StandardCharsets.UTF_8));
        }

        static Page of(Status error) {
            return new Page(JsonReplies.http(error), Response.JSON, JsonReplies.error(error));
        }
    }

    /// Whether a client may ask for a path of this port. Only health needs no certificate.
    boolean admits(String path, Optional<SSLSession> encryption) {
        return encryption.map(admitted::test).orElse(true)
                || HEALTH.matcher(path).matches();
    }

    /// Returns the page, or why there is none. Never blocks.
    CompletableFuture<Page> answer(Asked asked, ConnectionBudget budget) {
        CompletableFuture<Page> page = new CompletableFuture<>();
        if (!asked.path().equals("/metrics")) {
            complete(page, asked);
        } else if (!context.resources().readers().tryExecute(budget, () -> complete(page, asked))) {
            page.complete(Page.of(context.resources().readers().refusal().status()));
        }
        return page;
    }

    private void complete(CompletableFuture<Page> page, Asked asked) {
        try {
            page.complete(page(asked));
        } catch (RuntimeException e) {
            page.complete(Page.of(Failures.ofRead(e).status()));
        }
    }

    private Page page(Asked asked) {
        List<String> checks = Stream.concat(
                        checks(asked, "/livez", LIVE_CHECKS), checks(asked, "/readyz", READY_CHECKS))
                .toList();
        Supplier<Page> page = switch (asked.path()) {
            case "/version" -> this::version;
            case "/health" -> () -> health(asked);
            case "/metrics" -> () -> metrics(asked);
            default -> checks.isEmpty() ? null : () -> verdict(asked, checks);
        };
        if (page == null) {
            return Page.of(Status.NOT_FOUND.withDescription("Not Found"));
        }
        return asked.method().equals(HttpMethod.GET) || asked.method().equals(HttpMethod.HEAD)
                ? page.get()
                : new Page(HttpResponseStatus.METHOD_NOT_ALLOWED, Response.TEXT, "Method Not Allowed\n");
    }

    private Page version() {
        EtcdVersion version = context.options().version();
        String json = "{\"etcdserver\":\"" + version.server() + "\",\"etcdcluster\":\"" + version.minor() + ".0\"}";
        return new Page(HttpResponseStatus.OK, Response.JSON, json);
    }

    private Page health(Asked asked) {
        String reason = "";
        boolean isFull = statistics.get().space().alarm() != SpaceStatistics.Alarm.NONE || isRaised(AlarmType.NOSPACE);
        if (isRaised(AlarmType.CORRUPT) && !asked.has("exclude", "CORRUPT")) {
            reason = "ALARM CORRUPT";
        } else if (isFull && !asked.has("exclude", "NOSPACE")) {
            reason = "ALARM NOSPACE";
        } else if (!isReady() && !asked.has("serializable", "true")) {
            reason = "RAFT NO LEADER";
        }
        return new Page(
                reason.isEmpty() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE,
                Response.JSON,
                "{\"health\":\"" + reason.isEmpty() + "\",\"reason\":\"" + reason + "\"}");
    }

    private boolean isRaised(AlarmType type) {
        return RaisedAlarms.of(context.resources().access().alarms()).anyMatch(alarm -> alarm.getAlarm() == type);
    }

    private boolean isReady() {
        return context.resources().node().getReady()
                && !context.resources().draining().begun();
    }

    /// Returns all these checks if their page is asked for, or the one whose page below it is.
    private static Stream<String> checks(Asked asked, String path, List<String> all) {
        return all.stream()
                .filter(check -> asked.path().equals(path) || asked.path().equals(path + "/" + check));
    }

    /// Returns the line of a check. A server that answers at all can read, because it ends when its
    /// store fails.
    private String line(String check) {
        if (check.equals(NEEDS_LEADER) && !isReady()) {
            return "[-]" + check + " failed: the node is not ready\n";
        }
        return check.equals(NEEDS_INTEGRITY) && isRaised(AlarmType.CORRUPT)
                ? "[-]" + check + " failed: alarm activated: CORRUPT\n"
                : "[+]" + check + " ok\n";
    }

    private Page verdict(Asked asked, List<String> chosen) {
        List<String> checks =
                chosen.stream().filter(check -> !asked.has("exclude", check)).toList();
        String lines = checks.stream().map(this::line).collect(Collectors.joining());
        if (lines.contains("[-]")) {
            return new Page(HttpResponseStatus.SERVICE_UNAVAILABLE, Response.TEXT, lines);
        }
        String shown = asked.query().containsKey("verbose") ? lines : "";
        return new Page(HttpResponseStatus.OK, Response.TEXT, shown + "ok\n");
    }

    private Page metrics(Asked asked) {
        storeOf(asked).requireReadingAll();

        return new Page(HttpResponseStatus.OK, FIGURES, context.metrics().text(statistics.get()) + metrics.get());
    }

    /// The rule is that of `/metrics` on the console's port, where a certificate counts.
    private GuardedStore storeOf(Asked asked) {
        Authenticator access = context.resources().access().lastKnown();
        String token = asked.authorization();
        if (!token.isEmpty()) {
            return access.by(Authorization.of(token.contains(" ") ? token : "Bearer " + token));
        }
        return asked.encryption().flatMap(users).map(access::by).orElseGet(access::withoutCredentials);
    }
}
