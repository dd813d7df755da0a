package dev.longboat.cli.verbs.admin;

import static dev.longboat.cli.process.UsageException.refuseArgument;
import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.certs.TlsFile;
import dev.longboat.cli.contexts.Contexts;
import dev.longboat.cli.contexts.LoginContext;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.verbs.options.PastTime;
import dev.longboat.client.ClusterCalls;
import dev.longboat.client.ClusterCalls.CaRotation;
import dev.longboat.client.ClusterCalls.CaRotation.CaStage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Implements `lbclient cluster rotate-ca`: it takes one step, and lets this client trust what the
/// cluster trusts. Confined to the main thread.
final class RotationSteps {
    private static final Map<String, CaStage> STEPS = Map.of(
            "begin",
            CaStage.BEGUN,
            "trust",
            CaStage.TRUSTED,
            "issue",
            CaStage.ISSUED,
            "drop",
            CaStage.DROPPED,
            "cancel",
            CaStage.NONE);

    @Option(
            names = "--ca-out",
            paramLabel = "FILE",
            description = "rotate-ca: write the CAs that clients must trust now to this file.")
    private @Nullable Path caOut;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "rotate-ca: also list the users, roles and tokens that have changed since then, such as 7d.")
    private @Nullable String since;

    @Option(names = "--force", description = "rotate-ca: take the step although it locks clients out.")
    private boolean force;

    boolean hasOptions() {
        return caOut != null || since != null || force;
    }

    /// @param step empty to change nothing
    ExitCode run(Call call, String step) throws IOException {
        Optional<CaStage> wanted = Optional.ofNullable(STEPS.get(step));
        if (wanted.isEmpty() && !step.isEmpty() && !step.equals("status")) {
            throw new UsageException("'%s' is not a step: begin, trust, issue, drop or cancel", step);
        }
        refuseArgument(wanted.isPresent() && since != null, step, "--since");
        checkOutput();
        if (step.equals("issue") && !force && wouldLockOut(call)) {
            call.say(
                    "this client does not trust the new CA, so others may not either: give them the file from lbclient cluster rotate-ca --ca-out FILE, and repeat this");
            return ExitCode.REFUSED;
        }
        CaRotation rotation = wanted.isPresent() ? call.client().cluster().rotateCa(wanted.get(), force) : status(call);
        updateLogins(call, rotation);
        if (caOut != null) {
            Path file = Files.exists(caOut) ? caOut.toRealPath() : caOut;
            TlsFile.replace(file, updated(call.target().authority(), rotation), false);
        }
        new RotationPage(rotation, isOfCluster(call.target().authority(), rotation)).show(call, wanted.isPresent());
        return rotation.done() ? ExitCode.OK : ExitCode.DEGRADED;
    }

    /// Refuses a file that cannot be replaced, before a step is taken.
    private void checkOutput() {
        refuseIf(
                caOut != null
                        && ((Files.exists(caOut) && !Files.isRegularFile(caOut))
                                || !Files.isWritable(caOut.toAbsolutePath().resolveSibling(""))),
                "--ca-out: %s is not a file that can be written",
                caOut);
    }

    private CaRotation status(Call call) {
        ClusterCalls cluster = call.client().cluster();
        return since == null ? cluster.caRotation() : cluster.caRotation(PastTime.parse(call, "--since", since));
    }

    private boolean wouldLockOut(Call call) {
        CaRotation now = status(call);
        String trust = call.target().authority();
        return now.stage() == CaStage.TRUSTED
                && isOfCluster(trust, now)
                && !trust.contains(now.trusted().getFirst());
    }

    /// Only logins at these servers change, so that no cluster can vouch for another.
    private static void updateLogins(Call call, CaRotation rotation) throws IOException {
        Contexts contexts = Contexts.of(call.here().env());
        List<LoginContext> before = contexts.all();
        for (LoginContext login : before) {
            if (login.isForSomeOf(call.target().servers())) {
                String authority = updated(login.authority(), rotation);
                contexts.put(new LoginContext(login.name(), login.servers(), authority, login.user(), login.login()));
            }
        }
        if (!contexts.all().equals(before)) {
            contexts.save();
        }
    }

    /// Returns PEM certificates with the cluster's present CAs in place of its former ones. Those
    /// of the operator stay.
    private static String updated(String trust, CaRotation rotation) {
        if (!isOfCluster(trust, rotation)) {
            return trust;
        }
        String others = trust;
        for (String authority : authorities(rotation)) {
            others = others.replace(authority, "");
        }
        return String.join("", rotation.trusted()) + others;
    }

    private static boolean isOfCluster(String trust, CaRotation rotation) {
        return authorities(rotation).stream().anyMatch(trust::contains);
    }

    private static List<String> authorities(CaRotation rotation) {
        return Stream.concat(rotation.trusted().stream(), rotation.dropped().stream())
                .toList();
    }
}
