package dev.longboat.kube;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.kubernetes.client.proto.Meta;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Writes the descriptors of Kubernetes' Java artifact to a file. The build runs it, so that the
/// product needs none of that artifact's classes. Confined to the main thread.
final class SchemaExport {
    private SchemaExport() {}

    public static void main(String[] args) throws Exception {
        FileDescriptorSet.Builder files = FileDescriptorSet.newBuilder();
        for (String name : outerClasses()) {
            Object file = Class.forName(name).getMethod("getDescriptor").invoke(null);
            files.addFile(((FileDescriptor) file).toProto());
        }
        Path target = Path.of(args[0]);
        Files.createDirectories(target.getParent());
        Files.write(target, files.build().toByteArray());
    }

    private static List<String> outerClasses() throws Exception {
        Path jar = Path.of(
                Meta.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (ZipFile entries = new ZipFile(jar.toFile())) {
            return entries.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.matches("io/kubernetes/client/proto/\\w+\\.class"))
                    .map(name -> name.replace(".class", "").replace('/', '.'))
                    .sorted()
                    .toList();
        }
    }
}
