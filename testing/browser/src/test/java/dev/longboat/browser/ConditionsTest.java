package dev.longboat.browser;

import static dev.longboat.browser.ConsolePage.soon;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.longboat.calls.ConditionType;
import dev.longboat.server.node.RunningServer;
import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/// Brings about each condition at real servers, and finds it in the log, on the overview, in
/// `lbclient health`, in the gauge and by the alert rules. Then it follows the advice, and sees it
/// end. The system property `longboat.conditions` chooses some by a pattern.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ConditionsTest {
    private static final Path RULES =
            Path.of("../../packaging/monitoring/alerts.yaml").toAbsolutePath();

    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.longboat.server.Health");
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final Browser browser;
    private Installation at;

    ConditionsTest() throws IOException {
        Browser.requireInstalled();
        browser = new Browser();
        browser.driver().executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                log.add(event.getFormattedMessage());
            }
        };
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.INFO);
    }

    @BeforeEach
    void begin(@TempDir Path folder) {
        at = new Installation(folder);
        log.clear();
    }

    @AfterEach
    void end() throws Exception {
        browser.driver().get("about:blank");
        at.end();
    }

    @AfterAll
    void close() {
        logger.detachAndStopAllAppenders();
        browser.close();
    }

    private Trouble bringAbout(ConditionType type) throws Exception {
        return switch (type) {
            case BACKUP_DAMAGED, DAMAGE -> ServerTroubles.damagedValue(at);
            case BACKUP_FAILING, BACKUP_OLD -> ServerTroubles.blockedBackups(at);
            case BROKER_UNREACHABLE -> ServerTroubles.stoppedBroker(at);
            case CERTIFICATE_EXPIRING -> ServerTroubles.oldCertificate(at);
            case CERTIFICATE_INVALID -> ServerTroubles.expiredClientCa(at);
            case CERTIFICATE_NOT_RENEWED -> ServerTroubles.renewalOnlyForClients(at);
            case CHECK_FAILED -> ServerTroubles.failingCheck(at);
            case CLIENT_CERTIFICATE_EXPIRING -> ServerTroubles.oldClientCertificate(at);
            case CLOCK_SKEW -> ClusterTroubles.slowClock(at);
            case COMMITS_AHEAD -> ServerTroubles.commitOfTomorrow(at);
            case ETCD_COPY_STALLED -> ServerTroubles.stoppedEtcd(at);
            case FORMER_CLUSTER -> ClusterTroubles.emptyFounder(at);
            case LEADER_LACKS_COMMITS -> ClusterTroubles.rolledBackMajority(at);
            case NO_LEADER -> ClusterTroubles.lostMajority(at);
            case NODE_SILENT -> ClusterTroubles.stoppedNode(at);
            case NODE_UNREADY -> ClusterTroubles.nodeThatHangsInItsStop(at);
            case NODE_WARNING -> ClusterTroubles.unfinishedRotation(at);
            case OPTIONS_DIFFER -> ClusterTroubles.overruledOption(at);
            case REPLICA_DIFFERS -> ClusterTroubles.nodeWithOtherData(at);
            case SITE_SILENT -> ServerTroubles.stoppedSite(at);
            case SITE_STALLED -> ServerTroubles.salvagedSite(at);
            case SPACE_LOW -> ServerTroubles.muchHistory(at);
            case STORE_FULL -> ServerTroubles.reachedQuota(at);
            case USERS_UNCONFIRMED -> ServerTroubles.salvagedUsers(at);
        };
    }

    static Stream<ConditionType> chosen() {
        return Stream.of(ConditionType.values())
                .filter(type -> type.id().matches(System.getProperty("longboat.conditions", ".*")));
    }

    @ParameterizedTest
    @MethodSource("chosen")
    void condition_showsEverywhere_untilItsAdviceIsFollowed(ConditionType type) throws Exception {
        Trouble trouble = bringAbout(type);
        ConsolePage page = overview(trouble.server());
        soon(() ->
                assertThat(log).anyMatch(line -> line.startsWith(type.id() + ": ") && line.contains(trouble.advice())));
        page.sees(".conditions ." + type.severity(), type.id());
        page.sees(".conditions li", trouble.advice().replace("`", ""));
        browser.picture(type.id());
        Installation.Ended health = at.lbclient(trouble.server(), Map.of(), "health", "-o", "json");
        assertThat(health.code()).as("%s", health).isEqualTo(type == ConditionType.OPTIONS_DIFFER ? 0 : 12);
        assertThat(JsonMapper.shared().readTree(health.out()).path("conditions"))
                .anySatisfy(it -> {
                    assertThat(it.path("name").asString()).isEqualTo(type.id());
                    assertThat(it.path("severity").asString()).isEqualTo(type.severity());
                    assertThat(it.path("message").asString() + " "
                                    + it.path("next_step").asString())
                            .contains(trouble.advice());
                });
        assertGaugeAndAlerts(type, 1);
        if (!type.is(ConditionType.Trait.CRITICAL)) {
            assertThat(fetch("health/ready")).containsExactly("ready");
        }

        RunningServer after = trouble.remedy().call();
        soon(() -> assertThat(at.run(after, "health -o table")).isEqualTo("All is well.\n"));
        if (after.equals(trouble.server())) {
            assertThat(log).anyMatch(line -> line.startsWith(type.id() + " has ended"));
        } else {
            overview(after);
        }
        soon(() -> assertThat(page.texts("h1")).containsAnyOf("All is well.", "Nothing is stored yet"));
        assertGaugeAndAlerts(type, 0);
    }

    private ConsolePage overview(RunningServer server) {
        String scheme = server.protection().tls().isPresent() ? "https" : "http";
        ConsolePage page = new ConsolePage(
                browser,
                scheme + "://localhost:"
                        + server.web().orElseThrow().listening().port() + "/");
        page.open("overview");
        server.protection().password().ifPresent(password -> page.signIn("root", password));
        return page;
    }

    private List<String> fetch(String path) {
        return browser.texts(
                "return fetch(arguments[0]).then((it) => it.text()).then((it) => it.trim().split('\\n'))", path);
    }

    /// Lets Prometheus judge an hour of what the server says of one condition now.
    private void assertGaugeAndAlerts(ConditionType type, int expected) throws Exception {
        String gauge = "longboat_condition{condition=\"" + type.id() + "\",severity=\"" + type.severity() + "\"} ";
        List<String> scraped = fetch("metrics").stream()
                .filter(line -> line.startsWith(gauge) || line.startsWith("longboat_backup_age"))
                .toList();
        assertThat(scraped).contains(gauge + expected + ".0");
        Map<String, ?> test = Map.of(
                "interval", "1m",
                "input_series",
                        scraped.stream()
                                .map(line -> line.split(" ", 2))
                                .map(it -> Map.of(
                                        "series",
                                        it[0],
                                        "values",
                                        (it[1] + " ").repeat(60).strip()))
                                .toList(),
                "promql_expr_test",
                        List.of(Map.of(
                                "expr",
                                "count(ALERTS{alertstate='firing', severity='" + type.severity() + "'}) or vector(0)",
                                "eval_time",
                                "1h",
                                "exp_samples",
                                List.of(Map.of("labels", "{}", "value", expected)))));
        Path file = at.path("alerts.json");
        JsonMapper.shared().writeValue(file, Map.of("rule_files", List.of(RULES.toString()), "tests", List.of(test)));
        Process promtool = new ProcessBuilder(
                        Installed.tool("promtool", "promtool").toString(), "test", "rules", file.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(promtool.waitFor()).as(output).isZero();
    }
}
