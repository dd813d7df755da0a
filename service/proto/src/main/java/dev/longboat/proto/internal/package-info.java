/// Internal calls: those between `lbclient` and `lbserver` that are no part of the public API.
@NullMarked
package dev.longboat.proto.internal;

import org.jspecify.annotations.NullMarked;
