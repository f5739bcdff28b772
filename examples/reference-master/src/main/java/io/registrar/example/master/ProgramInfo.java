package io.registrar.example.master;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this program is, and where it runs, as others are told. */
public final class ProgramInfo {
  private static final Logger LOG = LoggerFactory.getLogger(ProgramInfo.class);

  private ProgramInfo() {}

  /** This machine's own name; empty if it is not known. */
  public static String hostname() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      LOG.debug("this machine's own name is unknown", e);
      return "";
    }
  }

  /** The version of this program; empty where it runs from classes that were not packed. */
  public static String version() {
    String version = ProgramInfo.class.getPackage().getImplementationVersion();
    return version == null ? "" : version;
  }
}
