/// The releases: tests that the data of every release opens with this build, that an upgrade from
/// the last release works, and that the recipes of the manual do.
///
/// **Nouns.** A *recording* is a directory or a backup that a release wrote, with what that release
/// read back from it.
///
/// **Files.** `testing/testdata/releases`, which is only read. Recordings are unpacked into
/// temporary directories or onto a simulated disk.
///
/// **Threads.** None of its own. Servers and `lbclient` are processes.
///
/// **Invariants.** None of its own.
@NullMarked
package dev.longboat.releases;

import org.jspecify.annotations.NullMarked;
