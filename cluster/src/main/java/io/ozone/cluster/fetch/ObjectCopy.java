package io.ozone.cluster.fetch;

import io.ozone.cli.sh.transfer.Progress;
import io.ozone.client.CompleteOptions;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyInputStream;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.KeyPart;
import io.ozone.client.OzoneBucket;
import io.ozone.client.PutOptions;
import io.ozone.client.UploadOptions;
import io.ozone.client.UploadedPart;
import io.ozone.s3.auth.Crypto;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Copies the stored bytes of one version. Encrypted bytes stay encrypted: their wrapped key and their nonces don't
 * depend on the object's name, so the gateway can decrypt the copy.
 *
 * @param from the version, with the locations of its blocks
 * @param options of the copy, also if it is written in parts
 * @param file empty = the copy is written as a key, and not as a file
 */
record ObjectCopy(
        OzoneBucket source,
        KeyInfo from,
        OzoneBucket target,
        String name,
        PutOptions options,
        Optional<FileProperties> file,
        Progress progress) {
    KeyInfo run() throws IOException {
        boolean hasParts = !from.parts().isEmpty()
                && from.parts().stream().mapToLong(KeyPart::length).sum() == from.length();
        Optional<KeyInfo> copy = hasParts ? inParts() : Optional.empty();
        return copy.isPresent() ? copy.get() : whole();
    }

    private KeyInfo whole() throws IOException {
        boolean replace = !options.condition().getAbsent();
        KeyOutputStream out = file.isPresent()
                ? file.get().creating(target.files()).create(name, options, true, replace)
                : target.put(name, options);
        try {
            file.ifPresent(properties ->
                    properties.apply(change -> target.files().attributes(name).change(change, out)));
            transfer(0, from.length(), out, run -> {});
            out.close();
            return out.info();
        } finally {
            out.abort();
        }
    }

    /**
     * OM computes the ETag from the ETags of the parts, which a key does not keep. They are the MD5s of the parts'
     * plain bytes, so the copy of an encrypted upload gets another ETag.
     *
     * @return empty when the parts of a plain key would give it another ETag; the ETag matters more than the parts
     */
    private Optional<KeyInfo> inParts() throws IOException {
        UploadOptions upload = new UploadOptions(
                options.replication(),
                options.metadata(),
                options.tags(),
                "",
                "",
                options.lock(),
                options.encryption());
        String id = (file.isPresent()
                        ? file.get().creating(target.files()).createUpload(name, upload)
                        : target.createUpload(name, upload))
                .id();
        try {
            List<UploadedPart> parts = new ArrayList<>();
            for (KeyPart part : from.parts()) {
                parts.add(copy(id, part));
            }
            if (!from.isEncrypted() && !etagOf(parts).equals(from.etag())) {
                target.abortUpload(name, id);
                return Optional.empty();
            }
            KeyInfo copy = target.completeUpload(
                    name,
                    id,
                    parts,
                    CompleteOptions.DEFAULT
                            .withCondition(options.condition())
                            .withExpectedLength(from.length())
                            .withPartChecksums(true));
            // An upload takes only a mode. After an interruption here, a repeated fetch adds the rest.
            file.ifPresent(properties -> properties.apply(target.files().attributes(name)::change));
            return Optional.of(copy);
        } catch (IOException | RuntimeException e) {
            try {
                target.abortUpload(name, id);
            } catch (RuntimeException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    private UploadedPart copy(String uploadId, KeyPart part) throws IOException {
        KeyOutputStream out = target.putPart(name, uploadId, part.number(), part.length(), part.nonce());
        try {
            MessageDigest md5 = Crypto.digest("MD5");
            transfer(part.offset(), part.length(), out, md5::update);
            String etag = HexFormat.of().formatHex(md5.digest());
            out.setEtag(etag);
            out.setChecksum(part.checksum());
            out.close();
            return new UploadedPart(part.number(), etag);
        } finally {
            out.abort();
        }
    }

    private static String etagOf(List<UploadedPart> parts) {
        MessageDigest md5 = Crypto.digest("MD5");
        parts.forEach(part -> md5.update(HexFormat.of().parseHex(part.etag())));
        return HexFormat.of().formatHex(md5.digest()) + "-" + parts.size();
    }

    private void transfer(long offset, long length, KeyOutputStream out, Consumer<ByteBuffer> observer)
            throws IOException {
        try (KeyInputStream in = source.getStored(from, offset, length)) {
            for (ByteBuffer run = in.next(); run != null; run = in.next()) {
                progress.add(run.remaining());
                observer.accept(run.duplicate());
                out.write(run);
            }
        }
    }
}
