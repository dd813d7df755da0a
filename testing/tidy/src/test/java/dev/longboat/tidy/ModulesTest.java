package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks the order of the modules and the limits of each in compiled classes (H1, H2, H3, H6), and
/// that each of these rules finds a violation (H5).
@Tag("ci")
final class ModulesTest {
    private static final Repository REPOSITORY = Repository.here();
    private static final Imports IMPORTS = new Imports(REPOSITORY.modules());
    private static final JavaClasses MAIN = Imports.compiled(REPOSITORY, "classes");
    private static final JavaClasses TESTS = Imports.compiled(REPOSITORY, "test-classes");

    /// The modules that may use files, clocks and threads directly. `testkit` is one of them
    /// because it reads golden files, and because its simulated machine replaces the real one.
    /// `text`, `certs` and `s3` are because they read files of the operator, which are no part of a
    /// store, and `transport` and `etcdproto` because they work on real sockets, in real time.
    private static final Set<String> FREE = Set.of(
            "disk",
            "testkit",
            "junit",
            "text",
            "certs",
            "s3",
            "transport",
            "etcdproto",
            "server",
            "cli",
            "rig",
            "bench",
            "examples",
            "dist");

    /// What the main code of each folder may import.
    private static final Map<String, Set<String>> FOLDERS = Map.of(
            "store", Set.of(),
            "service", Set.of("store"),
            "replication", Set.of("service", "store"),
            "server", Set.of("replication", "service", "store"),
            "clients", Set.of("service", "store"),
            "testing", Set.of("clients", "service", "store"));

    /// The classes that let their holder do everything to every key.
    private static final Set<String> WHOLE_STORE = Set.of(
            "dev.longboat.engine.Store",
            "dev.longboat.engine.Snapshot",
            "dev.longboat.engine.Sequence",
            "dev.longboat.engine.internal.core.StoreCore");

    @Test
    void everyModuleWithSources_isCompiledAndSeen() {
        Set<String> seen = MAIN.stream().map(Imports::module).collect(Collectors.toCollection(TreeSet::new));
        Set<String> written = REPOSITORY.javaFiles().stream()
                .filter(source -> !source.isTest() && !source.isPackageDoc() && !source.isModuleInfo())
                .map(Source::module)
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(seen).containsAll(written).isNotEmpty();
        assertThat(TESTS).isNotEmpty();
    }

    @Test
    void modules_importOnlyUpwards() {
        assertThat(IMPORTS.outOfOrder(MAIN, false)).isEmpty();
    }

    @Test
    void folders_importOnlyThoseBelowThem() {
        assertThat(Imports.acrossFolders(MAIN, REPOSITORY, FOLDERS)).isEmpty();
    }

    @Test
    void class_belongsToTheModuleThatCompiledIt() {
        assertThat(Imports.module(MAIN.get("dev.longboat.concurrent.TypedStore")))
                .isEqualTo("optimistic");
        assertThat(Imports.module(MAIN.get("dev.longboat.grpc.method.UnaryMethod")))
                .isEqualTo("grpc");
    }

    @Test
    void folderRule_thatAllowsNothing_seesTheStore() {
        assertThat(Imports.acrossFolders(MAIN, REPOSITORY, Map.of("service", Set.of())))
                .anyMatch(use -> use.contains("dev.longboat.engine.Store"));
    }

    /// Otherwise the jars could not stand on one module path.
    @Test
    void everyPackage_belongsToOneModule() {
        Map<String, Set<String>> modules = MAIN.stream()
                .collect(Collectors.groupingBy(
                        JavaClass::getPackageName, Collectors.mapping(Imports::module, Collectors.toSet())));
        assertThat(modules).allSatisfy((_, owners) -> assertThat(owners).hasSize(1));
    }

    @Test
    void tests_importOnlyUpwardsAndTheTestkit() {
        assertThat(IMPORTS.outOfOrder(TESTS, true)).isEmpty();
    }

    @Test
    void engineModules_needOnlyTheJdk() {
        assertThat(IMPORTS.beyondTheJdk(MAIN, Repository.ENGINE_MODULES)).isEmpty();
    }

    @Test
    void engineModules_declareNoDependencyThatRuns() {
        Pattern dependency =
                Pattern.compile("<artifactId>([\\w.-]+)</artifactId>(<scope>(\\w+)</scope>)?</dependency>");
        List<String> declared = new ArrayList<>();
        for (String module : Repository.ENGINE_MODULES) {
            dependency
                    .matcher(Repository.read(REPOSITORY
                            .root()
                            .resolve(REPOSITORY.directory(module))
                            .resolve("pom.xml")))
                    .results()
                    .filter(found -> !found.group(1).startsWith("longboat-") && !"test".equals(found.group(3)))
                    .forEach(found -> declared.add(module + ": " + found.group(1)));
        }
        assertThat(declared).isEmpty();
    }

    @Test
    void engineModules_areJavaModules() {
        assertThat(REPOSITORY.javaFiles().stream()
                        .filter(source -> !source.isTest() && Repository.ENGINE_MODULES.contains(source.module()))
                        .map(source -> REPOSITORY.directory(source.module()) + "/src/main/java/module-info.java")
                        .filter(module -> !Files.isRegularFile(REPOSITORY.root().resolve(module))))
                .isEmpty();
    }

    @Test
    void apis_reachTheStoreOnlyThroughAccess() {
        assertThat(Imports.uses(MAIN, Set.of("calls", "grpc", "classic", "web"), WHOLE_STORE))
                .isEmpty();
    }

    @Test
    void ruleForApis_appliedToTheServer_seesTheStore() {
        assertThat(Imports.uses(MAIN, Set.of("server"), WHOLE_STORE)).isNotEmpty();
    }

    @Test
    void outsideWorld_isReachedOnlyThroughDisk() {
        assertThat(OutsideWorld.uses(MAIN, FREE)).isEmpty();
    }

    @Test
    void orderRule_readBackwards_seesEveryImport() {
        Imports backwards = new Imports(REPOSITORY.modules().reversed());
        assertThat(backwards.outOfOrder(MAIN, true)).isNotEmpty();
    }

    @Test
    void jdkRule_appliedToThisModule_seesItsLibraries() {
        assertThat(IMPORTS.beyondTheJdk(TESTS, Set.of("tidy")))
                .anyMatch(use -> use.contains("com.tngtech.archunit"))
                .anyMatch(use -> use.contains("org.junit.jupiter"));
    }

    @Test
    void outsideWorldRule_seesFilesClocksThreadsAndChance() {
        JavaClasses samples = new ClassFileImporter().importClasses(Reaching.class);
        assertThat(OutsideWorld.uses(samples, Set.of()))
                .anyMatch(use -> use.contains("java.nio.file.Files"))
                .anyMatch(use -> use.contains("System.nanoTime"))
                .anyMatch(use -> use.contains("Instant.now"))
                .anyMatch(use -> use.contains("Thread.<init>"))
                .anyMatch(use -> use.contains("UUID.randomUUID"))
                .anyMatch(use -> use.contains("Random.<init>"));
        assertThat(OutsideWorld.uses(samples, Set.of("tidy"))).isEmpty();
    }

    /// Breaks H2 in every way that the rule knows.
    private static final class Reaching {
        @SuppressWarnings("unused")
        private static Object reach() {
            Thread thread = new Thread(() -> {});
            boolean exists = Files.exists(REPOSITORY.root());
            return List.of(thread, exists, System.nanoTime(), Instant.now(), UUID.randomUUID(), new Random());
        }
    }
}
