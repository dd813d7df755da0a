/// The inside of the API's types: what they share with the engine and the client, and the words
/// that only servers, sites and tools use, such as a [Keyspace], [LeaseRights] and an [Update].
@NullMarked
package dev.longboat.api.internal;

import org.jspecify.annotations.NullMarked;
