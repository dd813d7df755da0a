/// Writes what the packages have beside the programs: manual, man pages, completions and notices.
///
/// `scripts/build/assemble` runs it while it builds a package. None of it is shipped.
///
/// **Nouns.** [Documents] is the program. [Manual] copies the pages and corrects their links.
/// [ManPage] describes a command line in roff. [Notices] lists the licenses of the jars, from what
/// each contains, what its [Pom] declares, and `supplements.txt`. Three more programs serve the
/// build: `scripts/preload` keeps servers busy with [Training], [JarSignatures] makes the jars
/// quicker to open, and [Sbom] says so in the SBOM. [Site] prepares the pages for
/// `scripts/build/site`.
///
/// **Files.** Reads the checkout and the local Maven repository, and writes into one directory.
///
/// **Threads.** None.
///
/// **Invariants.** None of its own. `make test-packages` runs the finished packages.
@NullMarked
package dev.longboat.dist;

import org.jspecify.annotations.NullMarked;
