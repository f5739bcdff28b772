package io.registrar.example.master.flag;

/** Log levels. Each includes the more severe ones. */
public enum LogLevel {
  ERROR,
  WARN,
  INFO,
  DEBUG
}
