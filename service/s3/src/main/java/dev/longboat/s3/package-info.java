/// Where the programs keep backups: in a directory, or in a bucket of S3 or a service like it.
///
/// **Nouns.** A [BackupLocation] is what a user names. It opens an [S3Bucket] with the [S3Options]
/// of the process, to which [AwsSettings] adds the user's profile. Whatever goes wrong there is a
/// [BucketException]. The layout of the objects belongs to the module `backup`.
/// [EncryptedObjects] hides them with a [BackupKey], and a [BackupReader] finds the one to restore.
/// The package `schedule` takes the backups of a server or an embedded store.
///
/// **Files.** It reads `~/.aws/config` and `~/.aws/credentials`, a CA bundle, and the token of
/// [AwsKeys]. [BackupVolume] reads the system's tables of mounts.
///
/// **Threads.** The caller's thread waits for a request, and repeats it ([S3Retries]). While a
/// bucket is open, the threads of its [HttpTransport] move the bytes.
///
/// **Invariants.**
/// - SB1. No class of the SDK is loaded before a bucket is opened.
/// - SB2. Without keys, no request is sent, unless the user has asked for the machine's role.
/// - SB3. Every request ends within its [S3Timeouts], whatever the other side does.
@NullMarked
package dev.longboat.s3;

import org.jspecify.annotations.NullMarked;
