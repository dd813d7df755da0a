/// The load: pairs, the clients that work on them, and what that costs.
///
/// [Clients] run a [Workload] on the pairs of a [Dataset], slice by slice. A slice is a
/// [ClientRun]. Its results are [Measured], with the [Usage] of the processes.
@NullMarked
package dev.longboat.bench.load;

import org.jspecify.annotations.NullMarked;
