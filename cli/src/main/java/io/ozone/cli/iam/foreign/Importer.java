package io.ozone.cli.iam.foreign;

import io.ozone.client.Identities;
import io.ozone.client.OzoneClient;
import io.ozone.common.time.Clock;
import io.ozone.common.version.ClusterVersion;
import io.ozone.s3.iam.Iam;
import java.util.Map;

/**
 * Stores an export. It only creates rows, each identity in one transaction, and keys last. So an interrupted import
 * leaves no key without its restrictions, and the next run continues it.
 */
public final class Importer {
    private final OzoneClient client;
    private final Export export;
    private final LocalNames names;
    private final boolean restoresDeleted;

    /** @param restoresDeleted whether keys come back that were deleted after an earlier import */
    public Importer(OzoneClient client, String s3Volume, Export export, boolean restoresDeleted) {
        ClusterVersion.requireActive("Importing identities", ClusterVersion.PROVISIONING, client.clusterVersion());
        this.client = client;
        this.export = export;
        this.names = new LocalNames(client, s3Volume);
        this.restoresDeleted = restoresDeleted;
    }

    /** Changes nothing in the cluster. */
    public Report rehearse() {
        return importInto(new Rehearsal(client.identities()));
    }

    public Report run() {
        return importInto(client.identities());
    }

    private Report importInto(Identities identities) {
        Iam iam = new Iam(identities, Clock.SYSTEM);
        Report report = new Report(export.findings);
        Map<String, Stored> users = new UserImport(iam, export, names, report).run();
        KeyImport keys = new KeyImport(iam, client::isS3Secret, report, restoresDeleted);
        export.keys.forEach(key -> keys.add(key, users.get(key.user())));
        return report;
    }
}
