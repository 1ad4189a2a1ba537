package io.ozone.access.policy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/**
 * A range of addresses. Rejected: a library such as ipaddress, whose many notations would have to be switched off one
 * by one, so that stored policies keep their meaning.
 */
public record Cidr(byte[] address, int bits) {
    private static final Pattern FOUR = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final Pattern SIX = Pattern.compile("(?=.*:)[0-9A-Fa-f:]+(\\d{1,3}(\\.\\d{1,3}){3})?");
    private static final Pattern LENGTH = Pattern.compile("\\d{1,3}");

    /** Broader ranges count as public. */
    private static final int FEWEST_BITS_OF_FOUR = 8;

    private static final int FEWEST_BITS_OF_SIX = 32;

    /** @throws IllegalArgumentException when it is no address and no range of them */
    public static Cidr parse(String text) {
        int slash = text.indexOf('/');
        byte[] address = address(slash < 0 ? text : text.substring(0, slash));
        int most = address == null ? 0 : address.length * 8;
        String length = slash < 0 ? Integer.toString(most) : text.substring(slash + 1);
        if (address == null || !LENGTH.matcher(length).matches() || Integer.parseInt(length) > most) {
            throw new IllegalArgumentException("'" + text + "' is no address and no range of them");
        }
        return new Cidr(address, Integer.parseInt(length));
    }

    /** The address in 4 or 16 bytes; null = not an address. Never resolves host names. */
    private static byte[] address(String text) {
        if (FOUR.matcher(text).matches()) {
            return octets(text.split("\\.", -1));
        }
        if (!SIX.matcher(text).matches()) {
            return null;
        }
        try {
            // In brackets it can't be a host name.
            return InetAddress.getByName("[" + text + "]").getAddress();
        } catch (UnknownHostException e) {
            return null;
        }
    }

    /** InetAddress would look up 192.0.2.256 as a host name. */
    private static byte[] octets(String[] numbers) {
        byte[] address = new byte[numbers.length];
        for (int i = 0; i < address.length; i++) {
            int octet = Integer.parseInt(numbers[i]);
            if (octet > 0xff) {
                return null;
            }
            address[i] = (byte) octet;
        }
        return address;
    }

    public boolean holds(String text) {
        int zone = text.indexOf('%');
        byte[] other = address(zone < 0 ? text : text.substring(0, zone));
        if (other == null || other.length != address.length) {
            return false;
        }
        for (int bit = 0; bit < bits; bit++) {
            int mask = 0x80 >> (bit & 7);
            if ((address[bit >> 3] & mask) != (other[bit >> 3] & mask)) {
                return false;
            }
        }
        return true;
    }

    boolean isNarrow() {
        return bits >= (address.length == 4 ? FEWEST_BITS_OF_FOUR : FEWEST_BITS_OF_SIX);
    }
}
