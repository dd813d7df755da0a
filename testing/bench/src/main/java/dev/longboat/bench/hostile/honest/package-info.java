/// Honest clients: each [HonestActor] checks the replies that it gets during an abuse test.
///
/// [PairChecker]s are always there, and their [ServiceLevel] is measured. A [Neighbour] is a client
/// with special needs. [Complaints] collect the wrong replies.
@NullMarked
package dev.longboat.bench.hostile.honest;

import org.jspecify.annotations.NullMarked;
