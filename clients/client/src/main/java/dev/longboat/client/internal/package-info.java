/// Internal calls: those of the client that only `lbclient` makes, with their arguments and
/// results. The module does not export them.
@NullMarked
package dev.longboat.client.internal;

import org.jspecify.annotations.NullMarked;
