package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingEndEvent;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceEndEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/// Reads the nested names of YAML from the parser's events, in which every scalar is still text.
/// Only what has an anchor is kept in memory. Confined to one thread.
final class YamlPairs {
    /// What anchors may hold and aliases repeat, together. A few lines of aliases can stand for
    /// billions of values.
    private static final int REPEATED_VALUES_MAX = 250_000;

    private static final int REPEATED_BYTES_MAX = 32 << 20;

    /// The names of a mapping that are remembered to override what it merges. A later one that is
    /// also merged counts as a key that comes twice.
    private static final int NAMES_MAX = 100_000;

    /// Matches a no-break space that stands for an indentation, or for the space after a dash or a
    /// name's colon. For YAML it is a part of the text.
    private static final Pattern NO_BREAK_SPACE = Pattern.compile("[ -]*+(?:[^\\s:#]++:)?[\u00a0\u2007\u202f]");

    private static final String CORE_TAG = "tag:yaml.org,2002:";

    /// The parser copies a long scalar once for each buffer that it reads, so the buffer is large.
    private static final LoadSettings SETTINGS = LoadSettings.builder()
            .setCodePointLimit(Integer.MAX_VALUE)
            .setBufferSize(256 << 10)
            .build();

    private final Input input;
    private final Iterator<Event> events;
    private final List<String> path = new ArrayList<>();
    private final Map<Anchor, Anchored> anchors = new HashMap<>();

    /// The nodes with an anchor that have begun and not ended.
    private final List<Anchored> open = new ArrayList<>();

    private long repeatedValues;
    private long repeatedBytes;

    /// A value, and its names below a node with an anchor.
    private record Leaf(List<String> path, ByteBuffer value) {}

    private record Anchored(int depth, boolean isMapping, List<Leaf> leaves) {}

    private YamlPairs(Input input) {
        this.input = input;
        this.events = new Parse(SETTINGS).parseReader(input).iterator();
    }

    static void read(Input input) throws IOException {
        try {
            new YamlPairs(input).documents();
        } catch (MarkedYamlEngineException e) {
            // An open quote or a missing colon is noticed only in a later line.
            boolean isNoticedLate = String.valueOf(e.getContext()).startsWith("while scanning a");
            long line = (isNoticedLate ? e.getContextMark() : e.getProblemMark())
                    .map(mark -> mark.getLine() + 1)
                    .orElse(0);
            List<String> before = input.head().lines().limit(line).toList();
            for (int at = (int) Math.max(1, line - 1); at <= before.size(); at++) {
                requirePlainSpace(before.get(at - 1), at);
            }
            throw new FormatException(line, Problem.SYNTAX, "YAML", String.valueOf(e.getProblem()));
        } catch (YamlEngineException e) {
            throw e.getCause() instanceof IOException cause
                    ? cause
                    : new FormatException(0, Problem.SYNTAX, "YAML", String.valueOf(e.getMessage()));
        }
    }

    private static void requirePlainSpace(String text, long line) throws FormatException {
        if (NO_BREAK_SPACE.matcher(text).lookingAt()) {
            throw new FormatException(line, Problem.NO_BREAK_SPACE);
        }
    }

    private Event next() throws FormatException {
        Event event = events.next();
        if (event instanceof ScalarEvent scalar && scalar.isPlain()) {
            requirePlainSpace(scalar.getValue(), line(event));
        }
        return event;
    }

    private void documents() throws IOException {
        boolean hasContent = false;
        while (events.hasNext()) {
            Event event = next();
            if (event instanceof CollectionStartEvent) {
                if (hasContent) {
                    input.documents().requireChoice(line(event));
                    input.documents().next();
                    anchors.clear();
                }
                hasContent = true;
                node(event, line(event));
            } else if (event instanceof NodeEvent
                    && !(event instanceof ScalarEvent text && text.getValue().isEmpty())) {
                throw new FormatException(line(event), Problem.NO_NAMES);
            }
        }
    }

    private void node(Event first, long line) throws IOException {
        input.beginPair(line);
        if (first instanceof AliasEvent alias) {
            repeat(anchored(alias), _ -> true, line);
            return;
        }
        Pair.requireDepth(path, line);
        Optional<Anchor> anchor = ((NodeEvent) first).getAnchor();
        if (anchor.isPresent()) {
            anchors.remove(anchor.get());
            open.add(new Anchored(path.size(), first instanceof MappingStartEvent, new ArrayList<>()));
        }
        if (first instanceof ScalarEvent scalar) {
            add(bytes(scalar, line), line);
        } else {
            requireKnown(((CollectionStartEvent) first).getTag(), line);
            boolean isMapping = first instanceof MappingStartEvent;
            boolean hasChildren = isMapping ? mapping() : sequence();
            if (!hasChildren && !path.isEmpty()) {
                add((isMapping ? "{}" : "[]").getBytes(UTF_8), line);
            }
        }
        anchor.ifPresent(name -> anchors.put(name, open.removeLast()));
    }

    private boolean sequence() throws IOException {
        long count = 0;
        for (Event item = next(); !(item instanceof SequenceEndEvent); item = next()) {
            child(Long.toString(count++), item, line(item));
        }
        return count > 0;
    }

    /// A mapping's own names override the merged ones, and earlier merges override later ones.
    private boolean mapping() throws IOException {
        Set<String> names = new HashSet<>();
        List<AliasEvent> merges = new ArrayList<>();
        for (Event key = next(); !(key instanceof MappingEndEvent); key = next()) {
            if (!(key instanceof ScalarEvent name)) {
                throw new FormatException(line(key), Problem.NAME);
            } else if (name.isPlain() && name.getValue().equals("<<")) {
                merges.addAll(merges());
            } else {
                if (names.size() < NAMES_MAX) {
                    names.add(name.getValue());
                }
                child(name.getValue(), next(), line(key));
            }
        }
        for (AliasEvent merge : merges) {
            Anchored merged = anchored(merge);
            Predicate<Leaf> isNew = leaf ->
                    !leaf.path().isEmpty() && !names.contains(leaf.path().getFirst());
            repeat(merged, isNew, line(merge));
            names.addAll(merged.leaves().stream()
                    .filter(isNew)
                    .map(leaf -> leaf.path().getFirst())
                    .toList());
        }
        return !names.isEmpty();
    }

    /// Reads the value of `<<`.
    private List<AliasEvent> merges() throws FormatException {
        Event first = next();
        if (!(first instanceof SequenceStartEvent)) {
            return List.of(merge(first));
        }
        List<AliasEvent> merges = new ArrayList<>();
        for (Event item = next(); !(item instanceof SequenceEndEvent); item = next()) {
            merges.add(merge(item));
        }
        return merges;
    }

    private AliasEvent merge(Event event) throws FormatException {
        if (event instanceof AliasEvent alias && anchored(alias).isMapping()) {
            return alias;
        }
        throw new FormatException(line(event), Problem.MERGE);
    }

    private void child(String name, Event first, long line) throws IOException {
        path.add(name);
        input.documents().enter(path);
        node(first, line);
        path.removeLast();
    }

    private Anchored anchored(AliasEvent alias) throws FormatException {
        Anchored found = anchors.get(alias.getAlias());
        if (found == null) {
            throw new FormatException(
                    line(alias), Problem.ALIAS, alias.getAlias().getValue());
        }
        return found;
    }

    private void repeat(Anchored anchored, Predicate<Leaf> isWanted, long line) throws IOException {
        int depth = path.size();
        for (Leaf leaf : anchored.leaves()) {
            countRepeated(leaf, line);
            if (isWanted.test(leaf)) {
                path.addAll(leaf.path());
                Pair.requireDepth(path, line);
                add(leaf.value().array(), line);
                path.subList(depth, path.size()).clear();
            }
        }
    }

    private void add(byte[] value, long line) throws IOException {
        input.add(Input.utf8(String.join("/", path), line), value, line);
        for (Anchored node : open) {
            Leaf leaf = new Leaf(List.copyOf(path.subList(node.depth(), path.size())), ByteBuffer.wrap(value));
            countRepeated(leaf, line);
            node.leaves().add(leaf);
        }
    }

    private void countRepeated(Leaf leaf, long line) throws FormatException {
        repeatedBytes += leaf.value().capacity()
                + leaf.path().stream()
                        .mapToLong(name -> name.length() + Long.BYTES)
                        .sum();
        if (++repeatedValues > REPEATED_VALUES_MAX || repeatedBytes > REPEATED_BYTES_MAX) {
            throw new FormatException(line, Problem.ALIASES_TOO_LARGE, REPEATED_VALUES_MAX, REPEATED_BYTES_MAX >> 20);
        }
    }

    private static byte[] bytes(ScalarEvent scalar, long line) throws FormatException {
        requireKnown(scalar.getTag(), line);
        return scalar.getTag().orElse("").equals(CORE_TAG + "binary")
                ? Input.base64(scalar.getValue().replaceAll("\\s", ""), line)
                : Input.utf8(scalar.getValue(), line);
    }

    /// Refuses a tag such as `!include`, without which its value would mean something else.
    private static void requireKnown(Optional<String> tag, long line) throws FormatException {
        if (tag.isPresent() && !tag.get().startsWith(CORE_TAG)) {
            throw new FormatException(line, Problem.TAG, tag.get());
        }
    }

    private static long line(Event event) {
        return event.getStartMark().map(mark -> mark.getLine() + 1).orElse(0);
    }
}
