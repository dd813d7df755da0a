/// What all gRPC APIs share: the life of a call, without any handler. A [ServiceAssembly] runs on
/// a server that [GrpcSetup] has prepared. A [ReceivedMarshaller] reads each [Received] message,
/// and a [ReplyMarshaller] writes each reply. A [UnaryMethod], a [StreamedMethod], a
/// [DuplexMethod] or a [BatchedMethod] connects the two. [RequestCompression] inflates requests.
@NullMarked
package dev.longboat.grpc.method;

import org.jspecify.annotations.NullMarked;
