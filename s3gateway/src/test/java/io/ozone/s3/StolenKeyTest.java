package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.s3.iam.AccessKeys;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

/** Whoever has a key can create further keys with it. */
final class StolenKeyTest extends IamGatewayTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRevocationReachesTheKeysBehindADeletedOneAndNoOthers(boolean byPolicy) {
        if (byPolicy) {
            give(allow("iam:*AccessKey", "arn:aws:iam:::user/" + user));
        }
        AwsCredentials sibling = createWith(key);
        AwsCredentials stolen = createWith(key);
        AwsCredentials last = rotate(rotate(createWith(stolen)));

        ConsoleClient browser = new ConsoleClient(gateway.gateway);
        browser.signIn(ALICE.accessKeyId(), ALICE.secretAccessKey());
        browser.headers.put("Content-Type", "application/x-www-form-urlencoded");
        String form = "Version=2010-05-08&Action=DeleteAccessKey&DeleteDescendants=true&UserName=%s&AccessKeyId=%s";
        assertThat(browser.send("POST", "s3?/", form.formatted(user, stolen.accessKeyId()))
                        .body())
                .contains(last.accessKeyId());

        assertFails("InvalidClientTokenId", () -> iam(last).listAccessKeys());
        assertThat(iam(sibling).listAccessKeys().accessKeyMetadata())
                .extracting(listed -> listed.accessKeyId())
                .containsExactlyInAnyOrder(key.accessKeyId(), sibling.accessKeyId());
    }

    @Test
    void rotationsKeepTheNewKeyAndDoNotGrowItsRow() {
        AwsCredentials parent = rotate(rotate(key));
        String newest = rotate(parent).accessKeyId();

        List<String> ancestors = stored().run(rows -> AccessKeys.get(rows, user, newest))
                .getKey()
                .getAncestorsList();
        assertThat(ancestors).containsExactly(parent.accessKeyId(), key.accessKeyId());
    }

    private AwsCredentials createWith(AwsCredentials signer) {
        return credentials(iam(signer).createAccessKey().accessKey());
    }

    private AwsCredentials rotate(AwsCredentials old) {
        AwsCredentials next = createWith(old);
        iam(next).deleteAccessKey(request -> request.accessKeyId(old.accessKeyId()));
        return next;
    }
}
