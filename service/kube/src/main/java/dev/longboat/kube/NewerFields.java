package dev.longboat.kube;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import java.util.List;
import java.util.Locale;

/// Adds the messages and fields of `newer.txt` to the schemas, because Kubernetes' Java artifact
/// appears months after a release. Confined to one thread.
record NewerFields(FileDescriptorSet.Builder files) {
    static FileDescriptorSet addedTo(FileDescriptorSet schemas) {
        NewerFields newer = new NewerFields(schemas.toBuilder());
        Resources.table("newer.txt").forEach(newer::add);
        return newer.files.build();
    }

    private void add(List<String> line) {
        FileDescriptorProto.Builder file = fileOf(line.getFirst());
        String name = simpleName(line.getFirst());
        DescriptorProto.Builder message = file.getMessageTypeBuilderList().stream()
                .filter(known -> known.getName().equals(name))
                .findFirst()
                .orElseGet(() -> file.addMessageTypeBuilder().setName(name));
        for (String word : line.subList(1, line.size())) {
            String[] parts = word.split(":", -1);
            int number = Integer.parseInt(parts[0]);
            if (message.getFieldList().stream()
                    .anyMatch(known ->
                            known.getNumber() == number || known.getName().equals(parts[1]))) {
                continue;
            }
            String type = parts[2].replace("[]", "").replace("{}", "");
            if (word.endsWith("{}")) {
                DescriptorProto.Builder entry = message.addNestedTypeBuilder().setName("Entry" + number);
                entry.addField(field(file, 1, "key", "string"))
                        .addField(field(file, 2, "value", type))
                        .getOptionsBuilder()
                        .setMapEntry(true);
                type = entry.getName();
            }
            message.addField(field(file, number, parts[1], type)
                    .setLabel(type.equals(parts[2]) ? Label.LABEL_OPTIONAL : Label.LABEL_REPEATED));
        }
    }

    private FieldDescriptorProto.Builder field(FileDescriptorProto.Builder file, int number, String name, String type) {
        FieldDescriptorProto.Builder field = FieldDescriptorProto.newBuilder()
                .setNumber(number)
                .setName(name)
                .setType(FieldDescriptorProto.Type.TYPE_MESSAGE);
        if (type.contains(".")) {
            FileDescriptorProto.Builder home = fileOf(type);
            if (!file.getDependencyList().contains(home.getName())) {
                file.addDependency(home.getName());
            }
            return field.setTypeName("." + home.getPackage() + "." + simpleName(type));
        }
        return Character.isUpperCase(type.charAt(0))
                ? field.setTypeName(type)
                : field.setType(FieldDescriptorProto.Type.valueOf("TYPE_" + type.toUpperCase(Locale.ROOT)));
    }

    private FileDescriptorProto.Builder fileOf(String message) {
        String end = "." + message.substring(0, message.lastIndexOf('.'));
        return files.getFileBuilderList().stream()
                .filter(file -> file.getPackage().endsWith(end))
                .findFirst()
                .orElseGet(() -> files.addFileBuilder().setName("newer" + end).setPackage("k8s.io.api" + end));
    }

    private static String simpleName(String message) {
        return message.substring(message.lastIndexOf('.') + 1);
    }
}
