package io.ozone.client;

import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.CheckWriteQuery;
import io.ozone.wire.om.ExtendedAttribute;
import io.ozone.wire.om.GetPathQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.SetAttributesCommand;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The attributes of one file, directory, bucket or volume. Thread-safe. */
@NullMarked
public final class PathAttributes {
    private final OmCalls om;
    private final String volume;
    private final String bucket;
    private final String path;

    PathAttributes(OmCalls om, String volume, String bucket, String path) {
        this.om = om;
        this.volume = volume;
        this.bucket = bucket;
        this.path = path;
    }

    /** Volumes and buckets take no extended attributes, and {@link OzoneClient} changes their owners. */
    public void change(AttributeChange change) {
        change(change, 0);
    }

    /** Changes the file that the stream writes at this path, also if it is not visible yet. */
    public void change(AttributeChange change, KeyOutputStream writer) {
        writer.withClaim(session -> change(change, session));
    }

    private void change(AttributeChange change, long session) {
        om.submit(OmCommand.newBuilder()
                .setSetAttributes(SetAttributesCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setPath(path)
                        .setChange(change)
                        .setSession(session)));
    }

    /** The extended attributes, sorted by name. */
    public List<ExtendedAttribute> extended() {
        return om.query(OmQuery.newBuilder()
                        .setGetPath(GetPathQuery.newBuilder()
                                .setVolume(volume)
                                .setBucket(bucket)
                                .setPath(path)
                                .setWithExtendedAttributes(true)))
                .getKey()
                .getKey()
                .getExtendedAttributesList();
    }

    /** Fails with PERMISSION_DENIED unless the caller may write this file, or create something in this directory. */
    public void checkWritable(boolean isDirectory) {
        String name = !isDirectory ? path : (path.isEmpty() ? "" : path + "/") + UUID.randomUUID();
        om.query(OmQuery.newBuilder()
                .setCheckWrite(CheckWriteQuery.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setPath(name)
                        .setCreate(isDirectory)));
    }
}
