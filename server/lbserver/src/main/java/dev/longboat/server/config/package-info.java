/// The configuration: [ConfigReading] makes one checked [ServerConfig] from the [Setting]s of the
/// command line, the environment and a file.
@NullMarked
package dev.longboat.server.config;

import org.jspecify.annotations.NullMarked;
