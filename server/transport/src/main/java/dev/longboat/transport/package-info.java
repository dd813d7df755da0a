/// The transport: Netty handlers that keep one connection from harming the others, before any API
/// sees its requests.
///
/// **Nouns.** A [ConnectionGate] accepts connections while there are [ConnectionSlots].
/// [FirstBytes] checks which protocol a client speaks, and installs the [Guards], whose comment
/// draws the pipeline. The [ReadThrottle] applies backpressure, [TlsHandshakes] limits concurrent
/// handshakes, and [Http2Streams] limits what the streams of a connection hold. [SocketTransport]
/// chooses between epoll and NIO. A [ProtocolSwitch] lets gRPC and HTTP/1.1 share a port.
/// [NetworkSizes] fits the event loops and their buffers to the memory.
///
/// **Files.** None.
///
/// **Threads.** [SocketTransport] starts Netty's event loops for its caller, who owns them. All
/// handlers run there, and never block.
///
/// **Invariants.**
/// - TR1. Every connection of a client passes the [Guards], which limit the time and the memory
///   that it takes before an API can count them.
@NullMarked
package dev.longboat.transport;

import org.jspecify.annotations.NullMarked;
