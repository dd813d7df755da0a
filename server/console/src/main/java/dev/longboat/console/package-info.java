/// The console: a page that shows the whole store as of any moment, and the JSON API behind it.
///
/// **Nouns.** [ConsoleSites] is the entry point of the module. [ConsoleSite] has the table of the
/// API: each [Call] answers a [Question] with a document, which is a record that [Json] writes.
/// Calls stand together by subject: [MomentCalls] for the slider, [FolderCalls], [ValueCalls],
/// [TransactionCall], [LeaseCalls], [ImportCalls], [Export], [LogCalls], [RevertCalls],
/// [EtcdRevertCalls], [ServerCalls],
/// [ClusterCalls], [SiteCalls], [StorageCalls], [AccessCalls], [SessionCalls], and [PulseCalls] and
/// [WatchCall] for what is told as a stream. [Rows] are a list that ends before it gets too long.
/// [PageSite] serves the files of the page, and [CallCounts] counts reads and writes.
///
/// **Files.** None but its own resources: the page lies in `site/`, and `openapi.yaml` describes
/// every call.
///
/// **Threads.** Calls run on the threads of the module `web`, and may block. [ConsoleSite] says
/// which of them take turns at reading. `console-measure` finds out what the files of the store
/// hold, a few times an hour and only while somebody asks.
///
/// **Invariants.**
/// - I1. Whatever a caller is told or changes goes through the store as they may use it. All that
///   everybody may know is how the server is, not what it holds.
/// - I2. Keys and values come out with the same bytes with which they went in, or are refused.
/// - I3. `openapi.yaml` names every call and every field, and no others.
/// - I4. Nothing is changed by a `GET`.
/// - I5. No answer names a revision to be undone unless this very call made it.
/// - I6. No document has more than 4 MiB, whatever the keys are, and no question is read beyond
///   what belongs to it.
@NullMarked
package dev.longboat.console;

import org.jspecify.annotations.NullMarked;
