package io.ozone.s3.configuration;

import static io.ozone.s3.configuration.LifecycleDocument.DATE;
import static io.ozone.s3.configuration.LifecycleDocument.DAYS;
import static io.ozone.s3.configuration.LifecycleDocument.NEWER;
import static io.ozone.s3.configuration.LifecycleDocument.NONCURRENT_DAYS;

import io.ozone.s3.error.S3Error;
import io.ozone.s3.xml.XmlElement;
import io.ozone.wire.om.LifecycleRule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Parses the transitions of a lifecycle rule, with the conditions that AWS has for STANDARD_IA. */
@NullMarked
final class LifecycleTransitions {
    static final String CURRENT = "Transition";
    static final String NONCURRENT = "NoncurrentVersionTransition";

    private static final String CLASS = "StorageClass";
    private static final String SERVED = "STANDARD_IA";
    private static final Set<String> NOT_SERVED =
            Set.of("ONEZONE_IA", "INTELLIGENT_TIERING", "GLACIER_IR", "GLACIER", "DEEP_ARCHIVE");
    private static final int LEAST_DAYS = 30;

    private LifecycleTransitions() {}

    /** @param parsed has the rule's expirations already */
    static void read(XmlElement rule, LifecycleRule.Builder parsed) {
        // An invalid date gets its own error, also with a class that is not implemented.
        rule.all(CURRENT).forEach(transition -> transition.textOf(DATE).ifPresent(LifecycleDocument::midnight));
        find(rule, CURRENT, parsed).ifPresent(transition -> readCurrent(transition, parsed));
        find(rule, NONCURRENT, parsed).ifPresent(transition -> readNoncurrent(transition, rule, parsed));
    }

    static boolean areIn(LifecycleRule rule) {
        return rule.getTransitionDays() > 0
                || rule.getTransitionDateMillis() > 0
                || rule.getNoncurrentTransitionDays() > 0;
    }

    private static Optional<XmlElement> find(XmlElement rule, String action, LifecycleRule.Builder parsed) {
        List<XmlElement> transitions = rule.all(action);
        for (XmlElement transition : transitions) {
            String target = transition.needed(CLASS);
            if (NOT_SERVED.contains(target)) {
                throw S3Error.NOT_IMPLEMENTED.failure(
                        "A %s to %s is not implemented; use %s. Nothing was changed", action, target, SERVED);
            }
            if (!target.equals(SERVED)) {
                throw S3Error.MALFORMED_XML.failure(
                        "A %s can't have the %s '%s'; use %s", action, CLASS, target, SERVED);
            }
        }
        if (transitions.size() > 1) {
            throw S3Error.INVALID_REQUEST.failure(
                    "'%s' must be different for '%s' actions in the rule '%s'; keep one of them",
                    CLASS, action, parsed.getId());
        }
        return transitions.stream().findFirst();
    }

    private static void readCurrent(XmlElement transition, LifecycleRule.Builder rule) {
        transition.holding(DAYS, DATE, CLASS);
        boolean byDate = transition.has(DATE);
        if (byDate && transition.has(DAYS)) {
            throw S3Error.MALFORMED_XML.failure("A %s has either %s or a %s", CURRENT, DAYS, DATE);
        }
        if (byDate ? rule.getExpirationDays() > 0 : rule.getExpirationDateMillis() > 0) {
            throw S3Error.INVALID_REQUEST.failure(
                    "Found mixed 'Date' and 'Days' in the Expiration and the Transition of the rule '%s'; use the same"
                            + " in both",
                    rule.getId());
        }
        if (byDate) {
            rule.setTransitionDateMillis(LifecycleDocument.midnight(transition.needed(DATE)));
            requireLater(
                    "Expiration", rule.getExpirationDateMillis(), transition, DATE, rule.getTransitionDateMillis());
        } else {
            rule.setTransitionDays(days(transition, DAYS));
            requireLater("Expiration", rule.getExpirationDays(), transition, DAYS, rule.getTransitionDays());
        }
    }

    private static void readNoncurrent(XmlElement transition, XmlElement parent, LifecycleRule.Builder rule) {
        int days = days(transition.holding(NONCURRENT_DAYS, NEWER, CLASS), NONCURRENT_DAYS);
        requireLater("NoncurrentVersionExpiration", rule.getNoncurrentDays(), transition, NONCURRENT_DAYS, days);
        rule.setNoncurrentTransitionDays(days);
        transition
                .textOf(NEWER)
                .ifPresent(newer ->
                        rule.setNewerNoncurrentBeforeTransition(LifecycleDocument.newerVersions(newer, parent)));
    }

    private static int days(XmlElement transition, String field) {
        String text = transition.textOf(field).orElse("0");
        String what = "'%s' in %s action".formatted(field, transition.name());
        int days = LifecycleDocument.number(text, what, "days");
        if (days < LEAST_DAYS) {
            throw S3Error.INVALID_ARGUMENT
                    .failure(
                            "%s must be greater than or equal to %d for storageClass '%s'; it is %d",
                            what, LEAST_DAYS, SERVED, days)
                    .with("ArgumentValue", text);
        }
        return days;
    }

    /** @param expires in the unit of {@code moves}; 0 = never */
    private static void requireLater(String expiration, long expires, XmlElement transition, String field, long moves) {
        if (expires > 0 && expires <= moves) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "'%s' in the %s action must be greater than '%s' in the %s action, which is %s",
                    field, expiration, field, transition.name(), transition.needed(field));
        }
    }
}
