/// The salvage: [SalvageJob] copies what can be checked of a damaged store into a new one, and
/// names the rest.
@NullMarked
package dev.longboat.engine.internal.salvage;

import org.jspecify.annotations.NullMarked;
