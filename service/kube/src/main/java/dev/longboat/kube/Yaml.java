package dev.longboat.kube;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.DocumentEndEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ImplicitTuple;
import org.snakeyaml.engine.v2.events.MappingEndEvent;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceEndEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.events.StreamEndEvent;
import org.snakeyaml.engine.v2.events.StreamStartEvent;
import tools.jackson.databind.JsonNode;

/// Writes a tree as YAML in the manner of kubectl: sorted names, lists that are not indented, and
/// quotes around every string that YAML 1.1 would take for something else. Confined to one thread.
final class Yaml {
    private static final Pattern NO_STRING =
            Pattern.compile("(?i)|~|null|y|yes|n|no|true|false|on|off|<<|[-+]?\\.(inf|nan)"
                    + "|[-+]?(0x[\\da-f_]+|0o[0-7_]+|0b[01_]+|(\\.\\d[\\d_]*+|\\d[\\d_]*+(\\.[\\d_]*+)?)(e[-+]?\\d+)?)"
                    + "|[-+]?\\d[\\d_]*+(:[0-5]?\\d){1,20}(\\.[\\d_]*)?|\\d{4}-\\d\\d?-\\d\\d?([t ]\\d\\d?:\\d.*)?");

    private final List<Event> events = new ArrayList<>();

    private Yaml() {}

    static String of(JsonNode tree) {
        Yaml yaml = new Yaml();
        yaml.events.add(new StreamStartEvent());
        yaml.events.add(new DocumentStartEvent(false, Optional.empty(), Map.of()));
        yaml.add(tree);
        yaml.events.add(new DocumentEndEvent(false));
        yaml.events.add(new StreamEndEvent());
        return new Present(DumpSettings.builder().build()).emitToString(yaml.events.iterator());
    }

    private void add(JsonNode node) {
        if (node.isObject()) {
            events.add(new MappingStartEvent(Optional.empty(), Optional.empty(), true, FlowStyle.BLOCK));
            for (String name : new TreeSet<>(node.propertyNames())) {
                addString(name);
                add(node.path(name));
            }
            events.add(new MappingEndEvent());
        } else if (node.isArray()) {
            events.add(new SequenceStartEvent(Optional.empty(), Optional.empty(), true, FlowStyle.BLOCK));
            node.forEach(this::add);
            events.add(new SequenceEndEvent());
        } else if (node.isString()) {
            addString(node.stringValue());
        } else {
            addScalar(node.isNull() ? "null" : node.asString(), ScalarStyle.PLAIN);
        }
    }

    /// The emitter falls back to quotes where a style cannot hold the text.
    private void addString(String text) {
        if (text.contains("\n")) {
            addScalar(text, ScalarStyle.LITERAL);
        } else {
            addScalar(text, NO_STRING.matcher(text).matches() ? ScalarStyle.DOUBLE_QUOTED : ScalarStyle.PLAIN);
        }
    }

    private void addScalar(String text, ScalarStyle style) {
        events.add(new ScalarEvent(Optional.empty(), Optional.empty(), new ImplicitTuple(true, true), text, style));
    }
}
