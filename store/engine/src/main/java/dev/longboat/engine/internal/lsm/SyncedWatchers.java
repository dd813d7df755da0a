package dev.longboat.engine.internal.lsm;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An interval tree of the watches ([Watcher]s) that have read everything. It finds those of a key
/// without looking at all the others. They are in an AVL tree, in the order in which their ranges
/// begin, and each node knows how far the ranges below it reach. Nodes never change: a change
/// replaces the nodes on one path.
///
/// Guarded by the [ChangeFeed] that it belongs to.
final class SyncedWatchers {
    private @Nullable Node root;

    /// A watcher, with the trees of those whose ranges begin before and after its own.
    ///
    /// @param height the height of the tree that has this node as its root
    /// @param reach the highest end of a range in this tree
    private record Node(
            @Nullable Node before,
            Watcher watcher,
            @Nullable Node behind,
            int height,
            byte[] reach) {
        static Node of(@Nullable Node before, Watcher watcher, @Nullable Node behind) {
            byte[] reach = watcher.to();
            if (before != null && Arrays.compareUnsigned(before.reach, reach) > 0) {
                reach = before.reach;
            }
            if (behind != null && Arrays.compareUnsigned(behind.reach, reach) > 0) {
                reach = behind.reach;
            }
            return new Node(before, watcher, behind, 1 + Math.max(height(before), height(behind)), reach);
        }

        /// Returns a node as [#of] does, but balanced. The heights of the two trees may differ by
        /// up to two.
        static Node balanced(@Nullable Node before, Watcher watcher, @Nullable Node behind) {
            if (before != null && height(before) > height(behind) + 1) {
                Node middle = before.behind;
                return middle == null || height(before.before) >= middle.height
                        ? of(before.before, before.watcher, of(middle, watcher, behind))
                        : of(
                                of(before.before, before.watcher, middle.before),
                                middle.watcher,
                                of(middle.behind, watcher, behind));
            }
            if (behind != null && height(behind) > height(before) + 1) {
                Node middle = behind.before;
                return middle == null || height(behind.behind) >= middle.height
                        ? of(of(before, watcher, middle), behind.watcher, behind.behind)
                        : of(
                                of(before, watcher, middle.before),
                                middle.watcher,
                                of(middle.behind, behind.watcher, behind.behind));
            }
            return of(before, watcher, behind);
        }

        private static int height(@Nullable Node node) {
            return node == null ? 0 : node.height;
        }
    }

    boolean isEmpty() {
        return root == null;
    }

    /// Adds a watcher that is not in the tree.
    void add(Watcher watcher) {
        root = with(root, watcher);
    }

    /// Removes a watcher if it is in the tree.
    void remove(Watcher watcher) {
        root = without(root, watcher);
    }

    /// Removes and returns the watchers whose ranges hold a key.
    List<Watcher> take(byte[] storedKey) {
        if (root == null) {
            return List.of();
        }
        List<Watcher> found = new ArrayList<>();
        find(root, storedKey, found);
        found.forEach(this::remove);
        return found;
    }

    private static void find(@Nullable Node node, byte[] storedKey, List<Watcher> found) {
        if (node == null || Arrays.compareUnsigned(node.reach, storedKey) <= 0) {
            return;
        }
        find(node.before, storedKey, found);
        if (Arrays.compareUnsigned(node.watcher.from(), storedKey) <= 0) {
            if (Arrays.compareUnsigned(storedKey, node.watcher.to()) < 0) {
                found.add(node.watcher);
            }
            find(node.behind, storedKey, found);
        }
    }

    private static Node with(@Nullable Node node, Watcher watcher) {
        if (node == null) {
            return Node.of(null, watcher, null);
        }
        return order(watcher, node.watcher) < 0
                ? Node.balanced(with(node.before, watcher), node.watcher, node.behind)
                : Node.balanced(node.before, node.watcher, with(node.behind, watcher));
    }

    private static @Nullable Node without(@Nullable Node node, Watcher watcher) {
        if (node == null) {
            return null;
        }
        int order = order(watcher, node.watcher);
        if (order < 0) {
            return Node.balanced(without(node.before, watcher), node.watcher, node.behind);
        }
        if (order > 0) {
            return Node.balanced(node.before, node.watcher, without(node.behind, watcher));
        }
        if (node.behind == null) {
            return node.before;
        }
        Node next = node.behind;
        while (next.before != null) {
            next = next.before;
        }
        return Node.balanced(node.before, next.watcher, without(node.behind, next.watcher));
    }

    /// Compares watchers by where their ranges begin, and then by their numbers.
    private static int order(Watcher one, Watcher other) {
        int order = Arrays.compareUnsigned(one.from(), other.from());
        return order == 0 ? Long.compare(one.number(), other.number()) : order;
    }
}
