/// Site tests: faults under load, and a check that the sites converge.
///
/// In a [SitesLab], a [SiteNemesis] injects faults into three sites under a [SiteLoad]. After each
/// healing, the [SiteSnapshot] of each site is compared with the others and with the
/// [AcknowledgedWrites].
@NullMarked
package dev.longboat.bench.sites;

import org.jspecify.annotations.NullMarked;
