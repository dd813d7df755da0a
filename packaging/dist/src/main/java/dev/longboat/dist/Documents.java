package dev.longboat.dist;

import dev.longboat.cli.LbClient;
import dev.longboat.cli.Verbs;
import dev.longboat.cli.help.FishCompletion;
import dev.longboat.cli.language.Words;
import dev.longboat.server.LbServer;
import dev.longboat.server.ServerHelp;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine.Model.CommandSpec;

/// The program that writes the documents of a package. Confined to the main thread.
public final class Documents {
    /// Where the build lists the jars that it has gathered, by their paths in the repository.
    private static final String CLASS_PATH = "packaging/dist/target/class-path.txt";

    private Documents() {}

    /// Takes the root of a built checkout, the directory of the package, and the version.
    public static void main(String[] arguments) throws IOException {
        Path checkout = Path.of(arguments[0]);
        Path target = Path.of(arguments[1]);
        Manual.ofPackage(checkout).copyTo(target);
        writeCommandPages(target.resolve("share"), arguments[2]);
        List<Path> jars = Stream.of(
                        Files.readString(checkout.resolve(CLASS_PATH)).strip().split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
        write(target, "THIRD-PARTY-NOTICES.txt", Notices.of(jars));
    }

    /// Writes man pages and completions, in the layout of `/usr/share`.
    static void writeCommandPages(Path share, String version) throws IOException {
        CommandSpec server = LbServer.grammar();
        CommandSpec client = LbClient.grammar(Words.ENGLISH);
        Path man = share.resolve("man/man1");
        write(man, "lbserver.1", ManPage.of(server, version, ServerHelp.settings(server), List.of()));
        write(man, "lbclient.1", ManPage.of(client, version, List.of(), Verbs.GROUPS));
        for (CommandSpec program : List.of(server, client)) {
            String name = program.name();
            String bash = AutoComplete.bash(name, program.commandLine()).replaceFirst("^#!.*\n", "");
            write(share.resolve("bash-completion/completions"), name, bash);
            write(share.resolve("fish/vendor_completions.d"), name + ".fish", FishCompletion.of(program));
        }
    }

    private static void write(Path directory, String name, String text) throws IOException {
        Files.writeString(Files.createDirectories(directory).resolve(name), text);
    }
}
