package io.ozone.common.settings;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the values of settings that strangers may read. Numbers, flags, choices, addresses and paths are safe by
 * their type. Free text is hidden unless its setting is listed here, so a new secret setting needs no entry.
 */
@NullMarked
public final class SafeValues {
    public static final String HIDDEN = "<not shown>";

    private static final Set<String> SAFE_TEXTS = Set.of(
            "hdds.datanode.dir",
            "hdds.datanode.hostname",
            "hdds.datanode.volume.min.free.space",
            "ozone.acl.authorizer.class",
            "ozone.bind.host",
            "ozone.datanode.location",
            "ozone.default.bucket.layout",
            "ozone.om.node.id",
            "ozone.om.notification.webhook.names",
            "ozone.om.service.ids",
            "ozone.replication",
            "ozone.replication.type",
            "ozone.s3g.region",
            "ozone.scm.block.client.address",
            "ozone.scm.client.address",
            "ozone.scm.datanode.address",
            "ozone.scm.names",
            "ozone.scm.node.id",
            "ozone.scm.service.ids",
            "ozone.server.default.replication",
            "ozone.server.default.replication.type");

    private SafeValues() {}

    /** Leaves out undeclared names, because those of other programs may contain the name of a bucket. */
    public static Map<String, String> of(Map<String, String> texts, Collection<? extends Setting<?>> declared) {
        List<String> ofGroups = ServiceNodes.names();
        Map<String, String> shown = new TreeMap<>();
        texts.forEach((name, text) -> {
            if (ofGroups.stream().anyMatch(prefix -> name.startsWith(prefix + "."))) {
                shown.put(name, text);
            }
            declared.stream()
                    .filter(setting -> setting.hasName(name))
                    .findAny()
                    .ifPresent(setting -> shown.put(name, isSafe(setting, text) ? text : HIDDEN));
        });
        return shown;
    }

    private static boolean isSafe(Setting<?> setting, String text) {
        if (setting.kind() == Setting.Kind.TEXT || setting.kind() == Setting.Kind.LIST) {
            return SAFE_TEXTS.contains(setting.name());
        }
        try {
            return setting.parse(text) != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
