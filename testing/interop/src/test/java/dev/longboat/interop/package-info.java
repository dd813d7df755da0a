/// Interoperability: tests of the etcd API under real programs and beside a real etcd, and of the
/// files for containers.
///
/// **Nouns.** A *suite* is a class named `…SuiteTest`, which only `make test-etcd` runs. It starts
/// [Servers]: one [Server] or a cluster, of either [Product]. A [Program] is a client that it runs
/// against them, such as `etcdctl`. A class named `…DeploymentTest`, which only
/// `make test-containers` runs, starts each [Container] of the [Image] on a [ContainerHost].
/// [SoakTest], which only `make lab KIND=soak` runs, puts a [SoakLoad] on a [SoakCluster].
///
/// **Files.** Data and logs, in temporary directories that are kept when a test fails.
///
/// **Threads.** One for each client of a load. The servers and the programs are processes.
///
/// **Invariants.** None of its own.
@NullMarked
package dev.longboat.interop;

import org.jspecify.annotations.NullMarked;
