package dev.longboat.client;

import dev.longboat.proto.v1.StatRequest;

/// Checks that the program's version of Protocol Buffers can run the stubs. Otherwise the first
/// call would fail in the initializer of a class. Holds no state.
final class ProtobufRuntime {
    private ProtobufRuntime() {}

    static void check() {
        try {
            var unused = StatRequest.getDefaultInstance();
        } catch (LinkageError e) {
            throw new IllegalStateException(
                    "the client needs com.google.protobuf:protobuf-java 4.28.2 or later, but the program has another"
                            + " version: raise it, or import dev.longboat:longboat-bom",
                    e);
        }
    }
}
