package io.registrar.admin.internal.state;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The host name and version that this master reports. */
public final class ProgramInfo {
  private static final Logger LOG = LoggerFactory.getLogger(ProgramInfo.class);

  private ProgramInfo() {}

  /** The local host name; empty if unknown. */
  public static String hostname() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      LOG.debug("cannot determine the local host name", e);
      return "";
    }
  }
}
