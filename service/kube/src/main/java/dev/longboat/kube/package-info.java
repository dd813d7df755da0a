/// Kubernetes: reads the objects that its API server stores, and takes their changes back.
///
/// **Nouns.** A [Storage] has the [Version]s of Kubernetes' keys; `lbclient` and the console each
/// have their own. [Kinds] turns the names of kubectl into an [ObjectKey]. A [KubeObject] is a
/// decoded value, and a [Rendering] its text. Whatever people are told is a [Notice].
///
/// A [ChangeScan] turns writes into [Change]s, which are listed in [Burst]s. A [Restore] takes back
/// a [Deletion] or a [Span] in three stages:
///
/// 1. [DeletionLosses] or [SpanLosses] finds the [Losses] in the storage.
/// 2. The [RestorePlanner] judges them against the [Target], with [Readability], [FinishedWork],
///    [Volumes] and [FixedFields]. Its [Draft] becomes a [RestorePlan] of [Step]s.
/// 3. The [PlanWriter] writes these in the [WriteOrder]. A [StoredObject] makes a revert's bytes.
///
/// The storage may be a backup, which has not seen the deletion. Then all that it has of an object
/// counts as lost, until the planner finds it in the target. What vanished in one of the [Gaps] of
/// a live copy has an unknown end too. An [OutcomeSearch] asks later backups for such ends.
///
/// **Files.** Only resources: `kinds.txt`, `fields.txt`, `fixed.txt`, and the schemas, which the
/// build takes from Kubernetes' Java artifact and `newer.txt` completes.
///
/// **Threads.** None of its own.
///
/// **Invariants.**
/// - KU1. No value makes decoding fail: one that cannot be read is named as such.
/// - KU2. No text has a value of a Secret unless it was asked for.
/// - KU3. A revert keeps the bytes of the status and of all fields that were not edited.
/// - KU4. No value is written in a format that its kind has given up, unless that is asked for.
/// - KU5. Nothing is deleted, and nothing overwritten that was made or edited after the plan.
@NullMarked
package dev.longboat.kube;

import org.jspecify.annotations.NullMarked;
