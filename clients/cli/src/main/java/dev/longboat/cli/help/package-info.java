/// Help: the help pages, and explanations of a wrong command line.
///
/// A [HelpPage] prints the texts that [HelpTexts] translates, and lists the verbs by [VerbGroup].
/// [SyntaxErrors] explains why the parser refused a command line, with [Suggestions].
@NullMarked
package dev.longboat.cli.help;

import org.jspecify.annotations.NullMarked;
