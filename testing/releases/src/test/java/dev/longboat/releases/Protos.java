package dev.longboat.releases;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;

/// Lists the services, messages and enums of the `.proto` files. Immutable; holds no state.
final class Protos {
    private static final List<String> PACKAGES = List.of(
            "proto.v1", "proto.alias", "proto.keyvalue", "proto.kvs", "proto.project", "proto.peers", "etcdproto");

    private Protos() {}

    /// Returns the facts of the descriptors that protoc has put into the classes of a build.
    static Facts of(Build build) throws IOException, ReflectiveOperationException {
        Facts facts = new Facts();
        for (String name : PACKAGES) {
            for (String type : build.types("dev.longboat." + name)) {
                for (Method method : Class.forName(type, false, Protos.class.getClassLoader())
                        .getDeclaredMethods()) {
                    if (method.getName().equals("getDescriptor") && method.getReturnType() == FileDescriptor.class) {
                        add(facts, (FileDescriptor) method.invoke(null));
                    }
                }
            }
        }
        return facts;
    }

    static void add(Facts facts, FileDescriptor file) {
        facts.add(file.getName(), "java_package " + file.getOptions().getJavaPackage());
        file.getMessageTypes().forEach(message -> add(facts, message));
        file.getEnumTypes().forEach(values -> add(facts, values));
        for (ServiceDescriptor service : file.getServices()) {
            for (MethodDescriptor call : service.getMethods()) {
                facts.add(
                        service.getFullName(),
                        "rpc %s(%s%s) returns (%s%s)"
                                .formatted(
                                        call.getName(),
                                        call.isClientStreaming() ? "stream " : "",
                                        call.getInputType().getFullName(),
                                        call.isServerStreaming() ? "stream " : "",
                                        call.getOutputType().getFullName()));
            }
        }
    }

    private static void add(Facts facts, Descriptor message) {
        facts.add(message.getFullName(), "is a message");
        for (FieldDescriptor field : message.getFields()) {
            facts.add(
                    message.getFullName(),
                    label(field) + type(field) + " " + field.getName() + " = " + field.getNumber());
        }
        message.getNestedTypes().forEach(nested -> add(facts, nested));
        message.getEnumTypes().forEach(values -> add(facts, values));
    }

    private static void add(Facts facts, EnumDescriptor values) {
        values.getValues()
                .forEach(value -> facts.add(values.getFullName(), value.getName() + " = " + value.getNumber()));
    }

    private static String label(FieldDescriptor field) {
        if (field.getRealContainingOneof() != null) {
            return "oneof " + field.getRealContainingOneof().getName() + " ";
        }
        return field.isRepeated() ? "repeated " : field.getContainingOneof() != null ? "optional " : "";
    }

    private static String type(FieldDescriptor field) {
        return switch (field.getType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }
}
