package dev.longboat.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A list of the calls to a disk, one line for each, for golden tests. After a crash, the same
/// transcript can continue on the disk that the crash left.
///
///     create journal/00000001.seg durable
///     write journal/00000001.seg 0 +4096
///     syncdir .
///     crash kept 512 of 4096 unsynced bytes, 1 of 2 names
///
/// Safe for concurrent use.
public final class Transcript {
    private final List<String> lines = new ArrayList<>();
    private final boolean withReads;

    private Transcript(boolean withReads) {
        this.withReads = withReads;
    }

    /// Returns a transcript of calls that may change the disk, including opening a file for
    /// writing.
    public static Transcript ofChanges() {
        return new Transcript(false);
    }

    /// Returns a transcript of every call.
    public static Transcript ofEverything() {
        return new Transcript(true);
    }

    boolean withReads() {
        return withReads;
    }

    /// Adds a line. Tests use it to write their own steps between the calls.
    public synchronized void add(String line) {
        lines.add(line);
    }

    public synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    /// Returns the lines so far and removes them.
    public synchronized List<String> take() {
        List<String> taken = List.copyOf(lines);
        lines.clear();
        return taken;
    }

    /// Returns all lines, each with a line break at its end.
    @Override
    public synchronized String toString() {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
