package dev.longboat.cli.verbs.access;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.certs.Certificates;
import dev.longboat.cli.contexts.Servers;
import dev.longboat.cli.process.Host;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.client.Endpoint;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Gets to know the authority of a server at the first login, before anything secret is sent.
/// Confined to the main thread.
final class TrustOnFirstUse {
    private static final String PREFIX = "sha256:";
    private static final int DIGITS = 64;

    @Option(
            names = "--ca-fingerprint",
            paramLabel = "SHA256",
            description = "The fingerprint of the server's authority, as the server shows it at its start. Without it,"
                    + " the first login shows the fingerprint and asks.")
    private @Nullable String fingerprint;

    /// Returns the certificates that the login is to trust, in the PEM form: those known already,
    /// or what the fingerprint, the machine or the user has confirmed. Empty if the server speaks
    /// plaintext, and is on this machine or the user has agreed.
    ///
    /// @throws IOException if no server can be reached
    String authority(Call call, Duration patience) throws IOException {
        if (fingerprint == null && !call.target().authority().isEmpty()) {
            return rootOfFormerIntermediate(call, patience).orElse(call.target().authority());
        }
        String expected = fingerprint == null ? "" : normal(fingerprint);
        Shown shown = greet(call, patience);
        return authority(call, shown.server(), shown.chain(), expected);
    }

    private record Shown(Endpoint server, List<X509Certificate> chain) {}

    /// The nodes of a cluster have one authority, so the first that answers speaks for all.
    private static Shown greet(Call call, Duration patience) throws IOException {
        List<Endpoint> all = call.target().servers().all();
        for (Endpoint node : all.subList(0, all.size() - 1)) {
            try {
                return new Shown(node, ServerChain.of(node, patience.dividedBy(all.size())));
            } catch (IOException _) {
                // The next node may answer.
            }
        }
        return new Shown(all.getLast(), ServerChain.of(all.getLast(), patience));
    }

    /// If an earlier login has pinned an intermediate that the server has left, returns the root
    /// of both, provided that the machine trusts it. No other CA of the machine overrides a pin.
    private static Optional<String> rootOfFormerIntermediate(Call call, Duration patience) throws IOException {
        List<X509Certificate> known = known(call);
        if (known.size() != 1
                || isRoot(known.getFirst())
                || known.getFirst().getBasicConstraints() < 0
                || !call.here().env().getOrDefault("LONGBOAT_CA", "").isEmpty()) {
            return Optional.empty();
        }
        Shown shown = greet(call, patience);
        if (MachineTrust.hasSigned(known.getFirst(), shown.chain())) {
            return Optional.empty();
        }
        Optional<String> root = MachineTrust.issuersOf(known, call.here().env()).stream()
                .filter(issuer -> MachineTrust.hasSigned(issuer, shown.chain()))
                .map(Certificates::pem)
                .findFirst();
        root.ifPresent(_ -> call.say(
                "%s shows a certificate of another intermediate CA; the login now trusts their common root, as this machine does",
                shown.server()));
        return root;
    }

    /// Returns the certificates of `LONGBOAT_CA`, or else those of an earlier login.
    private static List<X509Certificate> known(Call call) {
        byte[] pem = call.target().authority().getBytes(StandardCharsets.US_ASCII);
        try {
            return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem)).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException _) {
            return List.of(); // The client reports it, if it is to use them.
        }
    }

    private static boolean isRoot(X509Certificate certificate) {
        return Certificates.isSignedBy(certificate, certificate);
    }

    private static String authority(Call call, Endpoint server, List<X509Certificate> chain, String expected)
            throws IOException {
        Servers servers = call.target().servers();
        if (chain.isEmpty()) {
            if (!expected.isEmpty()) {
                throw new UsageException(
                        "%s speaks plaintext, so it has no authority with this fingerprint; nothing was sent", server);
            }
            if (!servers.areLoopback()) {
                call.say("%s speaks plaintext: others on the network can read the password", servers);
                confirm(call, call.here().words().told("Send it anyway? (yes/no) "));
            }
            return "";
        }
        if (!expected.isEmpty()) {
            X509Certificate found = withFingerprint(expected, chain)
                    .or(() -> withFingerprint(expected, known(call))
                            .filter(issuer -> MachineTrust.hasSigned(issuer, chain)))
                    .or(() -> withFingerprint(
                            expected, MachineTrust.issuersOf(chain, call.here().env())))
                    .orElseThrow(() -> otherAuthority(server, chain.getLast()));
            warnUnlessRoot(call, server, found);
            return Certificates.pem(found);
        }
        List<X509Certificate> trusted =
                MachineTrust.issuersOf(chain, call.here().env());
        if (!trusted.isEmpty()) {
            return Certificates.pemOfAll(trusted);
        }
        warnUnlessRoot(call, server, chain.getLast());
        confirmAuthority(call, server, Certificates.fingerprint(chain.getLast()));
        return Certificates.pem(chain.getLast());
    }

    private static Optional<X509Certificate> withFingerprint(String expected, List<X509Certificate> certificates) {
        return certificates.stream()
                .filter(each -> Certificates.fingerprint(each).equals(expected))
                .findFirst();
    }

    private static UsageException otherAuthority(Endpoint server, X509Certificate last) {
        if (!isRoot(last)) {
            return new UsageException(
                    "%s does not show its root CA, and none that is known here has this fingerprint;"
                            + " name the root's certificate by LONGBOAT_CA; nothing was sent",
                    server);
        }
        return new UsageException(
                "the authority of %s has another fingerprint, %s: somebody may be in between, or the server has a new"
                        + " authority; nothing was sent",
                server, Certificates.fingerprint(last));
    }

    private static void warnUnlessRoot(Call call, Endpoint server, X509Certificate pinned) {
        if (!isRoot(pinned)) {
            call.say(
                    "warning: this certificate of %s is not that of a root CA, so a renewal can lock you out;"
                            + " name the root's certificate by LONGBOAT_CA, and log in without a fingerprint",
                    server);
        }
    }

    private static String normal(String text) {
        String lower = text.strip().toLowerCase(Locale.ROOT);
        String digits = (lower.startsWith(PREFIX) ? lower.substring(PREFIX.length()) : lower).replace(":", "");
        if (!digits.matches("[0-9a-f]{" + DIGITS + "}")) {
            throw new UsageException("--ca-fingerprint: sha256: and 64 hexadecimal digits, and not '%s'", text);
        }
        return PREFIX + digits;
    }

    private static void confirmAuthority(Call call, Endpoint server, String shown) throws IOException {
        refuseIf(
                !canBeAsked(call),
                "the authority of %s has the fingerprint %s; if the server showed the same at its start, give it as"
                        + " --ca-fingerprint",
                server,
                shown);
        call.say("the authority of %s is new here, and has the fingerprint %s", server, shown);
        confirm(call, call.here().words().told("Did the server show the same at its start? (yes/no) "));
    }

    private static boolean canBeAsked(Call call) {
        return call.here().inIsTerminal() && Host.here().hasKeyboard();
    }

    /// Asks a question in the language of the user, and goes on only if the answer is yes.
    private static void confirm(Call call, String question) throws IOException {
        if (canBeAsked(call)) {
            call.here().err().print(question);
            call.here().err().flush();
            String answer = Host.here().readLine().orElse("").strip();
            if (answer.equalsIgnoreCase("yes")
                    || answer.equalsIgnoreCase(call.here().words().told("yes"))) {
                return;
            }
        }
        throw new UsageException("the server is not trusted; nothing was sent");
    }
}
