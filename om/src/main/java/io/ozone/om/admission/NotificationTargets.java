package io.ozone.om.admission;

import io.ozone.common.error.ErrorCode;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.NotificationEvent;
import io.ozone.wire.om.NotificationRule;
import io.ozone.wire.om.NotificationRules;
import java.util.List;
import java.util.Set;

/**
 * The targets that buckets can send event notifications to.
 *
 * @param names configured targets, which a reload of the settings changes
 * @param limit most events that may be queued for one target
 */
public record NotificationTargets(Set<String> names, long limit) {
    private static final int MAX_RULES = 100;

    /** @throws Refusal INVALID_ARGUMENT when a target is not configured or a rule is invalid */
    void check(NotificationRules notification) {
        if (notification.getRulesCount() > MAX_RULES) {
            throw invalid("A notification has up to " + MAX_RULES + " rules, not " + notification.getRulesCount());
        }
        for (NotificationRule rule : notification.getRulesList()) {
            if (rule.getId().isEmpty()) {
                throw invalid("A rule of a notification has no id");
            }
            if (rule.getEventsCount() == 0 || rule.getEventsList().stream().anyMatch(NotificationTargets::isNone)) {
                throw invalid("Rule '" + rule.getId() + "' of a notification has no event, or an unknown one");
            }
        }
        List<String> unknown = notification.getRulesList().stream()
                .map(NotificationRule::getTarget)
                .filter(target -> !names.contains(target))
                .distinct()
                .toList();
        if (!unknown.isEmpty()) {
            throw invalid("Unable to validate the following destination configurations: there is no target "
                    + String.join(", ", unknown) + "; the administrator can add it to"
                    + " ozone.om.notification.webhook.names");
        }
    }

    private static boolean isNone(NotificationEvent event) {
        return event == NotificationEvent.NOTIFICATION_EVENT_UNSPECIFIED
                || event == NotificationEvent.TEST_EVENT
                || event == NotificationEvent.UNRECOGNIZED;
    }

    private static Refusal invalid(String message) {
        return new Refusal(ErrorCode.INVALID_ARGUMENT, message);
    }
}
