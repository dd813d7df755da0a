package dev.longboat.testkit;

import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// The names of a disk: a tree of directories, and the changes of names that are not durable yet.
///
/// Each change is atomic. The changes in one directory become durable in their order, but there is
/// no order between directories. A change that involves two directories becomes durable after all
/// earlier changes in both. Guarded by its disk's lock.
final class SimTree {
    private final SimDirectory root;
    private final List<PendingChange.Names> pending = new ArrayList<>();

    SimTree(SimDirectory root) {
        this.root = root;
    }

    SimDirectory root() {
        return root;
    }

    List<PendingChange.Names> pending() {
        return pending;
    }

    /// Returns the file or directory called `name`, if there is one.
    Optional<SimNode> find(String name) {
        SimNode node = root;
        for (String part : parts(name)) {
            node = node instanceof SimDirectory directory ? directory.seen.get(part) : null;
        }
        return Optional.ofNullable(node);
    }

    SimInode file(String name) throws FileSystemException {
        return switch (find(name).orElseThrow(() -> new NoSuchFileException(name))) {
            case SimInode inode -> inode;
            case SimDirectory _ -> throw new FileSystemException(name, null, "Is a directory");
        };
    }

    SimDirectory directory(String name) throws FileSystemException {
        return switch (find(name).orElseThrow(() -> new NoSuchFileException(name))) {
            case SimDirectory directory -> directory;
            case SimInode _ -> throw new NotDirectoryException(name);
        };
    }

    /// Returns the directory that contains `name`, or would contain it.
    SimDirectory parent(String name) throws FileSystemException {
        try {
            return directory(parentName(name));
        } catch (NoSuchFileException _) {
            throw new NoSuchFileException(name);
        }
    }

    static String lastPart(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    private static String parentName(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    private static List<String> parts(String name) {
        if (name.isEmpty()) {
            return List.of();
        }
        List<String> parts = List.of(name.split("/", -1));
        for (String part : parts) {
            if (part.isEmpty() || part.equals(".") || part.equals("..")) {
                throw new IllegalArgumentException("not a name below the root: '" + name + "'");
            }
        }
        return parts;
    }

    /// Adds a file as if it had always been there, with the directories that it needs.
    void put(String name, SimInode inode) {
        put(parentName(name)).set(lastPart(name), Optional.of(inode));
    }

    /// Removes the name of a file as if it had never been there.
    void erase(String name) {
        ((SimDirectory) find(parentName(name)).orElseThrow()).set(lastPart(name), Optional.empty());
    }

    /// Adds a directory as if it had always been there, with the directories that it needs.
    SimDirectory put(String name) {
        SimDirectory directory = root;
        for (String part : parts(name)) {
            SimNode next = directory.seen.computeIfAbsent(part, _ -> new SimDirectory());
            if (!(next instanceof SimDirectory inner)) {
                throw new IllegalArgumentException(part + " of " + name + " is a file");
            }
            directory.durable.put(part, inner);
            directory = inner;
        }
        return directory;
    }

    /// Changes names. The process sees this at once, and a crash may lose it.
    void change(PendingChange.Names names) {
        names.entries().forEach(entry -> entry.directory().setSeen(entry.name(), entry.node()));
        pending.add(names);
    }

    /// Whether a file that has no name any more cannot come back after a crash.
    boolean forgot(SimInode inode) {
        return inode.durableLinkCount() == 0
                && pending.stream()
                        .flatMap(names -> names.entries().stream())
                        .noneMatch(entry -> entry.node().orElse(null) == inode);
    }

    /// Makes the changes in `directory` durable, and those in other directories that must come
    /// before them.
    void sync(SimDirectory directory) {
        for (PendingChange.Names names : takeUpTo(directory)) {
            names.entries().forEach(entry -> entry.directory().setDurable(entry.name(), entry.node()));
        }
    }

    /// Treats the changes in `directory` as durable, although they never reached the medium.
    void forsake(SimDirectory directory) {
        takeUpTo(directory);
    }

    private List<PendingChange.Names> takeUpTo(SimDirectory directory) {
        Set<SimDirectory> touched = new HashSet<>(Set.of(directory));
        List<PendingChange.Names> taken = new ArrayList<>();
        for (int at = pending.size() - 1; at >= 0; at--) {
            PendingChange.Names names = pending.get(at);
            if (names.entries().stream().anyMatch(entry -> touched.contains(entry.directory()))) {
                names.entries().forEach(entry -> touched.add(entry.directory()));
                taken.addFirst(pending.remove(at));
            }
        }
        return taken;
    }

    /// Visits each file that has a name, once.
    void forEachFile(Consumer<SimInode> visitor) {
        forEachFile(root, new HashSet<>(), visitor);
    }

    private static void forEachFile(SimDirectory directory, Set<SimNode> visited, Consumer<SimInode> visitor) {
        for (SimNode node : directory.seen.values()) {
            if (visited.add(node)) {
                switch (node) {
                    case SimInode inode -> visitor.accept(inode);
                    case SimDirectory inner -> forEachFile(inner, visited, visitor);
                }
            }
        }
    }

    /// The names that a crash leaves. The fates of the name changes are decided one by one.
    /// Confined to the thread that draws a crash.
    final class Aftermath {
        private final Map<SimDirectory, Map<String, SimNode>> entries = new HashMap<>();
        private final Set<Object> cutOff = new HashSet<>();
        private final Map<SimNode, SimNode> copies = new HashMap<>();
        private final boolean keepsOrder;

        /// @param keepsOrder whether a lost change cuts off its whole directory, or only its names
        Aftermath(boolean keepsOrder) {
            this.keepsOrder = keepsOrder;
        }
        /// Decides whether one change is kept. The changes must come in order. A change is lost if
        /// an earlier one in the same sequence was lost.
        ///
        /// @return whether it was kept
        boolean decide(PendingChange.Names names, boolean wanted) {
            boolean kept = wanted && names.entries().stream().noneMatch(entry -> cutOff.contains(sequenceOf(entry)));
            for (PendingChange.Entry entry : names.entries()) {
                if (kept) {
                    entriesOf(entry.directory())
                            .compute(entry.name(), (_, _) -> entry.node().orElse(null));
                } else {
                    cutOff.add(sequenceOf(entry));
                }
            }
            return kept;
        }

        private Object sequenceOf(PendingChange.Entry entry) {
            return keepsOrder ? entry.directory() : List.of(entry.directory(), entry.name());
        }

        private Map<String, SimNode> entriesOf(SimDirectory directory) {
            return entries.computeIfAbsent(directory, d -> new TreeMap<>(d.durable));
        }

        /// Returns a new tree with the names that were kept. Its files are new ones, with bytes
        /// from `images`.
        SimTree tree(Function<SimInode, PageImage> images) {
            return new SimTree(copy(root, images));
        }

        private SimDirectory copy(SimDirectory directory, Function<SimInode, PageImage> images) {
            var copy = new SimDirectory();
            copies.put(directory, copy);
            Map<String, SimNode> left = entries.getOrDefault(directory, directory.durable);
            left.forEach((name, node) -> {
                SimNode twin = copies.get(node);
                if (twin == null) {
                    twin = switch (node) {
                        case SimDirectory inner -> copy(inner, images);
                        case SimInode inode -> new SimInode(images.apply(inode));
                    };
                    copies.put(node, twin);
                }
                copy.set(name, Optional.of(twin));
            });
            return copy;
        }
    }
}
