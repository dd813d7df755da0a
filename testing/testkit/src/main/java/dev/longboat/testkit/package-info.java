/// The testkit: what the tests of all other rooms are built on.
///
/// **Nouns.** A [SimDisk] is a disk in memory. A [CrashChoice] decides what a power cut leaves of
/// it, and a [CrashSampling] selects some of the many possible choices. A [Fault] is a planned
/// failure. A [Transcript] lists the calls to a disk. [AtRest] looks at the stored bytes and
/// damages them. [SimClock] and [SimRandomness] replace the machine's own. A [CompressionContract]
/// tests that all compressions of values behave alike. [Seeds] run a property many times, with data
/// from [Samples], and [Shrink] makes a failing case short. [GoldenScripts] and [GoldenText]
/// compare output with committed files. A [History] records the calls of clients and the answers.
/// [Linearizability] decides whether a single copy that does one call at a time could have given
/// these answers. A [SequentialModel] describes such a copy: one key, or a whole store. A
/// [MutantLoader] plants a [Mutation] in compiled code, and [Mutants] checks that a proof finds it.
/// The [Museum] does so for each [Exhibit], a published bug of another system. [Installed] finds
/// the programs that a test needs, and [TestPorts] gives it ports.
///
/// **Files.** Only those of tests: `src/test/resources/seeds/<test>.txt`, golden scripts and texts.
///
/// **Threads.** The room starts no threads, except in [Seeds#runOnThreads].
///
/// **Invariants.**
/// - S1. A crash keeps what was synced, both bytes (D1) and names (D2), whatever the choice.
/// - S2. The same calls and the same choice give the same disk.
/// - S3. A disk and what a crash left of it share nothing that changes.
/// - S4. A history is accepted when there is an order that explains it, and never when there is
///   none.
@NullMarked
package dev.longboat.testkit;

import org.jspecify.annotations.NullMarked;
