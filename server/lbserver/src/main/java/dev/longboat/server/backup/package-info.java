/// The wiring of scheduled backups: [RunningBackups], and [Founding] a store from one.
@NullMarked
package dev.longboat.server.backup;

import org.jspecify.annotations.NullMarked;
