package dev.longboat.kube;

import java.util.List;
import java.util.stream.Stream;

/// Something that people are told, in a form that can be translated. Immutable.
///
/// @param arguments one for each placeholder of the sentence
public record Notice(Reason reason, List<String> arguments) {
    /// What there is to tell.
    public enum Reason {
        UNKNOWN_KIND("no kind of object is called '%s'"),
        AMBIGUOUS_KIND("several kinds are called '%s'; name one of: %s"),
        NOT_FOUND("%s was not found"),
        NOT_FOUND_THEN("%s did not exist at that moment"),
        NOT_DELETED("%s has not been deleted; to bring back what it has lost, name a moment"),
        FORGOTTEN("what %s was before its deletion is no longer kept"),
        BEING_DELETED("Kubernetes is still deleting %s; try again when it is gone, or in a minute"),
        NEEDS_MOMENT("%s cannot be read, so it is unknown when its deletion began; name a moment before that"),
        ENCRYPTED("Kubernetes has encrypted this value (%s); it can be restored, but not read"),
        UNKNOWN_SCHEMA("this release has no schema for %s"),
        UNKNOWN_FORMAT("this value is neither Kubernetes' protobuf nor its JSON"),
        MALFORMED("this value begins like an object of Kubernetes, but is malformed"),
        UNKNOWN_FIELDS("fields that this release does not know are not shown, in: %s"),
        MADE_SINCE("another object of this name was made since"),
        MADE_ANEW("Kubernetes makes it anew"),
        DELETED_LATER("a later deletion took it; a restore to revision %s brings it back"),
        MAYBE_TERMINATING("it was written since and cannot be read; if it is terminating, restore it when it is gone"),
        NEEDS("it needs %s, which is gone or was replaced"),
        OWNER_UNKNOWN("its owner cannot be read; restore it by name if it belongs here"),
        UNREAD("unreadable; it comes back as it was at that moment"),
        TERMINATING("its deletion is cancelled"),
        NO_ADMISSION("a restore goes past Kubernetes' admission: no webhook, quota or policy is asked"),
        IP_TAKEN("the cluster IP %s of %s now belongs to %s"),
        PORT_TAKEN("the node port %s of %s now belongs to %s"),
        UNCHECKED("some Services cannot be read, so their cluster IPs and node ports were not compared"),
        CREDENTIALS("credentials and rights become valid again: %s"),
        VOLUMES("no volume's contents come back, only these objects: %s");

        private final String sentence;

        Reason(String sentence) {
            this.sentence = sentence;
        }

        /// The English sentence, which is also the key of its translations.
        public String sentence() {
            return sentence;
        }

        /// Returns the notice with these arguments.
        public Notice of(Object... arguments) {
            return new Notice(this, Stream.of(arguments).map(Object::toString).toList());
        }
    }

    @Override
    public String toString() {
        return reason.sentence().formatted(arguments.toArray());
    }
}
