package io.ozone.s3.mirror.site;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.mirror.Failures;
import io.ozone.wire.om.SiteReply;
import io.ozone.wire.om.SiteRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.function.Function;
import java.util.zip.CRC32C;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/**
 * Carries the calls between two sites as signed GETs on the S3 endpoint, so they pass the same proxies and checks. No
 * bucket can have the name in their path.
 */
public final class SiteWire {
    static final String PARAMETER = "x-ozone-site";
    static final String BUCKET = "_ozone";
    static final String VERSION = "v1";

    private static final int LONGEST_REPLY = 32 << 20;

    private SiteWire() {}

    public static Function<SiteRequest, SiteReply> over(S3Client s3) {
        return request -> {
            String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(request.toByteArray());
            try (ResponseInputStream<GetObjectResponse> body = s3.getObject(get -> get.bucket(BUCKET)
                    .key(VERSION)
                    .overrideConfiguration(more -> more.putRawQueryParameter(PARAMETER, encoded)))) {
                Long length = body.response().contentLength();
                if (length == null || length < Integer.BYTES || length > LONGEST_REPLY) {
                    body.abort();
                    throw new IOException("It is no reply of Ozone");
                }
                return decode(SiteService.readFully(body, length.intValue()));
            } catch (IOException e) {
                throw ErrorCode.IO_ERROR.failure("The source's reply can't be read: %s", e.getMessage());
            } catch (software.amazon.awssdk.services.s3.model.S3Exception e) {
                if (e.statusCode() == 400 || e.statusCode() == 404 || e.statusCode() == 501) {
                    throw ErrorCode.NOT_IMPLEMENTED.failure(
                            "%s. A remote with --site must be Ozone 0.4 or later", Failures.describe(e));
                }
                throw e;
            }
        };
    }

    static SiteRequest decodeRequest(String parameter) {
        try {
            return SiteRequest.parseFrom(Base64.getUrlDecoder().decode(parameter));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw S3Error.INVALID_ARGUMENT.failure("The parameter %s is no request of a site", PARAMETER);
        }
    }

    /** The bytes may cross links without TLS, and a copy has no other checksum that both sites know. */
    static byte[] encode(SiteReply reply) throws IOException {
        int length = reply.getSerializedSize();
        byte[] body = new byte[length + Integer.BYTES];
        reply.writeTo(CodedOutputStream.newInstance(body, 0, length));
        ByteBuffer.wrap(body).putInt(length, checksum(body, length));
        return body;
    }

    static SiteReply decode(byte[] body) throws IOException {
        int length = body.length - Integer.BYTES;
        if (ByteBuffer.wrap(body).getInt(length) != checksum(body, length)) {
            throw new IOException("Its checksum is wrong");
        }
        return SiteReply.parser().parseFrom(body, 0, length);
    }

    private static int checksum(byte[] body, int length) {
        CRC32C crc = new CRC32C();
        crc.update(body, 0, length);
        return (int) crc.getValue();
    }
}
