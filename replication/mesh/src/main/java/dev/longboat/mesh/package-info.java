/// Mesh: multi-master replication between distant sites, by push and anti-entropy over MQTT.
///
/// **Nouns.** A [SiteDriver] runs one site. While its process speaks for the site, an [ActiveSite]
/// connects a [Mesh] to the [BrokerConnection].
/// - *Push.* The [Publishers] send what this site writes to all sites or to each, and repeat
///   nothing.
/// - *Terms.* Each message has its sender's [LinkTerms], and a link runs under the [Agreement] of
///   both. The [Outflow] and the [Admission] hold a confined site to its [SiteGrants].
/// - *Anti-entropy.* An [AntiEntropyPull] fetches what a site has missed from a [PullCursor] at
///   another site, the *responder*. The [PeerState] of each site has the [Watermark] that says how
///   much of it is here. Without a watermark, sites compare [RangeDigest]s.
/// - *Updates.* Publisher and cursor read an [UpdateSource] through an [UpdateBatcher], and the
///   receiver's [UpdateMerger] commits them. `SiteStore` in the module `engine` resolves conflicts.
/// - *Rollbacks.* The [RollbackDetector] learns from watermarks and from each [RollbackCounter]
///   that this site has lost a part of its past.
/// - *Transport.* Each [Message] travels in an [Envelope], which the [MessageSigner] signs and the
///   [MessageVerifier] checks. The [FragmentAssembler] joins those that were too long for the
///   broker. [AdaptiveKeepAlive] and the [QueueDelayEstimator] adapt to a slow network.
///
/// In the JSON of messages, a push is called `news`, a pull request `want`, and a cursor `loan`.
///
/// **Files.** None. The [PeerStates] and the [Keyring] are keys of the store.
///
/// **Threads.** `mesh` does the work, and blocks while it commits. Only the public methods of
/// [SiteDriver] run on the caller's thread, and `start` makes the first [ActiveSite] there. The
/// MQTT library has one thread for the connection, and some for its callbacks. If `mesh` waits for
/// a commit at a stop, it ends only with the store.
///
/// **Invariants.**
/// - ME1. No single message is needed. Whatever is lost, repeated or late, sites that can hear each
///   other converge on the same updates.
/// - ME2. A site that has a watermark of another site holds all that the other one held then. So
///   the versions of a key arrive in their order. A watermark from the middle of a pull may lack
///   what has been removed since, and one with holes lacks what was damaged. No third site leaves
///   out anything for these.
/// - ME3. What a site loses by a rollback to a backup or a snapshot, it gets back from whoever has
///   it, and so do all other sites. `docs/mesh.md` names the snapshots that can go unnoticed.
/// - ME4. A watermark is never durable before the updates that it stands for.
/// - ME5. Only messages that a trusted site has signed are read, and none twice by one
///   [ActiveSite].
/// - ME6. A confined site is sent nothing of keys that it may not read, and nothing is accepted
///   from it beyond its grants or in another site's name, unless an operator asks for
///   [LostWrites].
/// - ME7. A salvaged site sends no update during its [SiteQuarantine].
@NullMarked
package dev.longboat.mesh;

import org.jspecify.annotations.NullMarked;
