/// The survey: answers about many keys at once, for people who look at a store.
///
/// **Nouns.** A [Survey] shows the keys at one moment, in folders, and what has become of them
/// [Since]. It gives them in [Page]s of [Child]ren, or each as a [LazyChild]. A [Timeline] tells
/// how much has changed, and when, and [Previews] what a revert or an undo would do. All of them
/// look at a store as one principal may see it. Inside, a [Comparison] holds the store of then and
/// that of now, and a [KeyWalk] leaps from folder to folder.
///
/// **Files.** None.
///
/// **Threads.** None of its own.
///
/// **Invariants.**
/// - O1. Neither lists nor counts tell anybody about keys that they may not read.
/// - O2. Lists, and counts that are exact, say what reads of the same revisions say.
/// - O3. However large the store is, an answer reads a limited number of rows, and however long the
///   keys are, its length is limited. What would need more is estimated, or follows on the next
///   page. Only exact counts, previews and steps to the next change may read a whole range.
/// - O4. A key whose past has been forgotten hides no other key.
@NullMarked
package dev.longboat.survey;

import org.jspecify.annotations.NullMarked;
