package dev.longboat.tidy;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks references between compiled classes against the order of the modules. Immutable.
record Imports(List<String> order) {
    private static final String OURS = "dev.longboat.";

    private static final Pattern COMPILED = Pattern.compile("file:.*/(\\w+)/target/(test-)?classes/.*");

    /// The modules that only tests may import, whatever their position in the order.
    private static final Set<String> FOR_TESTS = Set.of("testkit", "races");

    /// What [#module] has found, since each rule asks for it at every reference.
    private static final Map<JavaClass, String> MODULES = new ConcurrentHashMap<>();

    Imports {
        order = List.copyOf(order);
    }

    /// Reads the compiled classes of all modules.
    ///
    /// @param kind `classes` or `test-classes`
    static JavaClasses compiled(Repository repository, String kind) {
        return new ClassFileImporter().importPaths(repository.compiled(kind));
    }

    /// Returns the module in which a class was compiled, or an empty string if the class is not
    /// ours. Of a class that was not read from a module's directory, the package decides.
    static String module(JavaClass type) {
        return MODULES.computeIfAbsent(type, Imports::findModule);
    }

    private static String findModule(JavaClass type) {
        JavaClass element = type.getBaseComponentType();
        String name = element.getPackageName();
        if (!name.startsWith(OURS)) {
            return "";
        }
        Matcher compiled = COMPILED.matcher(
                element.getSource().map(source -> source.getUri().toString()).orElse(""));
        if (compiled.matches()) {
            return Repository.module(compiled.group(1));
        }
        if (name.equals(OURS + "concurrent")) {
            return "optimistic";
        }
        if (name.equals(OURS + "schedule")) {
            return "s3";
        }
        String rest = name.substring(OURS.length());
        int dot = rest.indexOf('.');
        return dot < 0 ? rest : rest.substring(0, dot);
    }

    /// Returns every reference to a module further down, and every reference to a module for tests
    /// unless the classes are tests.
    List<String> outOfOrder(JavaClasses classes, boolean tests) {
        return dependencies(classes)
                .filter(dependency -> {
                    String from = module(dependency.getOriginClass());
                    String to = module(dependency.getTargetClass());
                    boolean below = order.indexOf(to) > order.indexOf(from);
                    boolean refused = FOR_TESTS.contains(to) ? !tests : below;
                    return !to.isEmpty() && !from.equals(to) && refused;
                })
                .map(Dependency::getDescription)
                .sorted()
                .toList();
    }

    /// Returns every reference to another folder of the root that is not allowed.
    ///
    /// @param allowed for a folder, the others that it may import; one that is missing may import
    ///     all
    static List<String> acrossFolders(JavaClasses classes, Repository repository, Map<String, Set<String>> allowed) {
        return dependencies(classes)
                .filter(dependency -> !module(dependency.getTargetClass()).isEmpty())
                .filter(dependency -> !module(dependency.getOriginClass()).isEmpty())
                .filter(dependency -> {
                    String from = repository.folder(module(dependency.getOriginClass()));
                    String to = repository.folder(module(dependency.getTargetClass()));
                    return !from.equals(to)
                            && !allowed.getOrDefault(from, Set.of(to)).contains(to);
                })
                .map(Dependency::getDescription)
                .sorted()
                .toList();
    }

    /// Returns every reference from these modules to a class that belongs neither to us nor to the
    /// JDK.
    List<String> beyondTheJdk(JavaClasses classes, Set<String> modules) {
        return dependencies(classes)
                .filter(dependency -> modules.contains(module(dependency.getOriginClass())))
                .filter(dependency -> !harmless(dependency.getTargetClass().getBaseComponentType()))
                .map(Dependency::getDescription)
                .sorted()
                .toList();
    }

    /// Returns every reference from these modules to a class of one of these names.
    static List<String> uses(JavaClasses classes, Set<String> modules, Set<String> names) {
        return dependencies(classes)
                .filter(dependency -> modules.contains(module(dependency.getOriginClass())))
                .filter(dependency -> names.contains(dependency.getTargetClass().getName()))
                .map(Dependency::getDescription)
                .sorted()
                .toList();
    }

    private static boolean harmless(JavaClass type) {
        String name = type.getName();
        return type.isPrimitive()
                || (name.startsWith("java.") && !name.startsWith("java.util.logging."))
                || name.startsWith(OURS)
                || name.startsWith("org.jspecify.annotations.")
                || name.startsWith("com.google.errorprone.annotations.");
    }

    private static Stream<Dependency> dependencies(JavaClasses classes) {
        return classes.stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream());
    }
}
