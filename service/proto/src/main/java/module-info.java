/// The messages and stubs of the gRPC APIs. The module keeps the name that the releases gave it.
module longboat.proto {
    requires transitive com.google.common;
    requires transitive com.google.protobuf;
    requires transitive io.grpc;
    requires transitive io.grpc.protobuf;
    requires transitive io.grpc.stub;
    requires transitive proto.google.common.protos;
    requires static org.jspecify;

    // gRPC and Protocol Buffers need these, and have no descriptor in which to say so.
    requires java.logging;
    requires jdk.unsupported;

    exports dev.longboat.proto.alias;
    exports dev.longboat.proto.internal;
    exports dev.longboat.proto.keyvalue;
    exports dev.longboat.proto.kvs;
    exports dev.longboat.proto.peers;
    exports dev.longboat.proto.project;
    exports dev.longboat.proto.v1;
}
