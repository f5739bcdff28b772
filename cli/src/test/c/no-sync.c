/* Preloaded, fails the syncs of directories from $NO_SYNC down, as some file systems do. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static int is_refused(int fd) {
  char link[32], path[4096] = "";
  const char *top = getenv("NO_SYNC");
  struct stat file;
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  return fstat(fd, &file) == 0 && S_ISDIR(file.st_mode) &&
         readlink(link, path, sizeof path - 1) > 0 && strncmp(path, top, strlen(top)) == 0;
}

int fsync(int fd) {
  int (*real)(int) = dlsym(RTLD_NEXT, "fsync");
  if (!is_refused(fd)) return real(fd);
  errno = EINVAL;
  return -1;
}
