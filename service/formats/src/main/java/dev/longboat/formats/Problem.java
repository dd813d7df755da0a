package dev.longboat.formats;

/// Why a file or an export is refused. Each has an English sentence with the placeholders of
/// `String.format`, which a program may translate. Immutable.
public enum Problem {
    FORMAT_UNKNOWN("neither the name nor the content tells the format; name it with --format"),
    WORKBOOK("a workbook cannot be read; save the sheet as CSV"),
    ETCD_SNAPSHOT("this is a snapshot of etcd; restore it with etcdutl, start an etcd on it, and import etcd://HOST"),
    ENCODING("this line is not UTF-8; save the file as UTF-8, or give its encoding, such as --encoding windows-1252"),
    NOT_IN_ENCODING("this line is not in the encoding %s"),
    COMPRESSED("the file is compressed or an archive (%s); unpack it first"),
    TOML_OR_PROPERTIES("this may be TOML or .properties, which give different keys; name the format with --format"),
    GUESS_UNFIT("the file begins like %s, but this line does not fit; name the format with --format"),
    TOML_TOO_LONG("a TOML file may have at most %d characters"),
    TOO_MUCH_TO_MERGE("the keys to merge need more than %d MiB of memory"),
    CONTINUATION("the line ends with a backslash, and the next one looks like a new name; put the value in quotes"),
    INDENTED_NAME(
            "this line may be a new name or a part of the value above; indent it like that name, or begin the value on a new line"),
    SECTION("expected [SECTION] or NAME=VALUE"),
    SECTION_TWICE(
            "the section of line %d comes again with the same name in it, and lists would mix the two; rename or merge them"),
    DOCUMENT_MISSING("there is no document %d; the file has %d"),
    PROFILE_MISSING("no document is for the profile '%s'; the file has: %s"),
    PROFILE_EXPRESSION("'%s' is no expression of profiles"),
    DUMP_PARTIAL("the dump has only %d of %d keys; make it without --limit, or give --allow-partial"),
    DUMP_WITHOUT_VALUES(
            "no key of the dump has a value; make it without --keys-only, or give --allow-partial to store empty values"),
    FIELDS_MISSING("the record lacks the field %s or %s"),
    SYNTAX("this is not %s: %s"),
    NO_BREAK_SPACE(
            "this line has a no-break space where YAML needs a plain one; replace it, or put the text in quotes"),
    KEY_EMPTY("the key is empty"),
    KEY_TOO_LONG("the key is longer than %d bytes"),
    KEY_TWICE("the key '%s' is in line %d too; --lists keeps all its values, and --last-wins takes the later one"),
    VALUE_TOO_LONG("the value is longer than %d MiB, or its quote is never closed"),
    TOO_DEEP("names are nested more than %d deep"),
    SURROGATE("an escape stands for half a character"),
    BASE64("a key or a value is not valid base64"),
    ASSIGNMENT("expected NAME=VALUE"),
    QUOTE("a quote is not closed, or text follows the closing quote"),
    NO_NAMES("expected names with values, but found only a value"),
    SEVERAL_DOCUMENTS("a second document begins; choose with --document N, or with --profile NAME for Spring"),
    RECORD("expected one key and one value, both of them text"),
    VALUE_OMITTED("the value was left out when this file was written"),
    ALIAS("the alias *%s has no anchor that ends before it"),
    ALIASES_TOO_LARGE("anchors and aliases stand for more than %d values or %d MiB"),
    NAMES_REPEATED("the keys would be more than %d times as long as the file; shorten the names that they repeat"),
    MERGE("<< needs an alias of a mapping, or a list of such aliases"),
    NAME("a name must be plain text"),
    TAG("the tag %s is unknown; put it in quotes with its value"),
    NO_HEADER("no header names the columns %s and %s; name yours with --columns KEY,VALUE,"
            + " or give --columns 1,2 if there is no header"),
    COLUMN_TWICE("the header has the column '%s' twice"),
    HEADER_TWICE("the header is repeated"),
    CELL_MISSING("the row lacks the cell of its key or of its value"),
    CELL_EXTRA("the row has more cells than the header; put a value that contains '%s' in quotes"),
    NAME_IS_PREFIX("the key '%s' has no name without its prefix; keep the prefix, or export the folder above it"),
    EXPIRY("expires_ms must be milliseconds since 1970, not '%s'"),
    LEASE_WITHOUT_END(
            "the key '%s' has a lease, whose end the file does not tell; import from its server or from an export, or give --without-ttl to make it permanent"),
    EXPIRY_LOST(
            "the key '%s' expires, which this format cannot hold; choose ndjson, json or csv, or give --without-ttl"),
    NOT_TEXT("the key '%s' or its value has bytes that this format cannot hold; ndjson holds any"),
    NOT_A_VARIABLE(
            "'%s' is no name of a variable, which has only letters, digits and _; export its own folder, or choose another format"),
    EVALUATED_VARIABLE("a shell would evaluate the value of %s; choose another format"),
    VALUE_AND_FOLDER("'%s' has a value and keys below it, which nested names cannot hold; choose another format"),
    NAME_TOO_DEEP("'%s' is nested more than %d deep; choose another format"),
    EXPORT_TOO_LARGE("this format holds at most %d keys and %d MiB; ndjson holds any number");

    private final String sentence;

    Problem(String sentence) {
        this.sentence = sentence;
    }

    public String sentence() {
        return sentence;
    }
}
