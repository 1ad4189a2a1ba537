package io.ozone.om;

import com.github.benmanes.caffeine.cache.Ticker;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.om.security.AccessAuthorizer;
import io.ozone.om.security.AccessOptions;
import io.ozone.om.security.Administrators;
import io.ozone.om.security.Authorizer;
import io.ozone.om.security.NativeAuthorizer;
import io.ozone.om.security.SystemGroups;
import io.ozone.om.security.UserGroups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Builds the {@link Authorizer} that the settings ask for. */
final class Authorization implements AutoCloseable {
    private static final Duration RULES_CACHE_TIME = Duration.ofSeconds(1);
    private static final Duration GROUPS_TIMEOUT = Duration.ofSeconds(30);

    /** Name of {@link NativeAuthorizer} in settings that were written for other releases. */
    private static final String OTHER_NAME = "org.apache.hadoop.ozone.security.acl.OzoneNativeAuthorizer";

    private final Authorizer authorizer;
    private final AutoCloseable groups;

    /** @throws io.ozone.common.error.OzoneException CONFIGURATION */
    Authorization(Settings settings) {
        List<String> administrators = new ArrayList<>(settings.get(SecuritySettings.ADMINISTRATORS));
        administrators.add(System.getProperty("user.name"));
        String s3Volume = settings.get(OmSettings.S3_VOLUME);
        if (!SecuritySettings.checksRights(settings, OmSettings.ACL_ENABLED)) {
            authorizer = Authorizer.of(AccessOptions.withoutAcls(administrators).with(s3Volume, RULES_CACHE_TIME));
            groups = () -> {};
            return;
        }
        AccessAuthorizer rights = rights(settings.get(OmSettings.ACL_AUTHORIZER));
        UserGroups users = new UserGroups(
                settings.get(OmSettings.USER_GROUPS),
                Duration.ofSeconds(settings.get(OmSettings.USER_GROUPS_SECONDS)),
                new SystemGroups("id", GROUPS_TIMEOUT),
                Ticker.systemTicker());
        authorizer = Authorizer.of(new AccessOptions(
                        rights,
                        users,
                        new Administrators(administrators, settings.get(OmSettings.ADMINISTRATOR_GROUPS)),
                        new Administrators(settings.get(OmSettings.READERS), settings.get(OmSettings.READER_GROUPS)),
                        settings.get(OmSettings.LIST_ALL_VOLUMES))
                .with(s3Volume, RULES_CACHE_TIME));
        groups = users;
    }

    Authorizer authorizer() {
        return authorizer;
    }

    private static AccessAuthorizer rights(String name) {
        if (name.isEmpty() || name.equals(OTHER_NAME)) {
            return new NativeAuthorizer();
        }
        try {
            return Class.forName(name)
                    .asSubclass(AccessAuthorizer.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | ClassCastException | LinkageError e) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s: '%s' can't decide about rights: it has to be on OM's class path, implement %s and have a public"
                            + " constructor without parameters (%s). Clear the setting to use ACLs",
                    OmSettings.ACL_AUTHORIZER.name(), name, AccessAuthorizer.class.getName(), e);
        }
    }

    @Override
    public void close() throws Exception {
        groups.close();
    }
}
