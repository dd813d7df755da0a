package dev.longboat.cli;

import dev.longboat.cli.run.GlobalOptions;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.keys.PlainVerbs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An everyday command line that is read without the parser, which takes longer to build than such
/// a command takes to run. It has a verb for keys, its parameters, and options that choose the
/// server or the format. Every other line, and so every wrong one, is left to the parser. Confined
/// to the main thread.
///
/// @param given the names and values of the options
record PlainLine(Verb verb, GlobalOptions options, List<String> given) {
    /// Returns empty if the line needs the parser.
    static Optional<PlainLine> of(List<String> args) {
        GlobalOptions options = new GlobalOptions();
        List<String> words = new ArrayList<>();
        List<String> given = new ArrayList<>();
        String ttl = null;
        for (int at = 0; at < args.size(); at++) {
            String word = args.get(at);
            if (!word.startsWith("-")) {
                words.add(word);
                continue;
            }
            int equals = word.indexOf('=');
            String name = equals < 0 ? word : word.substring(0, equals);
            String value = equals >= 0 ? word.substring(equals + 1) : ++at < args.size() ? args.get(at) : "";
            if (value.isEmpty() || value.startsWith("-")) {
                return Optional.empty();
            } else if (name.equals("--ttl") && ttl == null && !words.isEmpty()) {
                ttl = value;
            } else if (options.take(name, value)) {
                given.addAll(List.of(name, value));
            } else {
                return Optional.empty();
            }
        }
        Optional<Class<?>> type = words.isEmpty() ? Optional.empty() : Verbs.named(words.removeFirst());
        return type.isEmpty()
                ? Optional.empty()
                : PlainVerbs.of(type.get(), words, ttl).map(verb -> new PlainLine(verb, options, given));
    }
}
