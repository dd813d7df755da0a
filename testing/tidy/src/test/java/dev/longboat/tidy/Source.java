package dev.longboat.tidy;

import com.google.errorprone.annotations.Immutable;
import java.util.List;

/// A text file of the repository, with its path from the root. The path has forward slashes.
/// Immutable.
@Immutable
record Source(String path, String text) {
    /// Returns the name of the module to whose sources the file belongs; empty for other files.
    String module() {
        int sources = path.indexOf("/src/");
        return sources < 0 ? "" : Repository.module(path.substring(0, sources));
    }

    String fileName() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /// Returns the name of the class after which a Java file is named.
    String className() {
        return fileName().replace(".java", "");
    }

    /// Whether it is Java of a module. The examples for Spring Boot are projects of their own.
    boolean isJava() {
        return path.endsWith(".java")
                && !path.startsWith("examples/spring-boot")
                && (path.contains("/src/main/") || path.contains("/src/test/"));
    }

    boolean isTest() {
        return path.contains("/src/test/");
    }

    boolean isPackageDoc() {
        return fileName().equals("package-info.java");
    }

    /// Whether it belongs to the API of a module whose own package is internal. That API has a name
    /// that means something to users.
    boolean isApiPackage() {
        return path.matches("store/optimistic/src/\\w+/java/dev/longboat/concurrent/[^/]+")
                || path.matches("service/s3/src/\\w+/java/dev/longboat/schedule/[^/]+");
    }

    boolean isModuleInfo() {
        return fileName().equals("module-info.java");
    }

    List<String> lines() {
        return text.lines().toList();
    }

    /// Returns `path:line`, which editors and terminals turn into a link.
    String at(int lineIndex) {
        return path + ":" + (lineIndex + 1);
    }
}
