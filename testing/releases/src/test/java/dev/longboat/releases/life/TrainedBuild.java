package dev.longboat.releases.life;

import dev.longboat.releases.Build;
import dev.longboat.rig.Scratch;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// This build with an archive of its loaded classes (AppCDS), because starts take most of the time
/// of a test with processes. It is made once in a process. Immutable.
public final class TrainedBuild {
    public static final Build BUILD = train(new Scratch().directory());

    private TrainedBuild() {}

    private static Build train(Path directory) {
        List<Path> jars = new ArrayList<>();
        for (Path entry : Build.present().classPath()) {
            if (Files.exists(entry)) {
                jars.add(Files.isDirectory(entry) ? pack(entry, directory.resolve(jars.size() + ".jar")) : entry);
            }
        }
        Path archive = directory.resolve("classes.jsa");
        Build training = new Build(jars, List.of("-XX:ArchiveClassesAtExit=" + archive));
        try (Deployment store = new Deployment(directory, training, new Random(0))) {
            Backups backups = new Backups(store);
            backups.schedule();
            store.start();
            store.client().put("key", "first");
            store.etcdApi().put("key", "second");
            List.of("history key", "timeline", "undo " + store.revision(), "getprefix k", "health")
                    .forEach(store::attempt);
            backups.take();
            store.stop();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Build(
                jars, List.of("-XX:SharedArchiveFile=" + archive, "-XX:+UseTransparentHugePages", "-Xlog:disable"));
    }

    /// Java archives no classes of a directory.
    private static Path pack(Path classes, Path jar) {
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)));
                Stream<Path> files = Files.walk(classes)) {
            zip.setLevel(0);
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                zip.putNextEntry(new ZipEntry(classes.relativize(file).toString()));
                Files.copy(file, zip);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return jar;
    }
}
