package dev.longboat.peers;

import dev.longboat.disk.Clock;

/// What all parts of a [Member] work with. Safe for concurrent use.
record MemberContext(
        MemberDirectory directory,
        MemberOptions options,
        PeersDriver driver,
        PeerTransport transport,
        AddressBook book,
        ConnectedPeers peers,
        NodeHealth health,
        DuplicateGuard duplicateGuard,
        DuplicateShutdown duplicateShutdown) {
    KnownPeers knownPeers() {
        return book.knownPeers();
    }

    Contact self() {
        return knownPeers().self();
    }

    Clock clock() {
        return directory.clock();
    }
}
