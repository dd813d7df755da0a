package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/// Checks the order of the engine's layers, what they may import of its API, and that no other
/// module imports them. Each of these rules is seen to find a violation (H5).
final class LayersTest {
    private static final String API = "dev.longboat.engine";
    private static final String INTERNAL = API + ".internal.";

    /// The layers, lowest first. Each may import those before it.
    private static final List<String> LAYERS = List.of(
            "base",
            "index",
            "lsm",
            "space",
            "read",
            "txn",
            "commit",
            "compaction",
            "check",
            "repair",
            "salvage",
            "wire");

    /// The types of the API that layers may import. They are values, and hold no part of a store.
    private static final Set<String> VALUES =
            Set.of("Caller", "Cancellation", "Features", "Held", "SalvageLoss", "Slip", "StoreOptions");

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
                .containsExactlyInAnyOrderElementsOf(
                        LAYERS.stream().map(INTERNAL::concat).toList());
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
        assertThat(usesOfTheApi(Set.of())).anyMatch(use -> use.contains(API + ".Caller"));
    }

    @Test
    void otherModules_importNoLayer() {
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

    /// Returns the references from the classes of all layers that a rule refuses.
    private static List<String> usesByLayers(BiPredicate<JavaClass, JavaClass> isRefused) {
        return ENGINE.stream()
                .filter(type -> !layer(type).isEmpty())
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

    /// Returns a file's text without the one layer that the engine exports, if its module gets it.
    private static String withoutExports(Source source) {
        return Set.of("raft", "s3").contains(source.module())
                ? source.text().replace(INTERNAL + "repair.", "")
                : source.text();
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
