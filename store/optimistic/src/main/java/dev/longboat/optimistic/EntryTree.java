package dev.longboat.optimistic;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/// A persistent weight-balanced tree, sorted by unsigned bytes. A change copies one path and shares
/// the rest, so readers need no lock and keep their version. Immutable.
final class EntryTree<T> {
    /// Only these two whole numbers keep such a tree balanced with one rotation for each node.
    private static final int DELTA = 3;

    private static final int RATIO = 2;

    private final @Nullable Node<T> root;

    @SuppressWarnings("ArrayRecordComponent") // Nodes are never compared.
    private record Node<T>(
            byte[] key,
            T item,
            @Nullable Node<T> left,
            @Nullable Node<T> right,
            int size) {
        Node<T> over(@Nullable Node<T> less, @Nullable Node<T> greater) {
            return new Node<>(key, item, less, greater, sizeOf(less) + sizeOf(greater) + 1);
        }
    }

    EntryTree() {
        this(null);
    }

    private EntryTree(@Nullable Node<T> root) {
        this.root = root;
    }

    int size() {
        return sizeOf(root);
    }

    @Nullable
    T get(byte[] key) {
        Node<T> node = root;
        while (node != null) {
            int order = Arrays.compareUnsigned(key, node.key());
            if (order == 0) {
                return node.item();
            }
            node = order < 0 ? node.left() : node.right();
        }
        return null;
    }

    /// Returns the tree in which a key has an item, or none if that is null.
    EntryTree<T> with(byte[] key, @Nullable T item) {
        return new EntryTree<>(with(root, key, item));
    }

    private static <T> @Nullable Node<T> with(@Nullable Node<T> node, byte[] key, @Nullable T item) {
        if (node == null) {
            return item == null ? null : new Node<>(key, item, null, null, 1);
        }
        int order = Arrays.compareUnsigned(key, node.key());
        if (order < 0) {
            return balanced(node, with(node.left(), key, item), node.right());
        } else if (order > 0) {
            return balanced(node, node.left(), with(node.right(), key, item));
        } else if (item != null) {
            return new Node<>(key, item, node.left(), node.right(), node.size());
        }
        Node<T> next = node.right();
        if (next == null) {
            return node.left();
        }
        while (next.left() != null) {
            next = next.left();
        }
        return balanced(next, node.left(), with(node.right(), next.key(), null));
    }

    private static <T> Node<T> balanced(Node<T> top, @Nullable Node<T> left, @Nullable Node<T> right) {
        if (right != null && weight(right) > DELTA * weight(left)) {
            Node<T> inner = right.left();
            return inner == null || weight(inner) < RATIO * weight(right.right())
                    ? right.over(top.over(left, inner), right.right())
                    : inner.over(top.over(left, inner.left()), right.over(inner.right(), right.right()));
        } else if (left != null && weight(left) > DELTA * weight(right)) {
            Node<T> inner = left.right();
            return inner == null || weight(inner) < RATIO * weight(left.left())
                    ? left.over(left.left(), top.over(inner, right))
                    : inner.over(left.over(left.left(), inner.left()), top.over(inner.right(), right));
        }
        return top.over(left, right);
    }

    private static long weight(@Nullable Node<?> node) {
        return sizeOf(node) + 1L;
    }

    private static int sizeOf(@Nullable Node<?> node) {
        return node == null ? 0 : node.size();
    }

    Iterator<T> iterator(boolean reverse) {
        Deque<Node<T>> path = new ArrayDeque<>();
        descend(root, reverse, path);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !path.isEmpty();
            }

            @Override
            public T next() {
                Node<T> node = path.pop();
                descend(reverse ? node.left() : node.right(), reverse, path);
                return node.item();
            }
        };
    }

    private static <T> void descend(@Nullable Node<T> from, boolean reverse, Deque<Node<T>> path) {
        for (Node<T> node = from; node != null; node = reverse ? node.right() : node.left()) {
            path.push(node);
        }
    }
}
