package io.ozone.backup;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.tls.Pem;
import io.ozone.common.token.SealingKeys;
import io.ozone.scm.certificate.AuthorityFiles;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.raft.KeyFile;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Which of the key files of a group's members a checkpoint keeps. */
final class KeyFiles {
    private KeyFiles() {}

    /**
     * A key stays in the backup when the only member that has it is down. Sealing keys are only ever added. A root is
     * kept only if it is the root of the authority.
     *
     * @param current those of the members, the leader's first
     */
    static List<KeyFile> merge(List<KeyFile> current, List<KeyFile> stored) {
        Iterable<KeyFile> all = Iterables.concat(current, stored);
        Optional<PublicKey> trusted = trustedRoot(all);
        Map<String, KeyFile> byPath = new TreeMap<>();
        for (KeyFile file : all) {
            if (!file.getPath().equals(AuthorityFiles.ROOT_FILE)
                    || trusted.map(root -> root.equals(rootOf(file))).orElse(true)) {
                byPath.merge(file.getPath(), file, KeyFiles::better);
            }
        }
        return List.copyOf(byPath.values());
    }

    private static KeyFile better(KeyFile first, KeyFile other) {
        if (!first.getPath().equals(ServerSecurity.SEALING_KEYS)) {
            return first;
        }
        List<ByteString> own = split(first);
        List<ByteString> others = split(other);
        if (others.size() > own.size() && others.containsAll(own)) {
            return other;
        }
        // The last key is the one that seals.
        List<ByteString> all = new ArrayList<>(others);
        all.removeAll(own);
        all.addAll(own);
        return first.toBuilder().setContent(ByteString.copyFrom(all)).build();
    }

    private static List<ByteString> split(KeyFile sealingKeys) {
        ByteString content = sealingKeys.getContent();
        return IntStream.range(0, content.size() / SealingKeys.KEY_BYTES)
                .mapToObj(i -> content.substring(i * SealingKeys.KEY_BYTES, (i + 1) * SealingKeys.KEY_BYTES))
                .toList();
    }

    /** Each SCM has its own authority and its own certificate of the root, and any of them restores the cluster. */
    static boolean differ(List<KeyFile> some, List<KeyFile> others) {
        return !essence(some).equals(essence(others));
    }

    private static List<Object> essence(List<KeyFile> files) {
        return files.stream()
                .<Object>map(file -> file.getPath().equals(ServerSecurity.SEALING_KEYS)
                        ? file
                        : Map.entry(file.getPath(), rootOf(file)))
                .toList();
    }

    private static Optional<PublicKey> trustedRoot(Iterable<KeyFile> files) {
        return Iterables.tryFind(files, file -> file.getPath().equals(AuthorityFiles.AUTHORITY_FILE))
                .toJavaUtil()
                .map(KeyFiles::rootOf);
    }

    /** The key of the root itself, or the one that has signed an authority. */
    private static PublicKey rootOf(KeyFile file) {
        try {
            List<X509Certificate> chain =
                    Pem.parse(file.getContent().toStringUtf8()).certificates();
            return chain.get(Math.min(1, chain.size() - 1)).getPublicKey();
        } catch (GeneralSecurityException e) {
            throw ErrorCode.CORRUPT.failure("The file %s of SCM can't be read: %s", file.getPath(), e.getMessage());
        }
    }
}
