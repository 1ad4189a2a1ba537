package io.ozone.cli.sh.key;

import io.ozone.cli.sh.Address;
import io.ozone.common.error.ErrorCode;
import java.util.List;

/** Two keys, given as two addresses or as a bucket's address and two names in it. */
public record KeyPair(Address from, Address to) {
    public static KeyPair parse(List<String> words) {
        if (words.size() == 3) {
            Address bucket = Address.bucket(words.get(0));
            return new KeyPair(bucket.withKey(words.get(1)), bucket.withKey(words.get(2)));
        }
        return new KeyPair(Address.key(words.get(0)), Address.key(words.get(1)));
    }

    /** The source and the target must end in a slash. The key of a whole bucket is empty. */
    static KeyPair parsePrefixes(List<String> words) {
        String purpose = "--recursive copies all keys below a prefix";
        if (words.size() == 2) {
            return new KeyPair(KeyPrefix.parse(words.get(0), purpose), KeyPrefix.parse(words.get(1), purpose));
        }
        if (!words.get(1).endsWith("/") || !words.get(2).endsWith("/")) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s; end both %s and %s in /", purpose, words.get(1), words.get(2));
        }
        return parse(words);
    }
}
