/// Stands in for the gRPC stubs while the client's alias is compiled, and is not packed.
module longboat.proto {}
