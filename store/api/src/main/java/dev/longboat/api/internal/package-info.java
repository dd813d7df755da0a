/// The inside of the API's types: what they share with their implementations in the engine.
@NullMarked
package dev.longboat.api.internal;

import org.jspecify.annotations.NullMarked;
