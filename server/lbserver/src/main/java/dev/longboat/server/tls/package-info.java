/// TLS for all ports: [Tls] follows the operator's certificates, or the server's
/// [OwnCertificates].
@NullMarked
package dev.longboat.server.tls;

import org.jspecify.annotations.NullMarked;
