package dev.longboat.cli.verbs.access;

import static dev.longboat.cli.process.UsageException.refuseArgument;
import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.certs.Authority;
import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.LocalVerb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient cert`. Confined to the main thread.
@Command(
        name = "cert",
        description = {
            "Make or explain certificates, without a server. lbserver --secure makes its own and needs none of this.",
            "Keys are written so that only you can read them. Whoever has authority.key can log in as anybody."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient cert ca                           (authority.crt and authority.key)",
            "  lbclient cert server db.example 10.0.0.7   (server.crt and server.key)",
            "  lbclient cert client ada                   (ada.crt and ada.key, for LONGBOAT_CERT)",
            "  lbclient cert client root --ca data/tls    (signed by the authority of --secure)",
            "  lbclient cert show server.crt"
        })
public final class CertVerb implements LocalVerb {
    /// The actions as they are written on the command line.
    enum Action {
        ca,
        server,
        client,
        show
    }

    @Parameters(index = "0", paramLabel = "ACTION", description = "ca, server, client or show.")
    private Action action = Action.show;

    @Parameters(
            index = "1..*",
            paramLabel = "NAME",
            description = "server: the names and addresses by which clients reach it. client: the user. show: a file.")
    private List<String> names = List.of();

    @Option(
            names = "--ca",
            paramLabel = "DIR",
            description = "The directory with authority.crt and authority.key; default this one.")
    private Path authority = Path.of("");

    @Option(names = "--out", paramLabel = "DIR", description = "Where the files are written; default this directory.")
    private Path out = Path.of("");

    @Option(names = "--force", description = "Replace files that exist.")
    private boolean force;

    @Override
    public ExitCode run(Call call) throws IOException {
        if (action == Action.ca ? !names.isEmpty() : names.isEmpty()) {
            throw action == Action.ca
                    ? new UsageException("%s takes no %s", "ca", names.getFirst())
                    : new UsageException("missing: %s", action == Action.show ? "FILE" : "NAME");
        }
        refuseArgument(action == Action.ca && !authority.toString().isEmpty() && !authority.equals(out), "ca", "--ca");
        refuseIf(action != Action.server && names.size() > 1, "one at a time: %s", String.join(" ", names));
        if (action == Action.show) {
            show(call, Certificates.read(call.path(names.getFirst())));
            return ExitCode.OK;
        }
        String file = switch (action) {
            case ca -> "authority";
            case client -> names.getFirst();
            case server, show -> "server";
        };
        Path certificate = free(file + ".crt");
        Path key = free(file + ".key");
        Path signing = authority.resolve("authority.key");
        if (action != Action.ca && Files.notExists(signing)) {
            call.say(
                    "there is no %s; name the authority's directory, as in --ca data/tls, or run lbclient cert ca",
                    signing);
            return ExitCode.LOCAL_FILE;
        }
        KeyedCertificate made = made(Instant.now());
        Files.createDirectories(out.toAbsolutePath());
        made.write(certificate, key);
        Instant expires = made.certificate().getNotAfter().toInstant();
        return call.succeed(new Facts()
                .text("certificate", certificate.toString())
                .text("key", key.toString())
                .text("fingerprint", Certificates.fingerprint(made.certificate()))
                .instant("expires", expires, call.here().zone()));
    }

    private Path free(String name) {
        Path file = out.resolve(name);
        refuseIf(!force && Files.exists(file), "%s exists already; --force replaces it", file);
        return file;
    }

    private KeyedCertificate made(Instant now) throws IOException {
        if (action == Action.ca) {
            return Authority.create("Longboat authority", now).own();
        }
        KeyedCertificate own =
                KeyedCertificate.read(authority.resolve("authority.crt"), authority.resolve("authority.key"));
        try {
            Authority signing = new Authority(own);
            return action == Action.server ? signing.server(names, now) : signing.client(names.getFirst(), now);
        } catch (IllegalArgumentException e) {
            throw new UsageException("no such certificate can be made: %s", String.valueOf(e.getMessage()));
        }
    }

    private static void show(Call call, List<X509Certificate> certificates) throws IOException {
        for (X509Certificate each : certificates) {
            if (!each.equals(certificates.getFirst())) {
                call.stdout().line("");
            }
            call.stdout().line(String.join("\n", Certificates.explain(each)));
        }
    }
}
