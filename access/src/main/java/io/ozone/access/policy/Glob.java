package io.ozone.access.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A pattern in a policy. A star matches any text, a question mark any character, and a variable a value of the
 * request. Wildcards in that value have no effect.
 */
final class Glob {
    private enum Kind {
        CHARACTER,
        ONE,
        ANY,
        VARIABLE
    }

    /** @param character of a CHARACTER */
    private record Token(Kind kind, int character, Variable variable) {
        Token(Kind kind, int character) {
            this(kind, character, null);
        }

        boolean takes(int text, boolean ignoreCase) {
            return kind == Kind.ONE
                    || (kind == Kind.CHARACTER && (character == text || (ignoreCase && fold(character) == fold(text))));
        }

        private static int fold(int text) {
            return Character.toLowerCase(Character.toUpperCase(text));
        }
    }

    private static final Token ANY = new Token(Kind.ANY, 0);
    private static final Token ONE = new Token(Kind.ONE, 0);
    /** Most of what there is; sessions keep many patterns in memory. */
    private static final Token[] ASCII = IntStream.range(0, 128)
            .mapToObj(character -> new Token(Kind.CHARACTER, character))
            .toArray(Token[]::new);

    private final List<Token> tokens;
    private final boolean ignoreCase;
    private final boolean hasVariable;
    /** The plain ASCII characters with which the pattern begins. Most resources are decided by them alone. */
    private final String start;

    private final boolean endsAfterStart;
    private final boolean anyAfterStart;

    private Glob(List<Token> tokens, boolean ignoreCase) {
        this.tokens = tokens;
        this.ignoreCase = ignoreCase;
        this.hasVariable = tokens.stream().anyMatch(token -> token.kind() == Kind.VARIABLE);
        StringBuilder plain = new StringBuilder();
        for (Token token : tokens) {
            if (ignoreCase || token.kind() != Kind.CHARACTER || token.character() >= ASCII.length) {
                break;
            }
            plain.append((char) token.character());
        }
        this.start = plain.toString();
        this.endsAfterStart = tokens.size() == start.length();
        this.anyAfterStart = tokens.size() == start.length() + 1 && tokens.get(start.length()) == ANY;
    }

    /** @param variables false for old policy versions, where a dollar is a plain character */
    static Glob pattern(String text, boolean variables, boolean ignoreCase) {
        return read(text, true, variables, ignoreCase);
    }

    /** Without wildcards. */
    static Glob exact(String text, boolean variables, boolean ignoreCase) {
        return read(text, false, variables, ignoreCase);
    }

    private static Glob read(String text, boolean wildcards, boolean variables, boolean ignoreCase) {
        List<Token> tokens = new ArrayList<>(text.length());
        int at = 0;
        while (at < text.length()) {
            if (variables && text.startsWith("${", at)) {
                int end = text.indexOf('}', at);
                if (end < 0) {
                    throw unknownVariable(text);
                }
                tokens.add(variable(text.substring(at + 2, end), text));
                at = end + 1;
                continue;
            }
            int character = text.codePointAt(at);
            at += Character.charCount(character);
            if (!wildcards || (character != '*' && character != '?')) {
                tokens.add(literal(character));
            } else if (character == '?') {
                tokens.add(ONE);
            } else if (tokens.isEmpty() || tokens.get(tokens.size() - 1) != ANY) {
                tokens.add(ANY);
            }
        }
        return new Glob(List.copyOf(tokens), ignoreCase);
    }

    private static Token literal(int character) {
        return character < ASCII.length ? ASCII[character] : new Token(Kind.CHARACTER, character);
    }

    private static Token variable(String name, String text) {
        return switch (name) {
            case "*", "?", "$" -> literal(name.charAt(0));
            default -> new Token(Kind.VARIABLE, 0, Variable.parse(name).orElseThrow(() -> unknownVariable(text)));
        };
    }

    private static RuntimeException unknownVariable(String text) {
        return MalformedPolicy.failure(
                "Policy has an unknown variable: '%s'; known are condition keys with one value, such as"
                        + " ${aws:username}, and ${*}, ${?} and ${$}",
                text);
    }

    /** The text before the first wildcard, with the question's values for variables. */
    String start(Question question) {
        StringBuilder text = new StringBuilder();
        for (Token token : tokens) {
            String value = token.kind() == Kind.VARIABLE ? token.variable().in(question) : null;
            if (value == null && token.kind() != Kind.CHARACTER) {
                break;
            }
            text.append(value == null ? Character.toString(token.character()) : value);
        }
        return text.toString();
    }

    boolean hasSlash() {
        return tokens.contains(literal('/'));
    }

    boolean hasVariable() {
        return hasVariable;
    }

    /** Whether it matches more than one text for a given caller. */
    boolean hasWildcard() {
        return tokens.contains(ANY) || tokens.contains(ONE);
    }

    /** A pattern with a variable that has no value matches nothing. */
    boolean matches(String text, Question question) {
        if (!text.startsWith(start)) {
            return false;
        }
        if (endsAfterStart || anyAfterStart) {
            return anyAfterStart || text.length() == start.length();
        }
        return hasVariable ? matchesWith(text, variable -> variable.in(question)) : matches(text);
    }

    /** @param values returns null for a variable without a value */
    boolean matchesWith(String text, Function<Variable, String> values) {
        return filled(values).filter(plain -> plain.matches(text)).isPresent();
    }

    /** The same pattern with values in place of its variables; empty = one has no value. */
    Optional<Glob> filled(Function<Variable, String> values) {
        if (!hasVariable) {
            return Optional.of(this);
        }
        List<Token> filled = new ArrayList<>();
        for (Token token : tokens) {
            if (token.kind() != Kind.VARIABLE) {
                filled.add(token);
                continue;
            }
            String value = values.apply(token.variable());
            if (value == null) {
                return Optional.empty();
            }
            value.codePoints().forEach(character -> filled.add(literal(character)));
        }
        return Optional.of(new Glob(filled, ignoreCase));
    }

    /** A text that a pattern without variables matches. A star at the end stands for nothing. */
    String example() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            if (token.kind() == Kind.CHARACTER) {
                text.appendCodePoint(token.character());
            } else if (token == ONE || i < tokens.size() - 1) {
                text.append('*');
            }
        }
        return text.toString();
    }

    /** Whether it matches every text with this prefix. May be false for a pattern that ends with a question mark. */
    boolean matchesAllBehind(String prefix, Question question) {
        return !tokens.isEmpty() && tokens.getLast() == ANY && matches(prefix, question);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Glob glob && tokens.equals(glob.tokens) && ignoreCase == glob.ignoreCase;
    }

    @Override
    public int hashCode() {
        return tokens.hashCode();
    }

    /** For a pattern without variables. */
    boolean matches(String text) {
        int token = 0;
        int at = 0;
        int star = -1;
        int starAt = 0;
        while (at < text.length()) {
            int character = text.codePointAt(at);
            if (token < tokens.size() && tokens.get(token) == ANY) {
                if (token == tokens.size() - 1) {
                    return true;
                }
                star = token++;
                starAt = at;
            } else if (token < tokens.size() && tokens.get(token).takes(character, ignoreCase)) {
                token++;
                at += Character.charCount(character);
            } else if (star >= 0) {
                // The last star takes one more; what an earlier one could take in its place is no less.
                token = star + 1;
                starAt += Character.charCount(text.codePointAt(starAt));
                at = starAt;
            } else {
                return false;
            }
        }
        while (token < tokens.size() && tokens.get(token) == ANY) {
            token++;
        }
        return token == tokens.size();
    }

    /** Whether it matches any text with this prefix. */
    boolean matchesSomeBehind(String prefix) {
        boolean[] reached = new boolean[tokens.size() + 1];
        reached[0] = true;
        skipStars(reached);
        for (int character : prefix.codePoints().toArray()) {
            boolean[] next = new boolean[reached.length];
            for (int token = 0; token < tokens.size(); token++) {
                if (reached[token]) {
                    boolean stays = isOpen(tokens.get(token));
                    next[token] |= stays;
                    next[token + 1] |= !stays && tokens.get(token).takes(character, ignoreCase);
                }
            }
            skipStars(next);
            reached = next;
        }
        for (boolean any : reached) {
            if (any) {
                return true;
            }
        }
        return false;
    }

    private void skipStars(boolean[] reached) {
        for (int token = 0; token < tokens.size(); token++) {
            reached[token + 1] |= reached[token] && isOpen(tokens.get(token));
        }
    }

    private static boolean isOpen(Token token) {
        return token == ANY || token.kind() == Kind.VARIABLE;
    }
}
