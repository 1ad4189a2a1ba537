package io.ozone.java8;

import java.util.regex.Pattern;

/** Replaces {@code java.util.HexFormat}. */
public final class HexFormat {
    private HexFormat() {}

    public static HexFormat of() {
        return new HexFormat();
    }

    public String formatHex(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (byte value : bytes) {
            text.append(Character.forDigit((value >> 4) & 15, 16)).append(Character.forDigit(value & 15, 16));
        }
        return text.toString();
    }

    public static long fromHexDigitsToLong(CharSequence digits) {
        if (!Pattern.matches("[0-9a-fA-F]{0,16}", digits)) {
            throw new NumberFormatException("'" + digits + "' is not a number of up to 16 hexadecimal digits");
        }
        return Long.parseUnsignedLong("0" + digits, 16);
    }
}
