/// Demonstrations: short runs that each show one claim, and `lbbench check`.
///
/// The [Demo] shows one server, a cluster, sites, or the classic APIs. A [Check] runs
/// [CheckedClient]s against each API of a server.
@NullMarked
package dev.longboat.bench.demo;

import org.jspecify.annotations.NullMarked;
