/// Inspections: what the tools do with the files of a store that is not open. [StoreVerifier]
/// checks them, [StoreDoctor] gives advice, and [StoreDump] prints them.
@NullMarked
package dev.longboat.engine.internal.inspect;

import org.jspecify.annotations.NullMarked;
