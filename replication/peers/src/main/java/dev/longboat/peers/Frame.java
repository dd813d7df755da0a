package dev.longboat.peers;

/// What travels on a [PeerConnection]. The length is that of the body, and little-endian.
/// Immutable.
///
/// ```
/// 0        4      5
/// +--------+------+-- ... --+
/// | length | kind | body    |
/// +--------+------+-- ... --+
/// ```
///
/// @param body is handed over, and not changed any more
record Frame(Kind kind, byte[] body) {
    static final int HEAD_BYTES = 5;

    /// What a frame carries.
    enum Kind {
        /// Says that the connection is alive.
        HEARTBEAT(0, 0),
        /// A message of Raft.
        MESSAGE(1, 128 << 20),
        QUESTION(2, 64 << 10),
        ANSWER(3, 64 << 10);

        final int code;

        /// The length of the longest body.
        final int bytesMax;

        Kind(int code, int bytesMax) {
            this.code = code;
            this.bytesMax = bytesMax;
        }
    }
}
