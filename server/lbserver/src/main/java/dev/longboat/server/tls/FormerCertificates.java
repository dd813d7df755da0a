package dev.longboat.server.tls;

import dev.longboat.certs.Certificates;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers what the replaced certificates of a server have offered. Safe for concurrent use.
final class FormerCertificates {
    /// One for each list of hosts, so that frequent renewals do not add up.
    private final Map<List<String>, X509Certificate> leaves = new ConcurrentHashMap<>();

    private final Set<X509Certificate> intermediates = ConcurrentHashMap.newKeySet();

    void add(List<X509Certificate> chain) {
        leaves.put(Certificates.hosts(chain.getFirst()), chain.getFirst());
        Certificates.issuer(chain.getFirst(), chain)
                .filter(it -> !it.getSubjectX500Principal().equals(it.getIssuerX500Principal()))
                .ifPresent(intermediates::add);
    }

    /// Names what a chain lacks, and a former one had.
    List<String> missingIn(List<X509Certificate> chain, List<String> publicNames) {
        X509Certificate leaf = chain.getFirst();
        List<String> missing = new ArrayList<>();
        for (String name : publicNames) {
            if (!Certificates.isFor(leaf, name)
                    && leaves.values().stream().anyMatch(it -> Certificates.isFor(it, name))) {
                missing.add("the name " + name);
            }
        }
        boolean isSignedByRoot = intermediates.stream()
                .anyMatch(it -> it.getIssuerX500Principal().equals(leaf.getIssuerX500Principal()));
        if (!intermediates.isEmpty()
                && !isSignedByRoot
                && Certificates.issuer(leaf, chain).isEmpty()) {
            missing.add("the certificate of its issuer");
        }
        return missing;
    }
}
