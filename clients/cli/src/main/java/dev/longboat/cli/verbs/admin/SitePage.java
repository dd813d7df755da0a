package dev.longboat.cli.verbs.admin;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.verbs.access.GrantedKeys;
import dev.longboat.client.Grant;
import dev.longboat.client.SiteCalls.SiteLink;
import dev.longboat.client.SiteCalls.SiteStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Shows how a site is: a short table and a verdict for people, and everything for programs.
/// Immutable.
record SitePage(SiteStatus status) {
    /// Writes the page, and returns the exit code that stands for the verdict.
    ExitCode show(Call call) throws IOException {
        if (call.isTable()) {
            call.report().records(brief());
            call.report().records(strangers());
            call.stdout().line(ShownText.of(status.verdict()));
            call.stdout().flush();
            if (status.conflicts() > 0 && call.here().errIsTerminal()) {
                call.say("there are conflicts; see lbclient site conflicts");
            }
        } else {
            call.report().records(summary(), whole(), strangers());
        }
        return switch (status.health()) {
            case HEALTHY -> ExitCode.OK;
            case DEGRADED -> ExitCode.DEGRADED;
            case CUT_OFF -> ExitCode.DOWN;
            case NO_SITE, ELSEWHERE -> ExitCode.REFUSED;
        };
    }

    /// Writes only the other sites, and what is shared with each.
    ExitCode list(Call call) throws IOException {
        if (status.health() == SiteStatus.Health.NO_SITE || status.health() == SiteStatus.Health.ELSEWHERE) {
            return call.fail(ExitCode.REFUSED, "refused: %s", ShownText.of(status.verdict()));
        }
        Map<String, String> grants = call.client().sites().links().stream()
                .filter(link -> !link.granted().isEmpty() || !link.grantedHere().isEmpty())
                .collect(Collectors.toMap(SiteLink::name, link -> grants(call, link)));
        Records rows = grants.isEmpty()
                ? new Records("sites", "name", "state", "share")
                : new Records("sites", "name", "state", "share", "grants");
        for (SiteStatus.Other site : status.sites()) {
            Phrase granted = Phrase.exactly(grants.getOrDefault(site.name(), ""));
            rows.rowOfFirst(site.name(), state(site), share(site.share()), granted);
        }
        return call.succeed(rows);
    }

    private static String grants(Call call, SiteLink link) {
        String here =
                link.grantedHere().isEmpty() ? "" : call.words().told("to this site: %s", options(link.grantedHere()));
        return (options(link.granted()) + " " + here).strip();
    }

    private static String options(List<Grant> grants) {
        return grants.stream().map(GrantedKeys::option).collect(Collectors.joining(" "));
    }

    private Records brief() {
        Records rows = new Records("sites", "site", "state", "behind", "waiting", "silent_ms");
        for (SiteStatus.Other site : status.sites()) {
            rows.row(site.name(), state(site), behind(site), site.waiting(), silence(site));
        }
        return rows;
    }

    private Facts summary() {
        return new Facts()
                .text("name", status.name())
                .text("health", status.health().name().toLowerCase(Locale.ROOT))
                .text("verdict", status.verdict())
                .text("broker", status.broker())
                .text("topic", status.topic())
                .said("share", share(status.share()))
                .number("conflicts", status.conflicts());
    }

    private Records whole() {
        Records rows =
                new Records("sites", "name", "state", "behind", "waiting", "silent_ms", "clock_ahead_ms", "share");
        for (SiteStatus.Other site : status.sites()) {
            long ahead = site.clockAhead().toMillis();
            rows.row(site.name(), state(site), behind(site), site.waiting(), silence(site), ahead, share(site.share()));
        }
        return rows;
    }

    private Records strangers() {
        Records rows = new Records("strangers", "stranger", "letters", "why");
        for (SiteStatus.Stranger stranger : status.strangers()) {
            rows.row(stranger.name(), stranger.letters(), Phrase.exactly(ShownText.of(stranger.why())));
        }
        return rows;
    }

    private static Phrase state(SiteStatus.Other site) {
        return switch (site.state()) {
            case OUT_OF_REACH -> Phrase.of("out of reach");
            case CATCHING_UP -> Phrase.of("catching up");
            case IN_STEP -> Phrase.of("in step");
        };
    }

    private static Phrase share(List<String> prefixes) {
        return prefixes.contains("") ? Phrase.of("all keys") : Phrase.exactly(ShownText.of(String.join(",", prefixes)));
    }

    private static Object behind(SiteStatus.Other site) {
        return site.behind().isPresent() ? site.behind().getAsLong() : "";
    }

    private static Object silence(SiteStatus.Other site) {
        return site.silence().<Object>map(Duration::toMillis).orElse("");
    }
}
