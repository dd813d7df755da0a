/// Copies what can be checked of a damaged store into a new one, and names the rest. Start with
/// [dev.longboat.engine.internal.salvage.SalvageJob].
@NullMarked
package dev.longboat.engine.internal.salvage;

import org.jspecify.annotations.NullMarked;
