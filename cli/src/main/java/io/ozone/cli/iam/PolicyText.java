package io.ozone.cli.iam;

import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.core.io.JsonStringEncoder;

/** Writes the JSON of policies. */
final class PolicyText {
    private PolicyText() {}

    static String document(List<String> statements) {
        return "{\"Version\": \"2012-10-17\", \"Statement\": [\n  " + String.join(",\n  ", statements) + "\n]}";
    }

    static String array(List<String> texts) {
        return texts.stream().map(PolicyText::string).collect(Collectors.joining(", ", "[", "]"));
    }

    static String string(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        JsonStringEncoder.getInstance().quoteAsString(text, quoted);
        return quoted.append('"').toString();
    }

    /** A pattern that matches only this text. */
    static String literal(String text) {
        return text.replaceAll("[*?$]", "\\${$0}");
    }
}
