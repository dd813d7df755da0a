package dev.longboat.server.config;

import java.nio.file.Path;
import java.util.Optional;

/// The files that a server needs for TLS. Immutable.
///
/// @param certificate the certificate of the server
/// @param key its private key
/// @param clientAuthority the authorities that certify clients; empty to ask for no certificates
/// @param requiresClient whether clients without a certificate are refused
/// @param commonNameCounts whether the common name of a client's certificate names a user
public record TlsFiles(
        Path certificate, Path key, Optional<Path> clientAuthority, boolean requiresClient, boolean commonNameCounts) {}
