/// Abuse tests: honest clients must be served while hostile ones share their server.
///
/// In a [HostileLab], a seed draws each [AbuseScenario] with one [AbuseKind], and an [AbuseRun]
/// carries it out. Its clients hold or drop calls, send slowly, or write raw [Http2] frames.
/// Latencies count only if other programs leave the [Processors] free. A [Footprint] says what the
/// server must release afterwards. A [SecureServerLab] tests a server with TLS from other machines.
@NullMarked
package dev.longboat.bench.hostile;

import org.jspecify.annotations.NullMarked;
