/// Verbs for moving in and out: `import` copies keys from a file or an etcd into the server, and
/// `export` writes them to a file.
///
/// [ImportVerb] chooses the kind of source, and leaves an etcd to the package `verbs.etcd`. A
/// [FileImport] reads a file or the [DirectoryPairs] into a [PairSpool], checks all of it, and then
/// commits it with a [BatchWriter]. It fails with a `VerbException`.
@NullMarked
package dev.longboat.cli.verbs.imports;

import org.jspecify.annotations.NullMarked;
