package io.ozone.filesystem;

import io.ozone.client.ClientSettings;
import io.ozone.client.OzoneClient;
import io.ozone.common.settings.Settings;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The connections of this process to one cluster. All file systems with the same settings and login share them, as
 * programs open one for each of their users. The last one closes them.
 */
final class Connection implements AutoCloseable {
    private static final Map<List<Object>, Connection> OPEN = new HashMap<>();

    private final List<Object> key;
    private final OzoneClient client;
    private final Settings settings;
    /** Null until a file is read without verifying its checksums. */
    private OzoneClient unverified;

    private int users;

    private Connection(List<Object> key, Settings settings, OzoneClient client) {
        this.settings = settings;
        this.key = key;
        this.client = client;
    }

    /** To be closed once. */
    static Connection open(Settings settings, ProgramUser user) {
        List<Object> key = List.of(settings.given(), user.key());
        synchronized (OPEN) {
            Connection connection = OPEN.get(key);
            if (connection == null) {
                connection = new Connection(key, settings, user.connect(settings));
                OPEN.put(key, connection);
            }
            connection.users++;
            return connection;
        }
    }

    OzoneClient as(ProgramUser user) {
        return user.on(client);
    }

    OzoneClient unverified(ProgramUser user) throws IOException {
        synchronized (OPEN) {
            if (users == 0) {
                throw new IOException("The file system is closed");
            }
            if (unverified == null) {
                unverified = user.connect(settings.with(ClientSettings.VERIFY_CHECKSUM, false));
            }
            return user.on(unverified);
        }
    }

    @Override
    public void close() {
        synchronized (OPEN) {
            users--;
            if (users > 0) {
                return;
            }
            OPEN.remove(key);
        }
        client.close();
        if (unverified != null) {
            unverified.close();
        }
    }
}
