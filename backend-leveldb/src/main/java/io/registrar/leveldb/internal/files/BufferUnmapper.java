package io.registrar.leveldb.internal.files;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Unmaps a file immediately. In Java 17 this requires {@code jdk.unsupported}. Otherwise a mapping
 * lasts until it is garbage collected, and its file system cannot be unmounted until then.
 */
final class BufferUnmapper {
  private static final Logger LOG = LoggerFactory.getLogger(BufferUnmapper.class);

  private BufferUnmapper() {}

  /** The buffer must not be accessed afterwards: that would crash the process. */
  static void unmap(MappedByteBuffer buffer) {
    try {
      Class<?> unsafe = Class.forName("sun.misc.Unsafe");
      Field instance = unsafe.getDeclaredField("theUnsafe");
      instance.setAccessible(true);
      Method invokeCleaner = unsafe.getMethod("invokeCleaner", ByteBuffer.class);
      invokeCleaner.invoke(instance.get(null), buffer);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.debug("cannot unmap the buffer; it stays mapped until it is garbage collected", e);
    }
  }
}
