package dev.longboat.cli.verbs.admin;

import static dev.longboat.cli.process.UsageException.refuseArgument;
import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.access.GrantedKeys;
import dev.longboat.cli.verbs.history.ConflictTable;
import dev.longboat.client.Grant;
import dev.longboat.client.SiteCalls;
import dev.longboat.client.SiteCalls.BroughtBack;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient site`. Confined to the main thread.
@Command(
        name = "site",
        description = {
            "Show how this site is in step with others, introduce sites, or look at conflicts.",
            "status ends with exit code 0 if all is well, 12 if a site or the store has trouble, and 13 if cut off",
            "from the broker. A site that is cut off still accepts writes."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient site status",
            "  lbclient site invite                 (prints the command for the other sites)",
            "  lbclient site add oslo:KEY",
            "  lbclient site add shop1:KEY --read prefix:prices/ --write prefix:shop/1/",
            "  lbclient site remove oslo",
            "  lbclient site remove shop1 --retire",
            "  lbclient site conflicts prices/",
            "  lbclient site bring-back price oslo  (what oslo wrote becomes the newest)"
        })
public final class SiteVerb implements Verb {
    /// The actions. On the command line they have a hyphen for an underscore.
    enum Action {
        status(0),
        list(0),
        invite(0),
        add(1),
        remove(1),
        recover(1),
        publish(0),
        conflicts(1),
        bring_back(2);

        private final int wordsMax;

        Action(int wordsMax) {
            this.wordsMax = wordsMax;
        }

        @Override
        public String toString() {
            return name().replace('_', '-');
        }
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ACTION",
            description =
                    "status, list, invite, add, remove, recover, conflicts, bring-back, or publish, which lets a site send again after lbserver recover; default status.")
    private Action action = Action.status;

    @Parameters(
            index = "1..*",
            paramLabel = "WHAT",
            description =
                    "add: NAME:KEY. remove: NAME. recover: the NAME of a confined site from which a restored site fetches its lost writes. conflicts: a PREFIX, or none. bring-back: KEY and SITE.")
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--ordinal",
            paramLabel = "N",
            description = "bring-back: the conflict; default the newest in which that site has a part.")
    private @Nullable Long ordinal;

    @Option(
            names = "--read",
            paramLabel = "KEYS",
            description =
                    "add: confine the site, and send it these keys: all, key:KEY, prefix:PREFIX or range:FROM..TO.")
    private List<String> read = new ArrayList<>();

    @Option(
            names = "--write",
            paramLabel = "KEYS",
            description = "add: also accept its puts and deletes of these keys.")
    private List<String> write = new ArrayList<>();

    @Option(
            names = "--admin",
            paramLabel = "KEYS",
            description = "add: also accept its trims, erases and purges of these keys.")
    private List<String> admin = new ArrayList<>();

    @Option(names = "--retire", description = "remove: also delete the keys that have a lease at that site.")
    private boolean retire;

    @Override
    public boolean isRawForPipes() {
        return action == Action.invite;
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(ordinal != null && action != Action.bring_back, "--ordinal belongs to bring-back");
        refuseIf(ordinal != null && ordinal < 1, "--ordinal is at least 1");
        long meant = ordinal == null ? 0 : ordinal;
        if (words.size() > action.wordsMax) {
            throw new UsageException("%s takes no %s", action, words.get(action.wordsMax));
        }
        List<Grant> grants = GrantedKeys.grants(call, read, write, admin);
        if (!grants.isEmpty() && action != Action.add) {
            throw new UsageException("%s takes no %s", action, GrantedKeys.option(grants.getFirst()));
        }
        refuseArgument(retire && action != Action.remove, action, "--retire");
        SiteCalls sites = call.client().sites();
        return switch (action) {
            case status -> new SitePage(sites.status()).show(call);
            case list -> new SitePage(sites.status()).list(call);
            case invite -> invited(call, sites.invite());
            case add ->
                changed(
                        call,
                        grants.isEmpty() ? sites.add(word(0, "NAME:KEY")) : sites.add(word(0, "NAME:KEY"), grants));
            case remove -> changed(call, retire ? sites.retire(word(0, "NAME")) : sites.remove(word(0, "NAME")));
            case recover -> changed(call, sites.recover(word(0, "NAME")));
            case publish -> changed(call, sites.publish());
            case conflicts ->
                new ConflictTable(sites.conflicts(call.bytes(words.isEmpty() ? "" : words.getFirst()))).show(call);
            case bring_back -> broughtBack(call, sites.bringBack(call.key(word(0, "KEY")), word(1, "SITE"), meant));
        };
    }

    private String word(int index, String label) {
        refuseIf(index >= words.size(), "missing: %s", label);
        return words.get(index);
    }

    private static ExitCode invited(Call call, String introduction) throws IOException {
        if (call.isTable()) {
            call.stdout().line(call.words().told("Run this at each of the other sites:"));
            call.stdout().line("  lbclient site add " + ShownText.of(introduction));
        } else if (call.format() == OutputFormat.raw) {
            call.stdout().line(ShownText.of(introduction));
        } else {
            call.report().facts(new Facts().text("introduction", introduction));
        }
        return ExitCode.OK;
    }

    private static ExitCode changed(Call call, String message) throws IOException {
        if (call.isTable()) {
            call.stdout().line(ShownText.of(message));
        } else {
            call.report().facts(new Facts().text("message", message));
        }
        return ExitCode.OK;
    }

    private static ExitCode broughtBack(Call call, BroughtBack made) throws IOException {
        return call.succeed(new Facts().change(made.revision()).number("ordinal", made.ordinal()));
    }
}
