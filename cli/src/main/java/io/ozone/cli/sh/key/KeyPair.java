package io.ozone.cli.sh.key;

import io.ozone.cli.sh.Address;
import java.util.List;
import java.util.Optional;

/** Two keys, given as two addresses or as a bucket's address and two names in it. */
public record KeyPair(Address from, Address to) {
    public static KeyPair parse(List<String> words) {
        if (words.size() == 3) {
            Address bucket = Address.bucket(words.get(0));
            return new KeyPair(bucket.withKey(words.get(1)), bucket.withKey(words.get(2)));
        }
        return new KeyPair(Address.key(words.get(0)), Address.key(words.get(1)));
    }

    /** Empty unless the source and the target both end in a slash. The key of a whole bucket is empty. */
    static Optional<KeyPair> parsePrefixes(List<String> words) {
        if (words.size() == 3) {
            return words.get(1).endsWith("/") && words.get(2).endsWith("/")
                    ? Optional.of(parse(words))
                    : Optional.empty();
        }
        return words.stream().allMatch(KeyPrefix::is)
                ? Optional.of(new KeyPair(Address.parse(words.get(0)), Address.parse(words.get(1))))
                : Optional.empty();
    }
}
