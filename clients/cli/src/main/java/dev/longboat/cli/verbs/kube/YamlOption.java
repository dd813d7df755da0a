package dev.longboat.cli.verbs.kube;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/// Accepts the `-o yaml` that users of kubectl type. It stands for the format for people, in which
/// objects are YAML. Immutable; holds nothing.
final class YamlOption implements IParameterPreprocessor {
    @Override
    public boolean preprocess(Stack<String> reversed, CommandSpec command, ArgSpec none, Map<String, Object> info) {
        String previous = "";
        for (int i = reversed.size() - 1; i >= 0; i--) {
            String word = reversed.get(i);
            if (word.matches("(-o=?|--output=)yaml") || (word.equals("yaml") && previous.matches("-o|--output"))) {
                reversed.set(i, word.replace("yaml", "table"));
            }
            previous = word;
        }
        return false;
    }
}
