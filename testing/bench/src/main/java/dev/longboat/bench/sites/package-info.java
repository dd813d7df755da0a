/// The sites: what a put costs them, and how soon they catch up.
@NullMarked
package dev.longboat.bench.sites;

import org.jspecify.annotations.NullMarked;
