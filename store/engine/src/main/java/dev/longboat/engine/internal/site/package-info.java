/// A site's store: a [SiteStore] tells its updates through an [UpdateFeed] or an [UpdateScan], and
/// [Conflicts] lists the writes that have lost. This package stands on the API, which does not know
/// it.
@NullMarked
package dev.longboat.engine.internal.site;

import org.jspecify.annotations.NullMarked;
