package dev.longboat.testkit;

import com.google.errorprone.annotations.Immutable;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;

/// A mistake that is made in the compiled code of a class, so that the source needs no place for
/// it. Immutable.
///
/// @param type the name of the class below `dev.longboat`: `manifest.Manifest`
/// @param method the method in which the mistake is made
/// @param call the call in this method that it concerns: `Manifest.sync`
/// @param kind what happens to the call
@Immutable
public record Mutation(String type, String method, String call, Kind kind) {
    /// What happens to a call.
    public enum Kind {
        /// The call is not made. If it has a result, that is zero or null.
        DROPPED,

        /// A static method of the wrong parts with the same name is called instead. It gets the
        /// object and the arguments.
        REPLACED,

        /// The call is made, but the branch that depends on its result is always taken.
        NOT_LOOKED_AT
    }

    /// Returns the mistake of leaving a call out.
    public static Mutation dropped(String type, String method, String call) {
        return new Mutation(type, method, call, Kind.DROPPED);
    }

    /// Returns the mistake of calling a wrong method.
    public static Mutation replaced(String type, String method, String call) {
        return new Mutation(type, method, call, Kind.REPLACED);
    }

    /// Returns the mistake of ignoring what a call answers.
    public static Mutation notLookedAt(String type, String method, String call) {
        return new Mutation(type, method, call, Kind.NOT_LOOKED_AT);
    }

    String className() {
        return "dev.longboat." + type;
    }

    /// Returns the class with the mistake in it.
    ///
    /// @throws IllegalStateException when there is no such call, so that the mutation is out of
    ///     date
    byte[] apply(byte[] classFile, ClassDesc parts) {
        Rewriting rewriting = new Rewriting(parts);
        // The names of local variables would be wrong for code that the mistake makes unreachable.
        ClassFile context = ClassFile.of(ClassFile.DebugElementsOption.DROP_DEBUG);
        byte[] mutant = context.transformClass(
                context.parse(classFile),
                ClassTransform.transformingMethodBodies(
                        each -> each.methodName().equalsString(method), CodeTransform.ofStateful(() -> rewriting)));
        if (rewriting.places == 0) {
            throw new IllegalStateException("there is no such call any more; say where it went: " + this);
        }
        return mutant;
    }

    /// Rewrites the calls in one method. Confined to the test's thread.
    private final class Rewriting implements CodeTransform {
        private final ClassDesc parts;
        private int places;
        private boolean branchIsNext;

        Rewriting(ClassDesc parts) {
            this.parts = parts;
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            switch (element) {
                case InvokeInstruction invoke when isMeant(invoke) -> rewrite(code, invoke);
                case BranchInstruction branch
                when branchIsNext && branch.opcode() != Opcode.GOTO -> {
                    branchIsNext = false;
                    places++;
                    if (branch.opcode().name().startsWith("IF_")) {
                        code.pop2();
                    } else {
                        code.pop();
                    }
                    code.goto_(branch.target());
                }
                default -> code.with(element);
            }
        }

        private boolean isMeant(InvokeInstruction invoke) {
            String owner = invoke.owner().asInternalName();
            String name = owner.substring(owner.lastIndexOf('/') + 1) + "."
                    + invoke.name().stringValue();
            return name.equals(call);
        }

        private void rewrite(CodeBuilder code, InvokeInstruction invoke) {
            MethodTypeDesc type = invoke.opcode() == Opcode.INVOKESTATIC
                    ? invoke.typeSymbol()
                    : invoke.typeSymbol().insertParameterTypes(0, invoke.owner().asSymbol());
            switch (kind) {
                case DROPPED -> {
                    places++;
                    type.parameterList().reversed().forEach(each -> drop(code, each));
                    putNothing(code, type.returnType());
                }
                case REPLACED -> {
                    places++;
                    code.invokestatic(parts, invoke.name().stringValue(), type);
                }
                case NOT_LOOKED_AT -> {
                    code.with(invoke);
                    branchIsNext = true;
                }
            }
        }

        private static void drop(CodeBuilder code, ClassDesc type) {
            if (TypeKind.from(type).slotSize() == 2) {
                code.pop2();
            } else {
                code.pop();
            }
        }

        private static void putNothing(CodeBuilder code, ClassDesc type) {
            switch (TypeKind.from(type)) {
                case VOID -> {}
                case LONG -> code.lconst_0();
                case DOUBLE -> code.dconst_0();
                case FLOAT -> code.fconst_0();
                case REFERENCE -> code.aconst_null();
                case BOOLEAN, BYTE, CHAR, SHORT, INT -> code.iconst_0();
            }
        }
    }
}
