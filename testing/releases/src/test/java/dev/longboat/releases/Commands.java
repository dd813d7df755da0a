package dev.longboat.releases;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Lists the commands, options, variables and exit codes of the three programs, and the targets and
/// scripts of a checkout. Immutable; holds no state.
///
/// The grammars are reached by reflection, because the help leaves out deprecated names.
final class Commands {
    private static final Pattern VARIABLE = Pattern.compile("\\b(LB|LONGBOAT)_[A-Z][A-Z_]*");
    private static final Pattern TARGETS = Pattern.compile("^([a-z][a-z -]*):(?!=)", Pattern.MULTILINE);

    private Commands() {}

    /// Returns the facts of the programs on the class path, and of the checkout they were built in.
    static Facts of(Build build, Path checkout) throws IOException, ReflectiveOperationException {
        Facts facts = new Facts();
        List<String> cli = build.typesBelow("dev.longboat.cli");
        List<String> server = build.typesBelow("dev.longboat.server");
        Method grammar = open(ClientScript.ofLbClient("grammar", 1));
        Field english = open(grammar.getParameterTypes()[0].getDeclaredField("ENGLISH"));
        addGrammar(facts, "lbclient", (CommandSpec) grammar.invoke(null, english.get(null)));
        addGrammar(facts, "lbserver", (CommandSpec) call(named(server, "ServerCommand"), null, "spec"));
        addGrammar(facts, "lbbench", bench());

        addExitCodes(facts, "lbclient", named(cli, "ExitCode"), "number");
        addExitCodes(facts, "lbserver", named(server, "ExitCode"), "status");

        Class<?> settings = named(server, "Setting");
        for (Object setting : settings.getEnumConstants()) {
            facts.add("lbserver", "variable " + call(settings, setting, "variable"));
            facts.add("lbserver", "setting " + call(settings, setting, "key"));
        }
        for (String type : cli) {
            addVariables(facts, "lbclient", Class.forName(type, false, Commands.class.getClassLoader()));
        }
        addVariables(facts, "lbserver", named(server, "Environment"));
        addVariables(facts, "launcher", Files.readString(checkout.resolve("scripts/launch")));
        addTargets(facts, Files.readString(checkout.resolve("Makefile")));
        for (String folder : List.of("bin", "scripts/classic")) {
            try (Stream<Path> scripts = Files.list(checkout.resolve(folder))) {
                scripts.forEach(script -> facts.add("checkout", "script " + checkout.relativize(script)));
            }
        }
        return facts;
    }

    /// Adds a command with its subcommands. Options that these inherit are listed only once.
    static void addGrammar(Facts facts, String name, CommandSpec command) {
        for (OptionSpec option : command.options()) {
            if (!option.inherited()) {
                Arrays.stream(option.names()).forEach(word -> addArgument(facts, name, "option " + word, option));
            }
        }
        command.positionalParameters()
                .forEach(parameter -> addArgument(
                        facts, name, "parameter " + parameter.index().min(), parameter));
        long parameters = command.positionalParameters().stream()
                .filter(ArgSpec::required)
                .count();
        List<String> options = command.options().stream()
                .filter(Commands::isAlwaysRequired)
                .map(OptionSpec::longestName)
                .sorted()
                .toList();
        facts.add(name, "requires only the options " + options);
        // A parameter may become optional: then one more of these facts is true.
        for (long enough = parameters; enough <= command.positionalParameters().size(); enough++) {
            facts.add(name, "requires no more parameters than " + enough);
        }
        for (Map.Entry<String, CommandLine> sub : command.subcommands().entrySet()) {
            addGrammar(facts, name + " " + sub.getKey(), sub.getValue().getCommandSpec());
        }
    }

    /// An option that only a group requires may be left out together with that group.
    private static boolean isAlwaysRequired(OptionSpec option) {
        return option.required()
                && (option.group() == null || option.group().multiplicity().min() > 0);
    }

    private static void addArgument(Facts facts, String command, String what, ArgSpec argument) {
        facts.add(command, what + (argument.arity().max() == 0 ? "" : " VALUE"));
        if (argument.isMultiValue()) {
            facts.add(command, what + " may be repeated");
        }
        for (String value : argument.typeInfo().getEnumConstantNames()) {
            facts.add(command, what + " " + value.toLowerCase(Locale.ROOT));
        }
    }

    /// Finds a type by its simple name, because its package differs between releases.
    private static Class<?> named(List<String> types, String name) throws ClassNotFoundException {
        return Class.forName(types.stream()
                .filter(type -> type.endsWith("." + name))
                .findAny()
                .orElseThrow());
    }

    /// Adds the constants of an enum, with the numbers that one of its methods returns.
    static void addExitCodes(Facts facts, String program, Class<?> codes, String number)
            throws ReflectiveOperationException {
        for (Object code : codes.getEnumConstants()) {
            facts.add(program, "exit code " + call(codes, code, number) + " is " + code);
        }
    }

    /// Adds the variables whose names are string constants of a class.
    static void addVariables(Facts facts, String program, Class<?> type) throws IOException {
        String file = "/" + type.getName().replace('.', '/') + ".class";
        try (InputStream bytes = type.getResourceAsStream(file)) {
            for (PoolEntry entry : ClassFile.of().parse(bytes.readAllBytes()).constantPool()) {
                if (entry instanceof StringEntry text
                        && VARIABLE.matcher(text.stringValue()).matches()) {
                    addVariables(facts, program, text.stringValue());
                }
            }
        }
    }

    private static void addVariables(Facts facts, String program, String text) {
        VARIABLE.matcher(text).results().forEach(found -> facts.add(program, "variable " + found.group()));
    }

    static void addTargets(Facts facts, String makefile) {
        TARGETS.matcher(makefile)
                .results()
                .flatMap(rule -> Set.of(rule.group(1).strip().split(" +")).stream())
                .forEach(target -> facts.add("make", "target " + target));
    }

    private static CommandSpec bench() throws ReflectiveOperationException {
        Class<?> bench = Class.forName("dev.longboat.bench.LbBench");
        if (Arrays.stream(bench.getDeclaredMethods())
                .anyMatch(method -> method.getName().equals("program"))) {
            return ((CommandLine) call(bench, null, "program")).getCommandSpec();
        }
        Constructor<?> constructor = open(bench.getDeclaredConstructor());
        return new CommandLine(constructor.newInstance()).getCommandSpec();
    }

    private static Object call(Class<?> type, @Nullable Object target, String method)
            throws ReflectiveOperationException {
        return open(type.getDeclaredMethod(method)).invoke(target);
    }

    private static <T extends AccessibleObject> T open(T member) {
        member.setAccessible(true);
        return member;
    }
}
