/// Access control: who is calling, and what they may do.
///
/// **Nouns.** A [Principal] has [Rights], the sum of [Grant]s. APIs reach a store only as a
/// [GuardedStore], which is the store as one principal may use it, and get it from [Access], the
/// entry point of the module. `Access` looks into the [Register], which has all that requests need
/// in memory. A [PeopleChange] is planned from the [People] that the store has now. Once it is
/// [Committed], it is noted, and its caller waits until the register knows it. [Tokens] are kept by
/// their hash, and [Passwords] by a hash that takes long to make. [PasswordChecks] slow down
/// whoever tries passwords, in their [Lane] alone. The [AuditTrail] has the newest events. `Access`
/// is an [Authenticator] that admits nobody while the [Recency] of the register is in doubt.
/// [Accounts] changes the same users by etcd's rules, with [Permission]s and [SharedLogins].
/// A [WriteFilter] refuses what a server lets nobody write.
///
/// **Files.** None. Users, roles, tokens and events are ordinary keys of the store, in the keyspace
/// `ACCESS`. [AccessKeys] names them, and `docs/formats/access.md` describes their values.
///
/// **Threads.** `access-follow` brings in what others have changed about users. Whether a request
/// is allowed is decided from memory alone, except that the use of a lease may need its keys.
/// `access-audit` finds another place for an event whose place was taken.
///
/// **Invariants.**
/// - A2. Whatever touches keys is checked before anything is done, and every key that it may touch
///   is.
/// - A3. A right holds on a range exactly when it holds on every key of it.
/// - A4. A change of users, roles or tokens counts for every call that begins at the same node
///   after its answer.
/// - A5. The store has the hashes of tokens and passwords, never the secrets themselves.
/// - A6. As long as users are enforced, one of them has the role `root`, and the last such user
///   with a password keeps both. Only [Accounts#suspend] lets everybody in again.
/// - A7. A node of a cluster admits callers only while it knows every change of users, roles and
///   tokens that was acknowledged more than ten seconds ago.
/// - A8. The mark "not enforced" never opens a server that requires users.
/// - A9. During a [UserQuarantine], only `root` is admitted, with credentials from after the
///   salvage.
@NullMarked
package dev.longboat.access;

import org.jspecify.annotations.NullMarked;
