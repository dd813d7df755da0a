package dev.longboat.kube;

import dev.longboat.kube.Notice.Reason;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// A selector of labels as kubectl takes it, such as `app=web,tier in (a,b),!canary`. Immutable.
public final class LabelSelector {
    private static final Pattern COMMA = Pattern.compile(",(?![^()]*\\))");
    private static final Pattern TERM = Pattern.compile("!\\s*(?<absent>[\\w./-]+)|(?<label>[\\w./-]+)"
            + "(\\s*(?<is>==?|!=)\\s*(?<value>[\\w.-]*)|\\s+(?<in>in|notin)\\s*\\((?<values>[\\w.,\\s-]+)\\))?");

    /// @param values none if any value will do
    private record Term(String label, List<String> values, boolean isNegated) {
        boolean holdsFor(JsonNode labels) {
            return isNegated
                    != (labels.has(label)
                            && (values.isEmpty()
                                    || values.contains(labels.path(label).asString(""))));
        }
    }

    private final List<Term> terms;

    private LabelSelector(List<Term> terms) {
        this.terms = terms;
    }

    static LabelSelector parse(String text) {
        return new LabelSelector(
                text.isEmpty()
                        ? List.of()
                        : Stream.of(COMMA.split(text, -1))
                                .map(LabelSelector::term)
                                .toList());
    }

    private static Term term(String text) {
        Matcher term = TERM.matcher(text.strip());
        if (!term.matches()) {
            throw new KubeException(Reason.BAD_SELECTOR.of(text));
        } else if (term.group("absent") != null) {
            return new Term(term.group("absent"), List.of(), true);
        }
        String values = term.group("in") == null ? term.group("value") : term.group("values");
        return new Term(
                term.group("label"),
                values == null ? List.of() : List.of(values.strip().split("\\s*,\\s*", -1)),
                "!=".equals(term.group("is")) || "notin".equals(term.group("in")));
    }

    /// An object that cannot be read matches only the empty selector.
    boolean matches(KubeObject object) {
        return terms.stream()
                .allMatch(term ->
                        object.isReadable() && term.holdsFor(object.tree().at("/metadata/labels")));
    }
}
