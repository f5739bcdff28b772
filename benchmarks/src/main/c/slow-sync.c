/* Preloaded into a scenario's processes, this makes each sync MICROS longer, as a cloud volume would.
   If SWITCH is defined, it does so only while a file exists whose name is SWITCH and the process's id. */
#include <stdio.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static int is_slow(void) {
#ifdef SWITCH
  char name[4096];
  snprintf(name, sizeof name, "%s%d", SWITCH, (int) getpid());
  return access(name, F_OK) == 0;
#else
  return 1;
#endif
}

static int delayed(long call, int fd) {
  struct timespec delay = {MICROS / 1000000, MICROS % 1000000 * 1000L};
  if (syscall(call, fd) != 0) return -1;
  if (is_slow()) nanosleep(&delay, NULL);
  return 0;
}

int fsync(int fd) { return delayed(SYS_fsync, fd); }

int fdatasync(int fd) { return delayed(SYS_fdatasync, fd); }
