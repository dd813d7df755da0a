package dev.longboat.testkit;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;

/// A directory: the entries that the running process sees, and those on the medium. Guarded by its
/// disk's lock.
final class SimDirectory implements SimNode {
    final Map<String, SimNode> seen = new TreeMap<>();
    final Map<String, SimNode> durable = new TreeMap<>();

    /// Lets a name refer to a node, or to none, as the process sees it.
    void setSeen(String name, Optional<SimNode> node) {
        set(seen, name, node, SimInode::linked);
    }

    /// Does the same on the medium.
    void setDurable(String name, Optional<SimNode> node) {
        set(durable, name, node, SimInode::durablyLinked);
    }

    /// Does both, as if it had always been so.
    void set(String name, Optional<SimNode> node) {
        setSeen(name, node);
        setDurable(name, node);
    }

    private static void set(
            Map<String, SimNode> entries, String name, Optional<SimNode> node, ObjIntConsumer<SimInode> links) {
        if (entries.remove(name) instanceof SimInode old) {
            links.accept(old, -1);
        }
        node.ifPresent(present -> entries.put(name, present));
        if (node.orElse(null) instanceof SimInode inode) {
            links.accept(inode, 1);
        }
    }
}
