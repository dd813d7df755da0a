package dev.longboat.formats;

/// Why a file is refused. Each has an English sentence with the placeholders of `String.format`,
/// which a program may translate. Immutable.
public enum Problem {
    FORMAT_UNKNOWN("neither the name nor the content tells the format; name it with --format"),
    WORKBOOK("a workbook cannot be read; save the sheet as CSV"),
    ETCD_SNAPSHOT("this is a snapshot of etcd; restore it with etcdutl, start an etcd on it, and import etcd://HOST"),
    ENCODING("this line is not UTF-8; save the file as UTF-8"),
    SYNTAX("this is not %s: %s"),
    KEY_EMPTY("the key is empty"),
    KEY_TOO_LONG("the key is longer than %d bytes"),
    KEY_TWICE("the key '%s' is in line %d too"),
    VALUE_TOO_LONG("the value is longer than %d MiB, or its quote is never closed"),
    TOO_DEEP("names are nested more than %d deep"),
    SURROGATE("an escape stands for half a character"),
    BASE64("a key or a value is not valid base64"),
    ASSIGNMENT("expected NAME=VALUE"),
    QUOTE("a quote is not closed, or text follows the closing quote"),
    NO_NAMES("expected names with values, but found only a value"),
    SEVERAL_DOCUMENTS("a second document begins; import each one by itself"),
    RECORD("expected one key and one value, both of them text"),
    VALUE_OMITTED("the value was left out when this file was written"),
    ALIAS("the alias *%s has no anchor that ends before it"),
    ALIASES_TOO_LARGE("anchors and aliases stand for more than %d values or %d MiB"),
    MERGE("<< needs an alias of a mapping, or a list of such aliases"),
    NAME("a name must be plain text"),
    TAG("the tag %s is unknown; put it in quotes with its value"),
    NO_HEADER("no header names the columns %s and %s; name yours with --columns KEY,VALUE,"
            + " or give --columns 1,2 if there is no header"),
    COLUMN_TWICE("the header has the column '%s' twice"),
    HEADER_TWICE("the header is repeated"),
    CELL_MISSING("the row lacks the cell of its key or of its value"),
    CELL_EXTRA("the row has more cells than the header; put a value that contains '%s' in quotes");

    private final String sentence;

    Problem(String sentence) {
        this.sentence = sentence;
    }

    public String sentence() {
        return sentence;
    }
}
