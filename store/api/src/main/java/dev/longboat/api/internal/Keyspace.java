package dev.longboat.api.internal;

/// A part of a store. Keys of different keyspaces never mix: a range lies in one of them, and only
/// the keys of programs are counted.
public enum Keyspace {
    /// The keys of programs. A key is here unless its keyspace is named.
    DATA(1),

    /// What a program that serves the store to others keeps about them, such as users and roles.
    ACCESS(2),
    /// What a store that is one of several sites keeps about the others and their versions.
    SITES(3);

    private final byte id;

    Keyspace(int id) {
        this.id = (byte) id;
    }

    /// The byte before the keys of this keyspace, in the form in which the store holds them.
    public byte id() {
        return id;
    }
}
