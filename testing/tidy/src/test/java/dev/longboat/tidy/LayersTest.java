package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks the order of the engine's layers, what they may import of its API, and which of them
/// other modules import. Each of these rules is seen to find a violation (H5).
final class LayersTest {
    private static final String API = "dev.longboat.engine";
    private static final String INTERNAL = API + ".internal.";

    /// The layers, lowest first. Each may import those before it.
    private static final List<String> LAYERS = List.of(
            "shared",
            "base",
            "index",
            "lsm",
            "space",
            "read",
            "txn",
            "commit",
            "lease",
            "revert",
            "compaction",
            "check",
            "repair",
            "salvage",
            "wire",
            "inspect",
            "core");

    /// The packages that stand on the API. They may import it, and neither it nor a layer may
    /// import them.
    private static final List<String> ABOVE = List.of("node", "site");

    /// The packages that every module may import.
    private static final List<String> EXPORTED = List.of("shared", "inspect", "core", "node", "site");

    /// The types of the API that layers may import. They are values, and hold no part of a store.
    private static final Set<String> VALUES = Set.of("SalvageLoss", "StoreOptions");

    private static final Repository REPOSITORY = Repository.here();
    private static final JavaClasses ENGINE = new ClassFileImporter()
            .importPath(
                    REPOSITORY.root().resolve(REPOSITORY.directory("engine")).resolve("target/classes"));

    @Test
    void everyPackageOfTheEngine_isTheApiOrALayer() {
        assertThat(ENGINE.stream()
                        .map(JavaClass::getPackageName)
                        .filter(name -> !name.equals(API))
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(Stream.concat(LAYERS.stream(), ABOVE.stream())
                        .map(INTERNAL::concat)
                        .toList());
    }

    @Test
    void layers_importOnlyThoseBelowThem() {
        assertThat(outOfOrder(LAYERS)).isEmpty();
    }

    @Test
    void orderRule_readBackwards_seesTheImports() {
        assertThat(outOfOrder(LAYERS.reversed()))
                .anyMatch(use -> use.contains("commit.Committer") && use.contains("lsm.EntryLog"));
    }

    @Test
    void layers_importOnlyValuesOfTheApi() {
        assertThat(usesOfTheApi(VALUES)).isEmpty();
    }

    @Test
    void apiRule_thatAllowsNothing_seesTheValues() {
        assertThat(usesOfTheApi(Set.of())).anyMatch(use -> use.contains(API + ".StoreOptions"));
    }

    @Test
    void packagesAboveTheApi_areImportedByNoOther() {
        assertThat(usesFromOutside(ABOVE)).isEmpty();
    }

    @Test
    void ruleForPackagesAbove_appliedToTheCore_seesTheStore() {
        assertThat(usesFromOutside(List.of("core"))).anyMatch(use -> use.contains(API + ".Store."));
    }

    @Test
    void otherModules_importOnlyExportedLayers() {
        assertThat(importsOfLayers(Set.of("engine", "races"))).isEmpty();
    }

    @Test
    void importRule_thatAllowsNoModule_seesTheEngine() {
        assertThat(importsOfLayers(Set.of())).anyMatch(path -> path.endsWith("engine/Store.java"));
    }

    private static List<String> outOfOrder(List<String> order) {
        return usesByLayers((from, to) -> order.indexOf(layer(to)) > order.indexOf(layer(from)));
    }

    private static List<String> usesOfTheApi(Set<String> allowed) {
        return usesByLayers((_, to) -> to.getPackageName().equals(API) && !allowed.contains(outermostName(to)));
    }

    private static List<String> usesFromOutside(List<String> packages) {
        return uses((from, to) -> packages.contains(layer(to)) && !layer(from).equals(layer(to)));
    }

    private static List<String> usesByLayers(BiPredicate<JavaClass, JavaClass> isRefused) {
        return uses((from, to) -> LAYERS.contains(layer(from)) && isRefused.test(from, to));
    }

    /// Returns the references from the classes of the engine that a rule refuses.
    private static List<String> uses(BiPredicate<JavaClass, JavaClass> isRefused) {
        return ENGINE.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> isRefused.test(
                        use.getOriginClass(), use.getTargetClass().getBaseComponentType()))
                .map(Dependency::getDescription)
                .sorted()
                .toList();
    }

    private static List<String> importsOfLayers(Set<String> allowedModules) {
        return REPOSITORY.javaFiles().stream()
                .filter(source -> withoutExports(source).contains("\nimport " + INTERNAL))
                .filter(source -> !allowedModules.contains(source.module()))
                .map(Source::path)
                .toList();
    }

    /// Returns a file's text without the packages that the engine exports to its module.
    private static String withoutExports(Source source) {
        String text = source.text().replaceAll(INTERNAL + "(" + String.join("|", EXPORTED) + ")\\.", "");
        return Set.of("raft", "s3").contains(source.module()) ? text.replace(INTERNAL + "repair.", "") : text;
    }

    /// Returns the layer of a class, or an empty string if it is in none.
    private static String layer(JavaClass type) {
        String name = type.getPackageName();
        return name.startsWith(INTERNAL) ? name.substring(INTERNAL.length()) : "";
    }

    private static String outermostName(JavaClass type) {
        return type.getName().substring(API.length() + 1).replaceFirst("\\$.*", "");
    }
}
