/// The damage lab: a cluster must repair its files, and lose no version.
///
/// In a [DamageLab], each [DamageRound] does one [FileDamage] to a node under a [VersionLoad], and
/// waits until the cluster has healed.
@NullMarked
package dev.longboat.labs.damage;

import org.jspecify.annotations.NullMarked;
