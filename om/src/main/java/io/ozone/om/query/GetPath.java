package io.ozone.om.query;

import io.ozone.kv.Reader;
import io.ozone.om.state.Namespace;
import io.ozone.om.tree.FileChecks;
import io.ozone.om.tree.FileClaims;
import io.ozone.om.tree.PathEntry;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CheckFileQuery;
import io.ozone.wire.om.GetPathQuery;
import io.ozone.wire.om.KeyInfo;
import io.ozone.wire.om.OmAnswer;

/** A file or directory, without blocks. */
final class GetPath {
    private GetPath() {}

    static OmAnswer answer(Reader reader, GetPathQuery query) {
        Bucket bucket = Namespace.bucket(reader, query.getVolume(), query.getBucket());
        PathEntry found = PathEntry.require(((TreeReader) reader).stored(), bucket, query.getPath());
        KeyInfo.Builder info = light(found.name(), found).toBuilder();
        if (!found.isDirectory() && found.key().getWriter() == 0) {
            // A file that a writer is replacing is not closed.
            FileClaims.find(((TreeReader) reader).stored(), bucket, query.getPath())
                    .forEach(claim ->
                            info.getKeyBuilder().setWriter(claim.session().getObjectId()));
        }
        if (query.getWithExtendedAttributes()) {
            info.getKeyBuilder().addAllExtendedAttributes(found.key().getExtendedAttributesList());
        }
        return OmAnswer.newBuilder().setKey(info).build();
    }

    static OmAnswer check(Reader reader, CheckFileQuery query) {
        Bucket bucket = Namespace.bucket(reader, query.getVolume(), query.getBucket());
        PathEntry directory =
                FileChecks.check(((TreeReader) reader).stored(), bucket, query.getPath(), query.getFile());
        return OmAnswer.newBuilder().setKey(light(directory.name(), directory)).build();
    }

    static KeyInfo light(String name, PathEntry entry) {
        return KeyInfo.newBuilder()
                .setName(name)
                .setKey(entry.key().toBuilder().clearBlocks().clearParts().clearExtendedAttributes())
                .build();
    }
}
