package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.concurrent.TypedStore;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.InterfaceMethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.invoke.MethodType;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The topics of [TypedStoreContract] call every method of [TypedStore] (X3). This reads their
/// class files, so it does not depend on which tests have run.
final class ContractCoverageTest {
    @Test
    void everyMethod_isCalledByTheContract() throws IOException {
        assertThat(uncalledBy(TypedStoreContract.class)).isEmpty();
    }

    @Test
    void methodWithoutATest_isSeen() throws IOException {
        assertThat(uncalledBy(ReadWriteContract.class))
                .contains("undo(J)Ldev/longboat/api/Undone;", "increment(Ljava/lang/String;J)J")
                .doesNotContain("increment(Ljava/lang/String;)J");
    }

    private static Set<String> uncalledBy(Class<?> contract) throws IOException {
        Set<String> methods = Stream.of(TypedStore.class.getMethods())
                .map(method -> method.getName()
                        + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                                .descriptorString())
                .collect(Collectors.toCollection(TreeSet::new));
        for (Class<?> topic = contract; topic != Object.class; topic = topic.getSuperclass()) {
            try (InputStream file = topic.getResourceAsStream(topic.getSimpleName() + ".class")) {
                for (PoolEntry entry : ClassFile.of().parse(file.readAllBytes()).constantPool()) {
                    if (entry instanceof InterfaceMethodRefEntry call
                            && call.owner().asSymbol().descriptorString().equals(TypedStore.class.descriptorString())) {
                        methods.remove(call.name().stringValue() + call.type().stringValue());
                    }
                }
            }
        }
        return methods;
    }
}
