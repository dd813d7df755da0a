/// The shell: many commands over one connection, typed or read from a script.
///
/// A [Shell] takes typed commands from [TerminalLines], and leaves [PipedLines] to a [Script]. The
/// [ShellParser] splits lines into words.
@NullMarked
package dev.longboat.cli.shell;

import org.jspecify.annotations.NullMarked;
