package io.ozone.access;

import io.ozone.access.action.Action;
import io.ozone.access.action.Action.Trait;
import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.Question;
import io.ozone.access.policy.Rephrased;
import io.ozone.common.acl.Trash;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The other names under which policies see a request. A link gives its bucket another name. In a unified bucket, a file
 * in the trash also has its original name, so that deleting it neither escapes a Deny nor needs another grant.
 */
final class Aliases {
    private static final String TRASH = Trash.DIRECTORY + "/";
    /** The trash, its user, and the checkpoint. */
    private static final int PARTS_BEFORE_PATH = 3;
    /** Below these, {@code ofs://} keeps the volume and the bucket, and {@code o3fs://} does not. */
    private static final int PARTS_BEFORE_PATH_IN_BUCKET = 5;

    /** @param grants false = only a Deny counts under this name */
    private record Alias(Question question, boolean grants) {}

    private final List<Alias> all;

    private Aliases(List<Alias> all) {
        this.all = all;
    }

    static Aliases of(Question question, BucketRules bucket) {
        List<Alias> keys = withOriginals(question, () -> bucket);
        if (bucket.otherNames().isEmpty()) {
            return new Aliases(keys);
        }
        List<Alias> all = new ArrayList<>(keys);
        for (String name : bucket.otherNames()) {
            keys.forEach(
                    key -> all.add(new Alias(Rephrased.inBucket(key.question, name), key.grants && bucket.unified())));
        }
        return new Aliases(all);
    }

    /** Only the key's own names, for rules that know nothing of links. */
    static Aliases inTrashOf(Question question, Supplier<BucketRules> bucket) {
        return new Aliases(withOriginals(question, bucket));
    }

    private static List<Alias> withOriginals(Question question, Supplier<BucketRules> bucket) {
        Alias itself = new Alias(question, true);
        String resource = question.resource();
        int slash = resource.indexOf('/');
        boolean lists = slash < 0 && Action.of(question.action()).has(Trait.LISTS);
        String name = lists
                ? String.join("", question.values(ConditionKey.PREFIX, ""))
                : slash >= 0 && resource.startsWith(TRASH, slash + 1) ? resource.substring(slash + 1) : "";
        if (!name.startsWith(TRASH) || !bucket.get().unified()) {
            return List.of(itself);
        }
        String user = question.user();
        // Others may not use a guess about the original name to get a grant.
        boolean own = user != null && name.startsWith(Trash.of(user) + "/");
        int likely = namesBucket(name, slash < 0 ? resource : resource.substring(0, slash), bucket.get())
                ? PARTS_BEFORE_PATH_IN_BUCKET
                : PARTS_BEFORE_PATH;
        List<Alias> aliases = new ArrayList<>(List.of(itself));
        for (int skipped : List.of(PARTS_BEFORE_PATH, PARTS_BEFORE_PATH_IN_BUCKET)) {
            String[] parts = name.split("/", skipped + 1);
            boolean known = parts.length > skipped;
            if (known || question.isPrefix()) {
                for (String original : Trash.namesBeforeCollision(known ? parts[skipped] : "")) {
                    aliases.add(new Alias(
                            lists
                                    ? Rephrased.with(question, ConditionKey.PREFIX, List.of(original))
                                    : Rephrased.about(question, resource.substring(0, slash + 1) + original),
                            own && known && skipped == likely));
                }
            }
        }
        return aliases;
    }

    private static boolean namesBucket(String name, String asked, BucketRules bucket) {
        String[] parts = name.split("/", PARTS_BEFORE_PATH_IN_BUCKET + 1);
        String last = parts.length > PARTS_BEFORE_PATH_IN_BUCKET ? parts[PARTS_BEFORE_PATH_IN_BUCKET - 1] : "";
        return last.equals(asked) || bucket.hasName(last);
    }

    /** A Deny under any name overrides every Allow. */
    Verdict verdict(Function<Question, Verdict> policy) {
        Verdict result = Verdict.OPEN;
        for (Alias alias : all) {
            Verdict verdict = policy.apply(alias.question);
            if (verdict == Verdict.DENIED) {
                return verdict;
            }
            result = verdict == Verdict.ALLOWED && alias.grants ? verdict : result;
        }
        return result;
    }

    /** The names under which a statement with this effect counts. */
    Stream<Question> questions(boolean allows) {
        return all.stream().filter(alias -> alias.grants || !allows).map(Alias::question);
    }
}
