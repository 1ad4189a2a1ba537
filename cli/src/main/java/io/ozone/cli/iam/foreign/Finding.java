package io.ozone.cli.iam.foreign;

/**
 * Something that is not carried over as it was.
 *
 * @param subject such as "key backup"
 */
public record Finding(Outcome outcome, String subject, String reason) {
    public enum Outcome {
        /** It is not stored. */
        SKIPPED,
        /** The key is stored, and does not work until an administrator enables it. */
        INACTIVE,
        /** The policy is stored as one that denies everything. */
        DENYING,
        /** An earlier import has stored it. It now differs from the export, and is left as it is. */
        DIFFERS,
        RENAMED,
        NOTE;

        /** Whether an application may fail, or may have other permissions than at the source. */
        public boolean needsAction() {
            return this != RENAMED && this != NOTE;
        }
    }
}
