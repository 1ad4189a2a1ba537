package io.ozone.cluster.fetch;

import io.ozone.cli.sh.Address;
import io.ozone.cli.sh.transfer.Progress;
import io.ozone.cli.sh.transfer.Transfers;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.cluster.fetch.BucketSetup.Target;
import io.ozone.cluster.fetch.Report.Count;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.util.List;
import java.util.Objects;

/** Copies the selected keys of an opened backup into the live cluster. It deletes nothing. */
public final class Fetch {
    private static final String EARLIER = "--until names a time before the deletion, such as --until 1h";

    /** @param overwrite also replace live keys that differ */
    public record Options(boolean overwrite, boolean dryRun) {}

    private final OzoneBucket source;
    private final Selection selection;
    private final Options options;
    private final Report report;
    private final String user;
    private final Target target;
    private final boolean asFiles;
    private final Directories directories;

    /** Checks the source and the target, and creates a missing bucket. */
    public Fetch(OzoneClient backup, OzoneClient live, Selection selection, Options options, Report report) {
        this.source =
                backup.bucket(selection.source().volume(), selection.source().bucket());
        this.selection = selection;
        this.options = options;
        this.report = report;
        this.user = live.user();
        requireKeys(source, selection);
        BucketSetup setup = new BucketSetup(backup, live, selection, report);
        target = setup.prepare(options.dryRun());
        asFiles = setup.sourceHasDirectories() && target.hasDirectories();
        directories = new Directories(source.files(), target.bucket().files(), selection, user);
        if (asFiles) {
            directories.requireProtection(target.exists());
        }
    }

    private static void requireKeys(OzoneBucket source, Selection selection) {
        Address address = selection.source();
        VersionListing listing;
        try {
            listing = new VersionListing(source, address.key());
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.VOLUME_NOT_FOUND || e.code() == ErrorCode.BUCKET_NOT_FOUND) {
                throw new OzoneException(
                        e.code(), "In this state of the backup: %s. %s".formatted(e.getMessage(), EARLIER), e);
            }
            throw e;
        }
        if (!address.key().isEmpty() && !hasNext(listing, selection)) {
            throw ErrorCode.KEY_NOT_FOUND.failure(
                    "This state of the backup has no %s. %s",
                    address.path(),
                    new VersionListing(source, address.key() + "/").hasNext()
                            ? "To fetch the keys below it, end the address in /"
                            : EARLIER);
        }
    }

    private static boolean hasNext(VersionListing listing, Selection selection) {
        return listing.hasNext() && selection.includes(listing.nextName());
    }

    /** The bytes of all selected versions. */
    public long measure() {
        long bytes = 0;
        VersionListing listing = new VersionListing(source, selection.source().key());
        while (hasNext(listing, selection)) {
            bytes += Objects.requireNonNull(listing.next()).key().length();
        }
        return bytes;
    }

    /** Returns when all keys are done. The failure of a key goes to the transfers, and does not stop the others. */
    public void run(Transfers transfers, Progress progress) throws InterruptedException {
        KeyFetch keys = new KeyFetch(source, target, asFiles, user, options, report, progress);
        VersionListing listing = new VersionListing(source, selection.source().key());
        while (hasNext(listing, selection) && !transfers.isStopped()) {
            String name = listing.nextName();
            List<Version> versions = listing.take(name);
            String liveName = selection.targetName(name);
            try {
                if (asFiles && !options.dryRun() && directories.prepare(name)) {
                    report.add(Count.FETCHED, 1);
                    report.add(Count.VERSIONS, 1);
                } else if (!liveName.isEmpty()) {
                    transfers.add(liveName, () -> keys.run(name, versions, liveName));
                }
            } catch (OzoneException e) {
                transfers.fail(liveName, e);
            }
        }
        transfers.await();
        report.add(Count.FAILED, transfers.failures());
    }
}
