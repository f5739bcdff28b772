package io.registrar.admin.internal.config;

/** Log levels. Each includes the more severe ones. */
public enum LogLevel {
  ERROR,
  WARN,
  INFO,
  DEBUG
}
