/// The name that the client had on the module path in the first two releases. New programs require
/// `dev.longboat.client`.
module longboat.client {
    requires transitive dev.longboat.client;

    // It was an automatic module, which also lets a program read the stubs and gRPC.
    requires transitive longboat.proto;
}
