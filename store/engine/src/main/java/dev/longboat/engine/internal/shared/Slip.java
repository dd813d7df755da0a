package dev.longboat.engine.internal.shared;

import java.nio.ByteBuffer;

/// The receipt of a forwarded request. It says that a transaction which came to a `Desk` is in a
/// certain entry. It travels with that entry, and is never stored. So the node that has asked
/// learns the answer even if the leader dies. Immutable, and so is its buffer.
///
/// @param desk the number of the desk; 0 in the slip of a `WriteId`, which is for a remote client
/// @param itemNumber the number of the request among the items of that desk
/// @param answer what `Errand.settle` is to be given if the entry is committed
public record Slip(long desk, long itemNumber, ByteBuffer answer) {}
