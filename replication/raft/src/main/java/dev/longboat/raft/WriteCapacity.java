package dev.longboat.raft;

/// How much a follower can write now, from the least to the most. It says so in every answer, so
/// that its leader does not count on it in vain.
enum WriteCapacity {
    /// It has too little room to be counted on for votes.
    NOTHING,
    /// It can vote, but takes no entries, because it has no room or must fetch a snapshot.
    VOTES,
    /// It could take short entries, but has no room for the one that it is offered.
    NOTES,
    /// It takes what it is offered, but is full or damaged, and would refuse puts if it led.
    ENTRIES,
    /// It could also take puts as the leader.
    PUTS;

    boolean includes(WriteCapacity other) {
        return compareTo(other) >= 0;
    }
}
