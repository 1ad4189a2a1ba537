package io.ozone.datanode.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.jna.LastErrorException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class HolePunchTest {
    private static final int NOT_SUPPORTED = 95;
    private static final int IO_ERROR = 5;

    private final List<Long> freed = new ArrayList<>();

    /** @param error the file system's error code; 0 = success */
    private HolePunch on(int error) {
        return new HolePunch(() -> new HolePunch.LibC() {
            @Override
            public int open(String path, int flags) {
                return 3;
            }

            @Override
            public int fallocate(int file, int mode, long offset, long length) {
                freed.add(offset);
                if (error != 0) {
                    throw new LastErrorException(error);
                }
                return 0;
            }

            @Override
            public int close(int file) {
                return 0;
            }
        });
    }

    @Test
    void aFileSystemThatCannotIsAskedOnceAndOthersGoOn() throws IOException {
        HolePunch unable = on(NOT_SUPPORTED);
        HolePunch able = on(0);
        unable.punch(Path.of("a"), 1, 10);
        unable.punch(Path.of("a"), 2, 10);
        able.punch(Path.of("b"), 3, 10);
        able.punch(Path.of("b"), 4, 10);
        assertThat(freed).containsExactly(1L, 3L, 4L);
    }

    @Test
    void anErrorIsTriedAgain() {
        HolePunch broken = on(IO_ERROR);
        assertThatThrownBy(() -> broken.punch(Path.of("a"), 1, 10)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> broken.punch(Path.of("a"), 1, 10)).isInstanceOf(IOException.class);
        assertThat(freed).hasSize(2);
    }
}
