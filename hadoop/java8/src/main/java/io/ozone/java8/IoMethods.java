package io.ozone.java8;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;

/** The methods of files, streams and sockets that Java 8 lacks. */
public final class IoMethods {
    private IoMethods() {}

    @StaticOf(type = Path.class, name = "of")
    public static Path path(String first, String[] more) {
        return Paths.get(first, more);
    }

    @StaticOf(type = Files.class, name = "readString")
    public static String readString(Path file) throws IOException {
        return readString(file, StandardCharsets.UTF_8);
    }

    @StaticOf(type = Files.class, name = "readString")
    public static String readString(Path file, Charset charset) throws IOException {
        return charset.newDecoder()
                .decode(ByteBuffer.wrap(Files.readAllBytes(file)))
                .toString();
    }

    public static int readNBytes(InputStream in, byte[] target, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, target.length);
        int filled = 0;
        while (filled < length) {
            int count = in.read(target, offset + filled, length - filled);
            if (count < 0) {
                break;
            }
            filled += count;
        }
        return filled;
    }

    /** Memory grows with the bytes that arrive, because callers pass limits and untrusted lengths. */
    public static byte[] readNBytes(InputStream in, int length) throws IOException {
        if (length < 0) {
            throw new IllegalArgumentException("negative length: " + length);
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] some = new byte[8192];
        int count;
        do {
            count = readNBytes(in, some, 0, Math.min(some.length, length - all.size()));
            all.write(some, 0, count);
        } while (count == some.length);
        return all.toByteArray();
    }

    public static byte[] readNBytes(DataInputStream in, int length) throws IOException {
        return readNBytes((InputStream) in, length);
    }

    public static void writeBytes(ByteArrayOutputStream out, byte[] bytes) {
        out.write(bytes, 0, bytes.length);
    }

    public static int select(Selector selector, Consumer<SelectionKey> action, long timeoutMillis) throws IOException {
        selector.selectedKeys().clear();
        int count = selector.select(timeoutMillis);
        // Closing the selector changes the set under this lock.
        synchronized (selector) {
            selector.selectedKeys().forEach(action);
        }
        return count;
    }

    @StaticOf(type = NetworkInterface.class, name = "networkInterfaces")
    public static Stream<NetworkInterface> networkInterfaces() throws SocketException {
        Enumeration<NetworkInterface> all = NetworkInterface.getNetworkInterfaces();
        if (all == null) {
            throw new SocketException("This host has no network interface");
        }
        return Collections.list(all).stream();
    }

    public static Stream<InetAddress> inetAddresses(NetworkInterface network) {
        return Collections.list(network.getInetAddresses()).stream();
    }

    /** The JDK's own parser, whichever others are on the class path. */
    @StaticOf(type = XMLInputFactory.class, name = "newDefaultFactory")
    public static XMLInputFactory newDefaultFactory() throws ReflectiveOperationException {
        try {
            return (XMLInputFactory)
                    XMLInputFactory.class.getMethod("newDefaultFactory").invoke(null);
        } catch (NoSuchMethodException e) {
            return Class.forName("com.sun.xml.internal.stream.XMLInputFactoryImpl")
                    .asSubclass(XMLInputFactory.class)
                    .getConstructor()
                    .newInstance();
        }
    }
}
