package dev.longboat.cli.classic;

import dev.longboat.cli.output.StandardOutput;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ProcessEnvironment;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The interactive client of the text interface. It sends each line that it reads as a command and
/// prints the answer. It ends at `exit`, `quit` or the end of the input. Confined to the main
/// thread.
record TextClient(ProcessEnvironment here, StandardOutput stdout) {
    private static final int PORT_DEFAULT = 65_432;
    private static final String PROMPT = "> ";

    ExitCode run(List<String> arguments) throws IOException {
        List<String> faults = new ArrayList<>();
        if (arguments.size() > 2) {
            faults.add("usage: [HOST [PORT]]");
        }
        String host = arguments.isEmpty() ? "localhost" : arguments.getFirst();
        int port = arguments.size() < 2 ? PORT_DEFAULT : ClassicArguments.port(arguments.get(1), faults);
        if (!faults.isEmpty()) {
            faults.forEach(here.err()::println);
            return ExitCode.USAGE;
        }
        try (Socket socket = new Socket(host, port)) {
            return converse(socket);
        } catch (java.net.ConnectException | java.net.UnknownHostException e) {
            here.err().println("no connection to " + host + ":" + port + ": " + e.getMessage());
            return ExitCode.UNAVAILABLE;
        }
    }

    private ExitCode converse(Socket socket) throws IOException {
        // This charset changes no byte, so that the server can refuse those that are not UTF-8.
        BufferedReader commands = new BufferedReader(new InputStreamReader(here.in(), StandardCharsets.ISO_8859_1));
        BufferedReader answers =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        OutputStream out = socket.getOutputStream();
        while (true) {
            if (here.outIsTerminal()) {
                stdout.text(PROMPT);
                stdout.flush();
            }
            String command = commands.readLine();
            if (command == null
                    || command.strip().equalsIgnoreCase("exit")
                    || command.strip().equalsIgnoreCase("quit")) {
                return ExitCode.OK;
            }
            if (command.isBlank()) {
                continue;
            }
            out.write((command + "\n").getBytes(StandardCharsets.ISO_8859_1));
            String answer = answers.readLine();
            if (answer == null) {
                here.err().println("the server has closed the connection");
                return ExitCode.UNAVAILABLE;
            }
            stdout.line(answer);
            stdout.flush();
        }
    }
}
