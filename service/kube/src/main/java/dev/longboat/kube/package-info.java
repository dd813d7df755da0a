/// Kubernetes: reads the objects that its API server stores, and brings deleted ones back.
///
/// **Nouns.** A [Storage] has the [Version]s of Kubernetes' keys; `lbclient` and the console each
/// have their own. [Kinds] turns the names of kubectl into an [ObjectKey]. A [KubeObject] is a
/// decoded value, and a [Rendering] its text. A [Deletion] says when an object began to go, the
/// [RestorePlanner] makes a [RestorePlan] of what went with it, and a [Restore] writes that in the
/// [WriteOrder]. Whatever people are told is a [Notice].
///
/// **Files.** Three resources: `kinds.txt`, `fields.txt`, and the schemas, which the build takes
/// from Kubernetes' Java artifact.
///
/// **Threads.** None of its own.
///
/// **Invariants.**
/// - KU1. No value makes decoding fail: one that cannot be read is named as such.
/// - KU2. No text has a value of a Secret unless it was asked for.
@NullMarked
package dev.longboat.kube;

import org.jspecify.annotations.NullMarked;
