package dev.longboat.tidy;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the modules that are divided by topic: their packages are small, and have no cycle among
/// them.
@Tag("ci")
final class TopicsTest {
    /// The most top-level types in one package.
    private static final long TYPES_MAX = 25;

    @ParameterizedTest
    @ValueSource(strings = {"bench", "cli", "server"})
    void packages_haveNoCycle(String module) {
        requireNoCycle(compiled(module), JavaClass::getPackageName);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bench", "cli", "server"})
    void packages_areSmall(String module) {
        Map<String, Long> types = compiled(module).stream()
                .filter(JavaClass::isTopLevelClass)
                .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting()));

        assertThat(types)
                .isNotEmpty()
                .allSatisfy((name, count) -> assertThat(count).as(name).isLessThanOrEqualTo(TYPES_MAX));
    }

    @Test
    void verbAmongTheOutputFormats_isSeenAsACycle() {
        Function<JavaClass, String> misplaced =
                type -> type.getSimpleName().equals("GetVerb") ? "dev.longboat.cli.output" : type.getPackageName();

        assertThatThrownBy(() -> requireNoCycle(compiled("cli"), misplaced)).hasMessageContaining("Cycle detected");
    }

    private static JavaClasses compiled(String module) {
        Repository repository = Repository.here();
        return new ClassFileImporter()
                .importPath(
                        repository.root().resolve(repository.directory(module)).resolve("target/classes"));
    }

    /// Puts each class into the slice of its topic. A pattern of packages would leave out the
    /// module's own package, which no topic may import.
    private static void requireNoCycle(JavaClasses classes, Function<JavaClass, String> topic) {
        SliceAssignment assignment = new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return classes.contain(type.getName())
                        ? SliceIdentifier.of(topic.apply(type))
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "topics";
            }
        };
        slices().assignedFrom(assignment).should().beFreeOfCycles().check(classes);
    }
}
