/*
 * Preloaded into a server, holds its writes to InnoDB's redo log while the file $STALL exists,
 * and its syncs of that log while $STALL_SYNCS does.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static int stalled(const char *variable) { return access(getenv(variable), F_OK) == 0; }

static int is_redo_log(int fd) {
  char link[32], path[4096] = "";
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  return readlink(link, path, sizeof path - 1) > 0 &&
         (strstr(path, "ib_logfile") || strstr(path, "#ib_redo"));
}

ssize_t pwrite64(int fd, const void *data, size_t size, off64_t at) {
  ssize_t (*real)(int, const void *, size_t, off64_t) = dlsym(RTLD_NEXT, "pwrite64");
  while (stalled("STALL") && is_redo_log(fd)) usleep(10000);
  return real(fd, data, size, at);
}

ssize_t pwrite(int fd, const void *data, size_t size, off_t at) {
  return pwrite64(fd, data, size, at);
}

static int held(const char *function, int fd) {
  int (*real)(int) = dlsym(RTLD_NEXT, function);
  while (stalled("STALL_SYNCS") && is_redo_log(fd)) usleep(10000);
  return real(fd);
}

int fsync(int fd) { return held("fsync", fd); }

int fdatasync(int fd) { return held("fdatasync", fd); }
