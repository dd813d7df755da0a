package dev.longboat.peers;

import dev.longboat.proto.peers.Hello;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.raft.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What another node has said in a hello. Immutable.
///
/// @param plan the list with which it was started; empty if it has joined by a ticket
/// @param committed empty while it has no cluster
/// @param others the contacts of the members, as far as it knows them
/// @param isApplying whether it wants to become a member; if it has no cluster, of a new one
/// @param leasesHeldMax how many leases its heap has room for
/// @param hasSeedSource whether it was given a [SeedSource]
record PeerHello(
        Contact contact,
        Optional<Plan> plan,
        Optional<CommittedMembers> committed,
        List<Contact> others,
        NodeState state,
        boolean isApplying,
        int leasesHeldMax,
        boolean hasSeedSource) {
    /// @throws IllegalArgumentException when a part of the hello cannot be read
    static PeerHello of(Hello hello) {
        return new PeerHello(
                Contact.parse(hello.getContact()),
                Optional.of(hello.getPlan()).filter(text -> !text.isEmpty()).map(Plan::parse),
                Optional.of(hello.getCensus()).filter(text -> !text.isEmpty()).map(CommittedMembers::parse),
                hello.getOthersList().stream().map(Contact::parse).toList(),
                hello.getState(),
                hello.getApplying(),
                hello.hasLeasesHeldMax() ? hello.getLeasesHeldMax() : Integer.MAX_VALUE,
                hello.getHasSeedSource());
    }

    PeerHello withOthers(List<Contact> next) {
        return new PeerHello(contact, plan, committed, next, state, isApplying, leasesHeldMax, hasSeedSource);
    }

    /// Its own contact, and then those of the others.
    List<Contact> contacts() {
        return Stream.concat(Stream.of(contact), others.stream()).toList();
    }

    /// Whether it has a cluster that an empty node should take: one that counts that node among its
    /// founders, or has a leader to admit it. Otherwise the last survivor of a cluster would tie
    /// all empty nodes to it for good.
    boolean hasClusterFor(NodeId empty) {
        return committed
                .filter(members -> members.has(empty) || !state.getLeader().isEmpty())
                .isPresent();
    }

    NodeId id() {
        return contact.id();
    }

    String name() {
        return contact.name();
    }
}
