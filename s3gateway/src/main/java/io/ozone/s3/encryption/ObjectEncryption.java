package io.ozone.s3.encryption;

import com.google.protobuf.ByteString;
import io.ozone.client.KeyInfo;
import io.ozone.s3.access.BucketAuthorizer;
import io.ozone.s3.configuration.DefaultEncryption;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.keys.KeyRing;
import io.ozone.wire.om.Encryption;
import io.ozone.wire.om.EncryptionScheme;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.Nullable;

/** Encryption for the operations: reads what requests ask for, and creates and unwraps the keys of objects. */
public final class ObjectEncryption {
    private final BucketAuthorizer authorizer;
    private final boolean customerKeysOverHttp;
    private final String defaultKeyId;
    private final ClusterKeys clusterKeys;
    private final String provider;
    private final Map<String, KeyWrapper> providers = new HashMap<>();

    /** @param authorizer knows each bucket's default encryption */
    public ObjectEncryption(EncryptionOptions options, KeyRing keys, BucketAuthorizer authorizer) {
        this.authorizer = authorizer;
        this.customerKeysOverHttp = options.customerKeysOverHttp();
        this.defaultKeyId = options.defaultKeyId();
        this.clusterKeys = new ClusterKeys(keys, options.createsKeys(), defaultKeyId);
        this.provider = options.wrapsWithVault() ? VaultKeys.PROVIDER : ClusterKeys.PROVIDER;
        providers.put(ClusterKeys.PROVIDER, clusterKeys);
        options.vault().ifPresent(vault -> providers.put(VaultKeys.PROVIDER, new VaultKeys(vault)));
    }

    // ------------------------------------------------------------ requests

    /** The encryption that the request asks for. */
    public EncryptionRequest requested(Exchange exchange) {
        return requested(exchange, exchange.headers());
    }

    /** @param headers those of the request, or the fields of its form */
    public EncryptionRequest requested(Exchange exchange, HttpFields headers) {
        EncryptionRequest requested = EncryptionRequest.read(headers);
        checked(exchange, requested.customerKey());
        return requested;
    }

    /**
     * The customer's key for an existing object; null = not sent.
     *
     * @throws io.ozone.s3.error.S3Exception InvalidArgument also when the request asks for an encryption
     */
    public CustomerKey customerKey(Exchange exchange) {
        HttpFields headers = exchange.headers();
        if (!EncryptionHeaders.areIn(headers)) {
            return null;
        }
        for (String name : EncryptionHeaders.REQUESTED) {
            if (headers.contains(name) && !name.contains("-customer-")) {
                throw EncryptionRequest.invalid(name, "The header is not supported for this operation");
            }
        }
        return checked(exchange, CustomerKey.read(headers, EncryptionHeaders.CUSTOMER));
    }

    /** The customer's key for the source of a copy; null = not sent. */
    public CustomerKey customerKeyOfSource(Exchange exchange) {
        return checked(exchange, CustomerKey.read(exchange.headers(), EncryptionHeaders.CUSTOMER_OF_SOURCE));
    }

    private CustomerKey checked(Exchange exchange, CustomerKey key) {
        if (key != null && !customerKeysOverHttp && !exchange.isSecure()) {
            throw S3Error.INVALID_REQUEST.failure(
                    "Requests specifying Server Side Encryption with Customer provided keys must be made over a secure"
                            + " connection.");
        }
        return key;
    }

    // ------------------------------------------------------------ new content

    /**
     * Creates the key of a new object or upload, as the request or else the bucket's default asks; none when neither
     * does. Sets the response headers for it.
     */
    public ContentKey keyOfNew(Exchange exchange, EncryptionRequest wanted, String bucket) {
        requireNotBlocked(wanted, bucket);
        EncryptionRequest requested = wanted.orElse(authorizer.encryption(bucket));
        ContentKey key = newKey(requested);
        if (key != ContentKey.NONE) {
            EncryptionHeaders.set(exchange, key.encryption(), requested.customerKey());
        }
        if (!requested.context().isEmpty()) {
            exchange.setHeader(EncryptionHeaders.KMS_CONTEXT, requested.context());
        }
        return key;
    }

    /** Creates the key of an object that the gateway itself writes; none when the bucket has no default encryption. */
    public ContentKey keyOfNew(String bucket) {
        return newKey(EncryptionRequest.NOTHING.orElse(authorizer.encryption(bucket)));
    }

    /**
     * Creates the key of a mirror's copy. What was encrypted at the source gets at least SSE-S3.
     *
     * @param rule the bucket's; null = it has none
     */
    public ContentKey keyOfCopy(@Nullable DefaultEncryption rule, boolean wasEncrypted) {
        ContentKey key = newKey(EncryptionRequest.NOTHING.orElse(rule));
        return key == ContentKey.NONE && wasEncrypted
                ? newKey(new EncryptionRequest(EncryptionScheme.SSE_S3, "", "", null, null))
                : key;
    }

    /** Unwraps the key of an object or upload that has no customer's key. */
    public ContentKey keyOf(Encryption stored) {
        return key(stored, null);
    }

    /** The data key of an object with SSE-S3 or SSE-KMS, for a second site. */
    public byte[] exportKey(Encryption stored) {
        return wrapper(stored, null).unwrap(stored);
    }

    /** The row under which this cluster keeps a data key of {@link #exportKey}. A KMS key keeps its name. */
    public Encryption importKey(Encryption atSource, byte[] dataKey) {
        Encryption row = atSource.toBuilder()
                .setProvider(atSource.getScheme() == EncryptionScheme.SSE_KMS ? provider : "")
                .build();
        return row.toBuilder()
                .setWrappedKey(ByteString.copyFrom(wrapper(row, null).wrap(dataKey, row)))
                .build();
    }

    private ContentKey newKey(EncryptionRequest requested) {
        if (requested.scheme() == EncryptionScheme.ENCRYPTION_SCHEME_UNSPECIFIED) {
            return ContentKey.NONE;
        }
        Encryption.Builder row = Encryption.newBuilder().setScheme(requested.scheme());
        if (requested.isKms()) {
            row.setKeyId(requested.keyId().isEmpty() ? defaultKeyId : requested.keyId())
                    .setProvider(provider)
                    .setContext(requested.context())
                    .setBucketKey(Boolean.TRUE.equals(requested.bucketKey()));
        }
        KeyWrapper.DataKey key = wrapper(row.build(), requested.customerKey()).generate(row.build());
        row.setWrappedKey(ByteString.copyFrom(key.wrapped()));
        return new ContentKey(row.build(), key.plain());
    }

    /**
     * The key for a part that the request brings.
     *
     * @throws io.ozone.s3.error.S3Exception when it wants another than the upload's
     */
    public ContentKey keyOfPart(Exchange exchange, Encryption upload) {
        EncryptionRequest requested = requested(exchange);
        requireNotBlocked(requested, exchange.target().bucket());
        requireUploadsOwn(requested, upload);
        requireUploadsOwn(requested.customerKey(), upload);
        EncryptionHeaders.set(exchange, upload, requested.customerKey());
        return key(upload, requested.customerKey()).forContent();
    }

    /** The key of an object, for bytes that the request adds to it. Sets the response headers. */
    public ContentKey keyOfAppend(Exchange exchange, KeyInfo object) {
        EncryptionRequest requested = requested(exchange);
        requireNotBlocked(requested, object.bucket());
        boolean wantsEncryption =
                requested.orElse(authorizer.encryption(object.bucket())).scheme()
                        != EncryptionScheme.ENCRYPTION_SCHEME_UNSPECIFIED;
        boolean byCustomer = object.encryption().getScheme() == EncryptionScheme.SSE_C;
        if (!requested.fits(object.encryption())
                || byCustomer != (requested.customerKey() != null)
                || (wantsEncryption && !object.isEncrypted())) {
            throw S3Error.ENCRYPTION_TYPE_MISMATCH.failure(
                    "The object is not encrypted as the request or the bucket asks, and an append can't change that");
        }
        announce(exchange, object, requested.customerKey());
        return keyOf(object, requested.customerKey());
    }

    private void requireNotBlocked(EncryptionRequest requested, String bucket) {
        DefaultEncryption rule = requested.customerKey() == null ? null : authorizer.encryption(bucket);
        if (rule != null && rule.blocksCustomerKeys()) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Access Denied: the bucket %s blocks uploads with customer-provided keys (SSE-C)", bucket);
        }
    }

    /** Refuses a customer's key that is not the upload's. @param customerKey null = none, which is accepted */
    public void requireSame(CustomerKey customerKey, Encryption upload) {
        if (customerKey != null) {
            requireUploadsOwn(customerKey, upload);
        }
    }

    /**
     * Refuses to complete an upload when the request names another encryption than the upload has.
     *
     * @param hasChecksum whether the upload has a checksum, which makes the customer's key mandatory
     */
    public void requireCompletes(EncryptionRequest said, Encryption upload, boolean hasChecksum) {
        if (!said.fits(upload)) {
            throw EncryptionRequest.invalid(EncryptionHeaders.METHOD, differs(upload));
        }
        if (said.customerKey() != null || hasChecksum) {
            requireUploadsOwn(said.customerKey(), upload);
        }
    }

    private static void requireUploadsOwn(EncryptionRequest requested, Encryption upload) {
        if (!requested.fits(upload)) {
            throw S3Error.INVALID_REQUEST.failure(differs(upload));
        }
    }

    private static String differs(Encryption upload) {
        return "The encryption parameters do not match those that the upload was begun with: %s %s"
                .formatted(upload.getScheme(), upload.getKeyId());
    }

    private static void requireUploadsOwn(CustomerKey customerKey, Encryption upload) {
        boolean byCustomer = upload.getScheme() == EncryptionScheme.SSE_C;
        if (customerKey == null && byCustomer) {
            throw S3Error.INVALID_REQUEST.failure(
                    "The multipart upload initiate requested encryption. Subsequent part requests must include the"
                            + " appropriate encryption parameters.");
        }
        if (customerKey != null && !byCustomer) {
            throw S3Error.INVALID_REQUEST.failure(
                    "The encryption parameters are not applicable to this upload: it was begun without a customer"
                            + " provided key.");
        }
        if (customerKey != null && customerKey.find(upload).isEmpty()) {
            throw S3Error.INVALID_REQUEST.failure(
                    "The provided encryption parameters did not match the ones used originally.");
        }
    }

    // ------------------------------------------------------------ what is there

    /** Sets the response headers for a new object's encryption. @param customerKey null = the request has none */
    public void describe(Exchange exchange, Encryption encryption, CustomerKey customerKey) {
        EncryptionHeaders.set(exchange, encryption, customerKey);
    }

    /**
     * Sets the response headers for an object's encryption, after checking the customer's key.
     *
     * @param customerKey null = the request has none
     */
    public void announce(Exchange exchange, KeyInfo object, CustomerKey customerKey) {
        requireReadable(object, customerKey);
        EncryptionHeaders.set(exchange, object.encryption(), customerKey);
    }

    /**
     * @param customerKey null = the request has none
     * @throws io.ozone.s3.error.S3Exception InvalidRequest when it must have one, or must not; AccessDenied when it is
     *     another
     */
    public void requireReadable(KeyInfo object, CustomerKey customerKey) {
        boolean byCustomer = object.encryption().getScheme() == EncryptionScheme.SSE_C;
        if (byCustomer && customerKey == null) {
            throw S3Error.INVALID_REQUEST.failure(
                    "The object was stored using a form of Server Side Encryption. The correct parameters must be provided"
                            + " to retrieve the object.");
        }
        if (!byCustomer && customerKey != null) {
            throw S3Error.INVALID_REQUEST.failure("The encryption parameters are not applicable to this object.");
        }
        if (byCustomer) {
            customerKey.unwrap(object.encryption());
        }
    }

    /** Unwraps the key of an object's content. */
    public ContentKey keyOf(KeyInfo object, CustomerKey customerKey) {
        return key(object.encryption(), customerKey);
    }

    private ContentKey key(Encryption row, CustomerKey customerKey) {
        return row.getScheme() == EncryptionScheme.ENCRYPTION_SCHEME_UNSPECIFIED
                ? ContentKey.NONE
                : new ContentKey(row, wrapper(row, customerKey).unwrap(row));
    }

    private KeyWrapper wrapper(Encryption row, CustomerKey customerKey) {
        return switch (row.getScheme()) {
            case SSE_S3 -> clusterKeys;
            case SSE_C -> customerKey;
            case SSE_KMS -> provider(row);
            default ->
                throw S3Error.NOT_IMPLEMENTED.failure(
                        "The object is encrypted in a way that this gateway does not know: %d", row.getSchemeValue());
        };
    }

    private KeyWrapper provider(Encryption row) {
        KeyWrapper found = providers.get(row.getProvider());
        if (found == null) {
            throw S3Error.KMS_INVALID_STATE.failure(
                    "The KMS key '%s' is kept by '%s', which the gateway is not told how to ask",
                    row.getKeyId(), row.getProvider());
        }
        return found;
    }
}
